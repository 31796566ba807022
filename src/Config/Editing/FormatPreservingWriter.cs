namespace Ocf.Scenarios;

/// <summary>
/// Writes an edited YAML tree while preserving the formatting and comments of the original text. Each entry or list
/// item is matched to the original by its position in the text. Unchanged parts are copied line by line, and only
/// changed parts are written anew. If the layout does not allow that, the whole file is rewritten.
/// </summary>
internal sealed class FormatPreservingWriter
{
    private readonly string[] _lines;
    private readonly List<string> _written = [];

    private FormatPreservingWriter(string text) => _lines = text.Split('\n');

    /// <param name="file">The tree that was parsed from the text.</param>
    /// <param name="changed">The edited tree, which consists of parts of <paramref name="file"/> and new parts.</param>
    public static string Write(string text, YamlMapping file, YamlMapping changed)
    {
        var kept = new FormatPreservingWriter(text);
        var folded = AliasFolding.Fold(file);
        if (file.IsFlow || !IsInOrder(PartsOf(folded), start: 0)) return YamlWriter.Write(changed);
        kept.WriteParts(folded, AliasFolding.Fold(changed), start: 0, kept._lines.Length);
        var written = string.Join('\n', kept._written);
        var source = new SourceText(fileName: "", written);
        var diagnostics = new Diagnostics(source);
        // Some layouts cannot be edited line by line. Then rewrite the whole file: content matters more than format.
        var readBack = YamlTree.Read(source, diagnostics);
        var isCorrect = readBack?.ContentEquals(changed) == true && !diagnostics.HasErrors;
        return isCorrect ? written : YamlWriter.Write(changed);
    }

    /// <summary>
    /// Writes a mapping or list whose original lines run from <paramref name="start"/> to just before
    /// <paramref name="end"/>. These indices count from 0, whereas the lines of a <see cref="Place"/> count from 1.
    /// </summary>
    private void WriteParts(YamlNode old, YamlNode changed, int start, int end)
    {
        var parts = PartsOf(old);
        var dash = old is YamlMapping ? RemoveDash(parts[0].Place) : "";
        int[] starts = [.. parts.Select(StartOf)];
        var last = end;
        // Comments after the last part belong to no part, and stay below anything that is added.
        while (IsComment(last - 1) || _lines[last - 1].Trim() == "") last--;
        if (dash != "") starts[0] = parts[0].Place.Line - 1;
        Copy(start, starts[0]);
        var begin = _written.Count;
        foreach (var part in PartsOf(changed))
        {
            var index = parts.FindIndex(each => each.Place == part.Place);
            var next = index + 1 < starts.Length ? starts[index + 1] : last;
            if (index < 0) WriteNew(old, part, IndentOf(starts[0], old));
            else WritePart(old, parts[index], part, starts[index], next);
        }

        // Put the removed dash back, on the first line that is neither blank nor a comment.
        var firstContentLine = _written.FindIndex(begin, line => line.TrimStart() is [not '#', ..]);
        if (firstContentLine >= 0) _written[firstContentLine] = dash + _written[firstContentLine][dash.Length..];
        Copy(last, end);
    }

    /// <summary>
    /// Removes and returns the dash before the first key of a list item. The two share a line, and the dash must stay
    /// even if that key is deleted.
    /// </summary>
    private string RemoveDash(Place key)
    {
        var line = _lines[key.Line - 1];
        var before = line[..Math.Min(line.Length, key.Column - 1)];
        if (before.Trim() != "-") return "";
        _lines[key.Line - 1] = before.Replace('-', ' ') + line[before.Length..];
        return before;
    }

    /// <summary>Copies an unchanged part, edits a block mapping or list in place, and rewrites any other.</summary>
    private void WritePart(YamlNode container, Part old, Part part, int start, int end)
    {
        if (old.Value.ContentEquals(part.Value))
        {
            Copy(start, end);
            return;
        }

        var before = old.Value;
        var after = part.Value;
        if (before is YamlAnchored oldAnchored && after is YamlAnchored newAnchored)
        {
            before = oldAnchored.Value;
            after = newAnchored.Value;
        }

        var hasLinePerPart = before is { IsFlow: false, Alias: null } && IsInOrder(PartsOf(before), start);
        var staysMapping = before is YamlMapping { Entries.Count: > 0 } && after is YamlMapping;
        var staysList = before is YamlSequence { Items.Count: > 0 } && after is YamlSequence;
        if (hasLinePerPart && (staysMapping || staysList))
        {
            WriteParts(before, after, start, end);
            return;
        }

        var first = old.Place.Line - 1;
        Copy(start, first); // Keep the comments above the part.
        WriteNew(container, part, IndentOf(first, container));
    }

    private void WriteNew(YamlNode container, Part part, int indent)
    {
        YamlNode alone = container is YamlMapping
            ? new YamlMapping(Place: default, [new YamlEntry(part.Key ?? MappingBuilder.Word(""), part.Value)])
            : new YamlSequence(Place: default, [part.Value]);
        // Write the part below a dummy key. Then drop that key's line, and the two spaces by which it indents the part.
        const string outer = "x";
        var text = YamlWriter.Write(new MappingBuilder().Add(outer, alone).Mapping);
        foreach (var line in text.TrimEnd('\n').Split('\n').Skip(1))
            _written.Add(new string(' ', indent) + line[2..]);
    }

    private void Copy(int start, int end) => _written.AddRange(_lines[start..end]);

    private static List<Part> PartsOf(YamlNode node) => node switch
    {
        YamlMapping mapping => [.. mapping.Entries.Select(each => new Part(each.Key.Place, each.Key, each.Value))],
        YamlSequence list => [.. list.Items.Select(each => new Part(each.Place, Key: null, each))],
        _ => [],
    };

    /// <summary>Returns the first line of a part, including the comments directly above it.</summary>
    private int StartOf(Part part)
    {
        var line = part.Place.Line - 1;
        var indent = Indent(line);
        while (line > 0 && IsComment(line - 1) && Indent(line - 1) == indent) line--;
        return line;
    }

    /// <summary>Returns the indentation for a new part of a container, given a line where a part starts.</summary>
    private int IndentOf(int line, YamlNode container)
    {
        while (IsComment(line)) line++;
        return container is YamlMapping mapping ? mapping.Entries[0].Key.Place.Column - 1 : Indent(line);
    }

    private bool IsComment(int line) => _lines[line].TrimStart().StartsWith('#');

    private int Indent(int line) => _lines[line].Length - _lines[line].TrimStart().Length;

    /// <summary>
    /// Returns whether the parts appear on ascending lines. They do not for a YAML merge that could not be folded,
    /// whose entries come from other lines.
    /// </summary>
    private static bool IsInOrder(List<Part> parts, int start)
    {
        var previousLine = start;
        foreach (var part in parts)
        {
            if (part.Place.Line <= previousLine) return false;
            previousLine = part.Place.Line;
        }

        return true;
    }

    /// <summary>An entry of a mapping, or an item of a list.</summary>
    /// <param name="Key">Null for an item.</param>
    private sealed record Part(Place Place, YamlScalar? Key, YamlNode Value);
}
