namespace Ocf.Pacemaker;

/// <summary>
/// A <c>corosync.conf</c>: sections in braces, with keys and values in them. Each section knows its line.
/// </summary>
internal sealed class CorosyncFile
{
    private readonly List<CorosyncSection> _sections = [];

    public CorosyncFile(string name, string text)
    {
        Name = name;
        var open = new Stack<CorosyncSection>();
        foreach (var (index, raw) in text.Split('\n').Index())
        {
            var line = raw.Trim();
            if (line.StartsWith('#') || line == "") continue;
            if (line.EndsWith('{'))
            {
                open.Push(new CorosyncSection(line[..^1].Trim(), index + 1));
                _sections.Add(open.Peek());
            }
            else if (line == "}")
            {
                open.TryPop(out _);
            }
            else if (line.Split(':', 2) is [var key, var value] && open.TryPeek(out var section))
            {
                section.Values[key.Trim()] = value.Trim();
                section.Lines[key.Trim()] = index + 1;
            }
        }
    }

    public string Name { get; }

    public IReadOnlyList<CorosyncSection> Sections => _sections;

    public IEnumerable<CorosyncSection> Nodes => _sections.Where(section => section.Name == "node");

    public CorosyncSection? Section(string name) => _sections.Find(section => section.Name == name);

    public Finding Warning(int line, string problem, string cure) =>
        new(Name, line, 1, "", false, problem, cure);
}

internal sealed record CorosyncSection(string Name, int Line)
{
    public Dictionary<string, string> Values { get; } = new(StringComparer.Ordinal);

    /// <summary>By key.</summary>
    public Dictionary<string, int> Lines { get; } = new(StringComparer.Ordinal);

    /// <summary>The keys that an import has translated or reported.</summary>
    public HashSet<string> Taken { get; } = new(StringComparer.Ordinal);

    public string? this[string key] => Values.GetValueOrDefault(key);

    public string? Take(string key)
    {
        Taken.Add(key);
        return this[key];
    }
}
