using System.Text;

namespace Ocf.Real;

/// <summary>
/// The persisted list of clusters that an arbiter serves. The file has a line for each: its name, the fingerprint of
/// its key, and during a key rotation that of its previous key. Not thread-safe.
/// </summary>
internal sealed class Admissions
{
    private readonly string _path;
    private readonly SortedDictionary<string, string[]> _clusters = new(StringComparer.Ordinal);

    public Admissions(string path)
    {
        _path = path;
        var lines = Path.Exists(path) ? File.ReadAllLines(path) : [];
        foreach (var (index, line) in lines.Index())
            if (!TryAddLine(line))
                throw new StoreFault($"{path}:{index + 1}: damaged; delete the line, and admit that cluster again");
    }

    public IReadOnlyCollection<string> Clusters => _clusters.Keys;

    /// <summary>
    /// Returns the fingerprints of a cluster's keys, newest first; empty if the cluster is not admitted.
    /// </summary>
    public string[] GetKeys(string cluster) => _clusters.GetValueOrDefault(cluster, []);

    /// <summary>Replaces the admitted keys of a cluster, and stores the list durably.</summary>
    /// <param name="keys">The fingerprints, newest first. An empty list removes the cluster.</param>
    public void SetKeys(string cluster, params string[] keys)
    {
        if (keys.SequenceEqual(GetKeys(cluster))) return;
        if (keys is []) _clusters.Remove(cluster);
        else _clusters[cluster] = keys;
        var lines = _clusters.Select(each => $"{each.Key} {string.Join(' ', each.Value)}\n");
        DurableFile.Replace(_path, Encoding.UTF8.GetBytes(string.Concat(lines)));
    }

    /// <summary>
    /// Checks that a node's key is admitted, and tracks both steps of a key rotation: adding the new key, and dropping
    /// the previous one.
    /// </summary>
    /// <param name="hello">The node's greeting. Its <c>Fingerprint</c> is that of the cluster's current key.</param>
    /// <param name="authenticatedKey">The fingerprint of the key with which the node has authenticated.</param>
    public bool Authorise(ArbiterHello hello, string authenticatedKey)
    {
        var keys = GetKeys(hello.Cluster);
        if (!keys.Contains(authenticatedKey)) return false;
        var announcesNewKey = !keys.Contains(hello.Fingerprint);
        var hasFinishedRotation = authenticatedKey == keys[0] && !hello.HasPreviousKey;
        if (announcesNewKey) SetKeys(hello.Cluster, hello.Fingerprint, authenticatedKey);
        else if (hasFinishedRotation) SetKeys(hello.Cluster, authenticatedKey);
        return true;
    }

    /// <summary>Adds the cluster of one line of the file. Returns false for an invalid or duplicate line.</summary>
    private bool TryAddLine(string line)
    {
        if (line.Split(' ') is not [var name, .. { Length: 1 or 2 } keys]) return false;
        return keys.All(TlsIdentity.IsFingerprint) && _clusters.TryAdd(name, keys);
    }
}
