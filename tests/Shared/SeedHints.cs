namespace Ocf.Tests;

/// <summary>
/// The seed with which a blind search last found each bug, in lines of an id and a seed. The next search tries it
/// first. A hint only saves time: its run decides, and without a find the search begins with seed 1.
/// </summary>
internal sealed class SeedHints(string path)
{
    private readonly Lock _file = new();

    /// <summary>Null if there is none that a search would reach.</summary>
    public int? Of(string id)
    {
        lock (_file) return Read().TryGetValue(id, out var seed) ? seed : null;
    }

    /// <summary>Writes at once, so that an interrupted search keeps what it has found.</summary>
    /// <param name="known">The hints of all other ids go.</param>
    public void Keep(string id, int seed, IEnumerable<string> known)
    {
        lock (_file)
        {
            var seeds = Read();
            seeds[id] = seed;
            var ids = known.Where(seeds.ContainsKey).Order(StringComparer.Ordinal);
            File.WriteAllLines(path + ".new", ids.Select(each => $"{each} {seeds[each]}"));
            File.Move(path + ".new", path, overwrite: true);
        }
    }

    private Dictionary<string, int> Read()
    {
        var seeds = new Dictionary<string, int>();
        foreach (var line in File.Exists(path) ? File.ReadAllLines(path) : [])
            if (line.Split(' ') is [var id, var text] && int.TryParse(text, out var seed)
                && seed is > 0 and <= BlindSearch.MostRuns)
                seeds[id] = seed;
        return seeds;
    }
}
