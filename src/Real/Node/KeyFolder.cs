using System.Globalization;
using System.Security.Cryptography;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>Adds and deletes this machine's key files during a key rotation. Not thread-safe.</summary>
internal sealed class KeyFolder(string clusterFile, string cluster)
{
    private readonly string _folder = Path.GetDirectoryName(Path.GetFullPath(clusterFile)) ?? "/";
    private ECDiffieHellman? _pair;

    /// <summary>
    /// Returns a file name for a new key, in the directory of the current one. The random part keeps concurrent
    /// rotations apart. Only the change that directly follows the given revision can introduce the key, so a later
    /// revision that does not use it proves that it is a leftover.
    /// </summary>
    public static string NameOfNext(string present, string cluster, ulong revision) => Path.Combine(
        Path.GetDirectoryName(present) ?? "",
        $"{cluster}.{revision}.{RandomNumberGenerator.GetHexString(8, lowercase: true)}.key");

    public KeyMade Make(MakeKey call)
    {
        var secret = RandomNumberGenerator.GetBytes(ClusterKey.MinBytes);
        return new KeyMade(
            call.Id, NameOfNext(call.Present, cluster, call.Revision),
            [.. call.Receivers.Select(each => new Payload(KeyEnvelope.Seal(secret, each.Bytes.Span)))]);
    }

    /// <param name="used">The key files that the node runs with, the present one first.</param>
    public KeyResult Run(KeyStep step, string[] used)
    {
        if (step.Action == KeyAction.Inspect)
            return new(
                Error: "",
                Arbiters: [],
                new Payload((_pair ??= KeyEnvelope.CreatePair()).ExportSubjectPublicKeyInfo()));
        return new(step.Action == KeyAction.Store ? Store(step) : Delete(step, [.. used.Select(PathOf)]), Arbiters: []);
    }

    public ClusterKey Load(string file) => ClusterKey.Load(PathOf(file), cluster);

    private string PathOf(string file) => Path.GetFullPath(file, _folder);

    private string Store(KeyStep step)
    {
        if (_pair is null || KeyEnvelope.TryOpen(step.Envelope.Bytes.Span, _pair) is not { } secret)
            return "it has restarted, or finished another rotation";
        var path = PathOf(step.File);
        if (File.Exists(path) && !File.ReadAllBytes(path).SequenceEqual(secret)) return $"{path} holds another key";
        DurableFile.Replace(path, secret);
        return "";
    }

    private string Delete(KeyStep step, string[] used)
    {
        _pair?.Dispose();
        _pair = null;
        var kept = Array.ConvertAll(used, File.ReadAllBytes);
        var leftOver = Directory.GetFiles(Path.GetDirectoryName(used[0]) ?? "/", $"{cluster}.*.key").Where(path =>
            Path.GetFileName(path)[cluster.Length..].Split('.') is ["", var digits, { Length: 8 }, "key"]
            && ulong.TryParse(digits, CultureInfo.InvariantCulture, out var revision) && revision < step.Revision);
        // Compare by content, because links can give a key that is in use any number of names.
        foreach (var path in leftOver.Append(PathOf(step.File)).Where(File.Exists))
            if (File.ReadAllBytes(path) is var content && !kept.Any(key => key.SequenceEqual(content)))
                DurableFile.Delete(path);
        return "";
    }
}
