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

    /// <summary>
    /// Returns a file name for a new key, CLUSTER.REVISION.RANDOM.key, in the directory of the current key. The random
    /// part keeps concurrent rotations apart. The revision identifies leftovers: only the next revision can introduce
    /// this key, so the file can be deleted if a later revision does not use it.
    /// </summary>
    public static string NewKeyFileName(string currentKeyFile, string cluster, ulong revision) => Path.Combine(
        Path.GetDirectoryName(currentKeyFile) ?? "",
        $"{cluster}.{revision}.{RandomNumberGenerator.GetHexString(8, lowercase: true)}.key");

    /// <summary>Generates a new secret, and encrypts it for each receiving node.</summary>
    public KeyMade GenerateKey(MakeKey call)
    {
        var secret = RandomNumberGenerator.GetBytes(ClusterKey.MinBytes);
        return new KeyMade(
            call.Id, NewKeyFileName(call.Present, cluster, call.Revision),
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

    /// <returns>Why the key could not be stored; empty on success.</returns>
    private string Store(KeyStep step)
    {
        if (_ephemeralPair is null || KeyEnvelope.TryOpen(step.Envelope.Bytes.Span, _ephemeralPair) is not { } secret)
            return "it has restarted, or finished another rotation";
        var path = PathOf(step.File);
        if (File.Exists(path) && !File.ReadAllBytes(path).SequenceEqual(secret)) return $"{path} holds another key";
        DurableFile.Replace(path, secret);
        return "";
    }

    /// <summary>Deletes the step's key file and the leftovers of earlier rotations, unless they are in use.</summary>
    /// <returns>An empty error text, which means success.</returns>
    private string Delete(KeyStep step, string[] filesInUse)
    {
        _ephemeralPair?.Dispose();
        _ephemeralPair = null;
        var keysInUse = Array.ConvertAll(filesInUse, File.ReadAllBytes);
        var leftOver = Directory.GetFiles(Path.GetDirectoryName(filesInUse[0]) ?? "/", $"{cluster}.*.key")
            .Where(path => IsFromEarlierRotation(path, step));
        // Compare by content, because links can give a key that is in use any number of names.
        foreach (var path in leftOver.Append(PathOf(step.File)).Where(File.Exists))
        {
            var content = File.ReadAllBytes(path);
            var isInUse = keysInUse.Any(key => key.SequenceEqual(content));
            if (!isInUse) DurableFile.Delete(path);
        }

        return "";
    }

    /// <summary>Whether the file's name is CLUSTER.REVISION.RANDOM.key, with a revision before the step's.</summary>
    private bool IsFromEarlierRotation(string path, KeyStep step)
    {
        var suffix = Path.GetFileName(path)[cluster.Length..];
        if (suffix.Split('.') is not ["", var digits, { Length: 8 }, "key"]) return false;
        return ulong.TryParse(digits, CultureInfo.InvariantCulture, out var revision) && revision < step.Revision;
    }
}
