using System.Globalization;
using System.Security.Cryptography;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>Adds and deletes this machine's key files during a key rotation. Not thread-safe.</summary>
/// <remarks>
/// A rotation has these steps:
/// <list type="number">
/// <item><c>Inspect</c>: each node creates an ephemeral key pair, and returns its public key.</item>
/// <item><see cref="GenerateKey"/>: one node generates the new key, and encrypts it for each of those public
/// keys.</item>
/// <item><c>Store</c>: each node decrypts the new key, and writes it to a file.</item>
/// <item><c>Delete</c>: each node deletes the key files that it no longer uses.</item>
/// </list>
/// </remarks>
internal sealed class KeyFolder(string clusterFile, string cluster)
{
    private readonly string _folder = Path.GetDirectoryName(Path.GetFullPath(clusterFile)) ?? "/";

    // The ephemeral key pair with which this node receives the new key; null outside a rotation.
    private ECDiffieHellman? _ephemeralPair;

    // The number of the last rotation whose keys were deleted because it was refused; zero for none.
    private ulong _refusedRotation;

    /// <summary>Generates a new secret, and encrypts it for each receiving node.</summary>
    public KeyMade GenerateKey(MakeKey call)
    {
        var secret = RandomNumberGenerator.GetBytes(ClusterKey.MinBytes);
        return new KeyMade(
            call.Id, NewKeyFileName(call),
            [.. call.Receivers.Select(each => new Payload(KeyEnvelope.Seal(secret, each.Bytes.Span)))]);
    }

    /// <summary>
    /// Runs one step of a rotation: returns this node's public key, stores the new key, or deletes unused keys.
    /// </summary>
    /// <param name="filesInUse">The key files that the node runs with, the current one first.</param>
    public KeyResult Run(KeyStep step, string[] filesInUse)
    {
        if (step.Action == KeyAction.Inspect)
        {
            _ephemeralPair ??= KeyEnvelope.CreatePair();
            return new KeyResult(Error: "", Arbiters: [], new Payload(_ephemeralPair.ExportSubjectPublicKeyInfo()));
        }

        var error = step.Action == KeyAction.Store ? Store(step) : Delete(step, [.. filesInUse.Select(PathOf)]);
        return new KeyResult(error, Arbiters: []);
    }

    public ClusterKey Load(string file) => ClusterKey.Load(PathOf(file), cluster);

    private string PathOf(string file) => Path.GetFullPath(file, _folder);

    /// <summary>
    /// Returns a file name for a new key, CLUSTER.REVISION.TAG.key, in the directory of the current key. The revision
    /// identifies leftovers: only the next revision can introduce this key, so the file can be deleted if a later
    /// revision does not use it. Four digits of the tag identify the rotation, and four random ones its attempts.
    /// </summary>
    private string NewKeyFileName(MakeKey call)
    {
        var tag = TagPrefixOf(call.Rotation) + RandomNumberGenerator.GetHexString(4, lowercase: true);
        return Path.Combine(Path.GetDirectoryName(call.Present) ?? "", $"{cluster}.{call.Revision}.{tag}.key");
    }

    private static string TagPrefixOf(ulong rotation) => $"{rotation & 0xffff:x4}";

    /// <returns>Why the key could not be stored; empty on success.</returns>
    private string Store(KeyStep step)
    {
        if (_ephemeralPair is null || KeyEnvelope.TryOpen(step.Envelope.Bytes.Span, _ephemeralPair) is not { } secret)
            return "it has restarted, or finished another rotation";
        var path = PathOf(step.File);
        // The network may have delayed this step until after the deletion.
        if (IsOfRefusedRotation(path)) return "the rotation was given up";
        if (File.Exists(path) && !File.ReadAllBytes(path).SequenceEqual(secret)) return $"{path} holds another key";
        DurableFile.Replace(path, secret);
        return "";
    }

    /// <summary>
    /// Deletes the keys of a refused rotation, or else the step's key file and the leftovers of earlier rotations. Keys
    /// that are in use are kept.
    /// </summary>
    /// <returns>An empty error text, which means success.</returns>
    private string Delete(KeyStep step, string[] filesInUse)
    {
        var generatedFiles = Directory.GetFiles(Path.GetDirectoryName(filesInUse[0]) ?? "/", $"{cluster}.*.key");
        if (step.RefusedRotation != 0)
        {
            // The ephemeral pair stays, because the next rotation may already rely on it.
            _refusedRotation = step.RefusedRotation;
            DeleteUnlessInUse(generatedFiles.Where(IsOfRefusedRotation), filesInUse);
            return "";
        }

        _ephemeralPair?.Dispose();
        _ephemeralPair = null;
        var leftOver = generatedFiles.Where(path => ParseGeneratedName(path)?.Revision < step.Revision);
        DeleteUnlessInUse(leftOver.Append(PathOf(step.File)), filesInUse);
        return "";
    }

    private static void DeleteUnlessInUse(IEnumerable<string> paths, string[] filesInUse)
    {
        var keysInUse = Array.ConvertAll(filesInUse, File.ReadAllBytes);
        // Compare by content, because links can give a key that is in use any number of names.
        foreach (var path in paths.Where(File.Exists))
        {
            var content = File.ReadAllBytes(path);
            var isInUse = keysInUse.Any(key => key.SequenceEqual(content));
            if (!isInUse) DurableFile.Delete(path);
        }
    }

    private bool IsOfRefusedRotation(string path) => _refusedRotation != 0
        && ParseGeneratedName(path) is var (_, tag)
        && tag.StartsWith(TagPrefixOf(_refusedRotation), StringComparison.Ordinal);

    /// <summary>Takes a name of the form CLUSTER.REVISION.TAG.key apart. Returns null for any other name.</summary>
    private (ulong Revision, string Tag)? ParseGeneratedName(string path)
    {
        var name = Path.GetFileName(path);
        if (!name.StartsWith(cluster, StringComparison.Ordinal)) return null;
        if (name[cluster.Length..].Split('.') is not ["", var digits, { Length: 8 } tag, "key"]) return null;
        return ulong.TryParse(digits, CultureInfo.InvariantCulture, out var revision) ? (revision, tag) : null;
    }
}
