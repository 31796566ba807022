using System.Security.Cryptography;
using System.Text;

namespace Ocf.Real;

/// <summary>
/// Stores digests of the cluster files that the cluster has run, in the data directory. With them a node recognises an
/// old file that configuration management has put back, even before any peer is up. Comment lines and empty lines are
/// ignored.
/// </summary>
internal sealed class EarlierFiles(string dataDirectory)
{
    /// <summary>
    /// How many of the oldest digests are always kept. The file from the installation is the most likely to be put
    /// back.
    /// </summary>
    private const int OldestToKeep = 24;

    private const int NewestToKeep = 1000;

    private const int DigestBytes = 16;

    private readonly string _path = Path.Combine(dataDirectory, "earlier-configurations");

    /// <summary>Whether two files are equal, apart from comment lines, empty lines and trailing white space.</summary>
    public static bool AreEquivalent(ReadOnlySpan<byte> first, ReadOnlySpan<byte> second) =>
        first.SequenceEqual(second) || DigestOf(first) == DigestOf(second);

    public bool Contains(ReadOnlySpan<byte> content) => Read().Contains(DigestOf(content));

    public void Add(params IEnumerable<byte[]> contents)
    {
        var known = Read();
        string[] all = [.. known.Union(contents.Select(each => DigestOf(each)))];
        if (all.SequenceEqual(known)) return;
        var retained = all.Take(OldestToKeep).Union(all.TakeLast(NewestToKeep));
        DurableFile.Replace(_path, Encoding.UTF8.GetBytes(string.Join('\n', retained)));
    }

    public void Clear() => DurableFile.Delete(_path);

    private static string DigestOf(ReadOnlySpan<byte> content)
    {
        var text = Encoding.UTF8.GetString(content).TrimStart('\uFEFF'); // Without the byte order mark.
        var lines = text.Split('\n').Where(IsSignificant).Select(line => line.TrimEnd());
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines)));
        return Convert.ToHexString(hash, 0, DigestBytes);
    }

    /// <summary>Whether a line is neither empty nor a comment.</summary>
    private static bool IsSignificant(string line) => line.TrimStart() is [not '#', ..];

    private string[] Read() => File.Exists(_path) ? File.ReadAllLines(_path) : [];
}
