namespace Ocf.Pacemaker;

/// <summary>
/// A parsed <c>corosync.conf</c>, as a flat list of its sections with their keys, values and line numbers. The first
/// section stands for the top level of the file.
/// </summary>
internal sealed class CorosyncFile
{
    private readonly List<CorosyncSection> _sections = [];

    public CorosyncFile(string name, string text)
    {
        Name = name;
        var openSections = new Stack<CorosyncSection>();
        _sections.Add(new CorosyncSection(name, "corosync.conf", Line: 1));
        openSections.Push(_sections[0]);
        foreach (var (index, raw) in text.Split('\n').Index())
        {
            var line = raw.Trim();
            var lineNumber = index + 1;
            if (line.StartsWith('#') || line == "") continue;
            if (line.EndsWith('{'))
            {
                openSections.Push(new CorosyncSection(name, line[..^1].Trim(), lineNumber));
                _sections.Add(openSections.Peek());
            }
            else if (line == "}" && openSections.Count > 1)
            {
                openSections.Pop();
            }
            else if (line.Split(':', 2) is [var key, var value])
            {
                openSections.Peek().Set(key.Trim(), value.Trim(), lineNumber);
            }
            else
            {
                openSections.Peek().SkippedLines.Add(lineNumber);
            }
        }

        // The bottom of the stack is the top level of the file, which has no closing brace.
        foreach (var section in openSections.SkipLast(1)) section.IsUnclosed = true;
    }

    public string Name { get; }

    public IReadOnlyList<CorosyncSection> Sections => _sections;

    public IEnumerable<CorosyncSection> Nodes => _sections.Where(section => section.Name == "node");

    /// <summary>The address of each node on each link.</summary>
    public IEnumerable<(string Node, string Address)> NodeAddresses =>
        from node in Nodes
        from setting in node.Values
        where IsAddressKey(setting.Key)
        select (node["name"] ?? node["nodeid"] ?? setting.Value, setting.Value);

    /// <summary>Whether a key has the form <c>ringN_addr</c>. Link numbers may have gaps.</summary>
    public static bool IsAddressKey(string key) => key is ['r', 'i', 'n', 'g', _, .. "_addr"];

    public CorosyncSection? FindSection(string name) => _sections.Find(section => section.Name == name);

    public Finding CreateWarning(int line, string problem, string remedy) =>
        new(Name, line, Column: 1, Kind: "", IsError: false, problem, remedy);
}

/// <summary>A section of <c>corosync.conf</c>. It tracks which of its keys an import has handled.</summary>
internal sealed record CorosyncSection(string File, string Name, int Line)
{
    public Dictionary<string, string> Values { get; } = new(StringComparer.Ordinal);

    /// <summary>The line number of each key.</summary>
    public Dictionary<string, int> Lines { get; } = new(StringComparer.Ordinal);

    /// <summary>The keys that an import has translated or reported.</summary>
    public HashSet<string> ConsumedKeys { get; } = new(StringComparer.Ordinal);

    /// <summary>The lines that have no setting, or one that a later line replaces.</summary>
    public List<int> SkippedLines { get; } = [];

    public bool IsUnclosed { get; set; }

    public string? this[string key] => Values.GetValueOrDefault(key);

    public void Set(string key, string value, int line)
    {
        if (this[key] is { } previous && previous != value) SkippedLines.Add(Lines[key]);
        Values[key] = value;
        Lines[key] = line;
    }

    /// <summary>
    /// Returns a numeric value and marks its key as handled. If the value is not a number, returns null and leaves the
    /// key unmarked.
    /// </summary>
    public int? ConsumeNumber(string key)
    {
        var number = CibValue.ParseCount(this[key] ?? "");
        if (number is not null) ConsumedKeys.Add(key);
        return number;
    }

    public string? Consume(string key)
    {
        ConsumedKeys.Add(key);
        return this[key];
    }
}
