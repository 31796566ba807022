namespace Ocf.Scenarios;

/// <summary>
/// Computes the indentation of each line of a YAML file. A line that begins with a key or a list item is indented by
/// its depth. Any other line is shifted by the same amount as the line that it continues.
/// </summary>
internal sealed class YamlIndenter
{
    private const int IndentWidth = 2;

    private readonly string[] _lines;

    /// <summary>
    /// The target indentation of each line. During the first pass, -1 marks a line that begins with no key or item.
    /// </summary>
    private readonly int[] _targetIndents;

    public YamlIndenter(string text, YamlNode root)
    {
        _lines = [.. text.Split('\n').Select(line => line.TrimEnd())];
        _targetIndents = new int[_lines.Length];
        Array.Fill(_targetIndents, -1);

        // First pass: the lines that begin with a key or a list item.
        AssignIndents(root, indent: 0);

        // Second pass: comments and continuation lines. 'shift' is how far the last key or item line has moved.
        var shift = 0;
        for (var i = 0; i < _lines.Length; i++)
        {
            var beginsWithKeyOrItem = _targetIndents[i] >= 0;
            if (beginsWithKeyOrItem)
            {
                shift = _targetIndents[i] - GetOriginalIndent(i);
            }
            else if (_lines[i] != "")
            {
                var indent = IsComment(i) ? GetCommentIndent(i, shift) : GetOriginalIndent(i) + shift;
                _targetIndents[i] = Math.Max(0, indent);
            }
        }
    }

    public int Count => _lines.Length;

    public string FormatLine(int line)
    {
        var text = _lines[line].TrimStart();
        if (text == "") return "";
        if (text.StartsWith("- ", StringComparison.Ordinal)) text = $"- {text[2..].TrimStart()}";
        return new string(' ', _targetIndents[line]) + text;
    }

    private void AssignIndents(YamlNode node, int indent)
    {
        if (node.IsFlow || node.Alias is not null) return;
        if (node is YamlMapping mapping)
            foreach (var (key, value) in GetEntriesAsWritten(mapping))
            {
                SetIndent(key.Place, key.Place.Column - 1, indent);
                AssignIndents(value, indent + IndentWidth);
            }
        else if (node is YamlSequence list)
            foreach (var item in list.Items)
            {
                SetIndent(item.Place, _lines[item.Place.Line - 1].IndexOf('-'), indent);
                AssignIndents(item, indent + IndentWidth);
            }
    }

    /// <summary>
    /// Sets a line's indentation if the key or item at the zero-based <paramref name="column"/> is the first thing on
    /// the line. In <c>- id: a</c> the item begins at the dash, so the key <c>id</c> does not set the indentation.
    /// </summary>
    private void SetIndent(Place place, int column, int indent)
    {
        var line = place.Line - 1;
        if (_targetIndents[line] < 0 && column == GetOriginalIndent(line)) _targetIndents[line] = indent;
    }

    /// <summary>
    /// Returns the entries as written: the merge key <c>&lt;&lt;</c>, and not the entries that it brings in.
    /// </summary>
    private static IEnumerable<YamlEntry> GetEntriesAsWritten(YamlMapping mapping) =>
        mapping.Merge is { } merge ? mapping.Entries.Where(each => !each.IsMerged).Append(merge) : mapping.Entries;

    /// <summary>
    /// Returns the indentation of a comment. It is aligned with the next line, unless it is indented deeper than that
    /// line and so belongs to what precedes it.
    /// </summary>
    private int GetCommentIndent(int line, int shift)
    {
        for (var next = line + 1; next < _lines.Length; next++)
        {
            if (_lines[next] == "" || IsComment(next)) continue;
            var belongsToNextLine = _targetIndents[next] >= 0 && GetOriginalIndent(line) <= GetOriginalIndent(next);
            return belongsToNextLine ? _targetIndents[next] : GetOriginalIndent(line) + shift;
        }

        return GetOriginalIndent(line) + shift;
    }

    private bool IsComment(int line) => _lines[line].TrimStart().StartsWith('#');

    private int GetOriginalIndent(int line) => _lines[line].Length - _lines[line].TrimStart().Length;
}
