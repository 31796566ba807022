namespace Ocf.Scenarios;

/// <summary>
/// Writes an edited YAML tree while preserving the formatting and comments of the original text. Each entry or list
/// item is matched to the original by its position in the text. Unchanged parts are copied line by line, and only
/// changed parts are written anew. If the layout does not allow that, the whole file is rewritten.
/// </summary>
/// <remarks>
/// A "part" is an entry of a mapping or an item of a list. An edited part keeps the <see cref="Place"/> (line and
/// column) of the original, whereas a new part has none. That is how the two trees are matched. Parsing has expanded
/// all YAML aliases, so both trees are first "folded": their anchors and aliases are restored to mirror the text.
/// </remarks>
internal sealed class FormatPreservingWriter
{
    private readonly string[] _originalLines;
    private readonly List<string> _outputLines = [];

    private FormatPreservingWriter(string text) => _originalLines = text.Split('\n');

    /// <summary>Returns the text of the edited tree, in the format of the original text where possible.</summary>
    /// <param name="text">The original text.</param>
    /// <param name="file">The tree that was parsed from the text.</param>
    /// <param name="changed">The edited tree, which consists of parts of <paramref name="file"/> and new parts.</param>
    public static string Write(string text, YamlMapping file, YamlMapping changed)
    {
        var writer = new FormatPreservingWriter(text);
        var folded = AliasFolding.Fold(file);
        // Editing line by line needs each top-level key on its own line, and not a file in braces (flow style).
        if (file.IsFlow || !AreOnAscendingLines(PartsOf(folded), start: 0)) return YamlWriter.Write(changed);
        writer.WriteParts(folded, AliasFolding.Fold(changed), start: 0, writer._originalLines.Length);
        var written = string.Join('\n', writer._outputLines);
        var source = new SourceText(fileName: "", written);
        var diagnostics = new Diagnostics(source);
        // Some layouts cannot be edited line by line. Then rewrite the whole file: content matters more than format.
        var readBack = YamlTree.Read(source, diagnostics);
        var isCorrect = readBack is not null && readBack.ContentEquals(changed) && !diagnostics.HasErrors;
        return isCorrect ? written : YamlWriter.Write(changed);
    }

    /// <summary>
    /// Writes a mapping or list whose original lines run from <paramref name="start"/> to just before
    /// <paramref name="end"/>. These indices count from 0, whereas the lines of a <see cref="Place"/> count from 1.
    /// </summary>
    private void WriteParts(YamlNode original, YamlNode changed, int start, int end)
    {
        var parts = PartsOf(original);
        // The text before the first key, such as "  - ", if this mapping is an item of a list; otherwise empty.
        var dashPrefix = original is YamlMapping ? RemoveDash(parts[0].Place) : "";
        int[] partStarts = [.. parts.Select(FindFirstLine)];
        var endOfParts = end;
        // Comments after the last part belong to no part, and stay below anything that is added.
        while (IsComment(endOfParts - 1) || _originalLines[endOfParts - 1].Trim() == "") endOfParts--;
        // Comments above a dash belong to the whole item, and not to its first key.
        if (dashPrefix != "") partStarts[0] = parts[0].Place.Line - 1;

        CopyLines(start, partStarts[0]);
        var outputStart = _outputLines.Count;
        foreach (var part in PartsOf(changed))
        {
            var oldIndex = parts.FindIndex(each => each.Place == part.Place);
            if (oldIndex < 0)
            {
                WriteNew(original, part, GetPartIndent(partStarts[0], original));
                continue;
            }

            // A part's lines end where the next part begins.
            var partEnd = oldIndex + 1 < partStarts.Length ? partStarts[oldIndex + 1] : endOfParts;
            WritePart(original, parts[oldIndex], part, partStarts[oldIndex], partEnd);
        }

        // Put the removed dash back, on the first line that is neither blank nor a comment.
        var firstContentLine = _outputLines.FindIndex(outputStart, line => line.TrimStart() is [not '#', ..]);
        if (firstContentLine >= 0)
            _outputLines[firstContentLine] = dashPrefix + _outputLines[firstContentLine][dashPrefix.Length..];
        CopyLines(endOfParts, end);
    }

    /// <summary>
    /// If the key is the first of a list item, as in <c>- id: vip</c>, blanks out the dash in the original line and
    /// returns the text before the key. Otherwise returns "". The dash must survive even if that key is deleted.
    /// </summary>
    private string RemoveDash(Place key)
    {
        var line = _originalLines[key.Line - 1];
        var before = line[..Math.Min(line.Length, key.Column - 1)];
        if (before.Trim() != "-") return "";
        _originalLines[key.Line - 1] = before.Replace('-', ' ') + line[before.Length..];
        return before;
    }

    /// <summary>Copies an unchanged part, edits a block mapping or list in place, and rewrites any other.</summary>
    private void WritePart(YamlNode container, Part oldPart, Part newPart, int start, int end)
    {
        if (oldPart.Value.ContentEquals(newPart.Value))
        {
            CopyLines(start, end);
            return;
        }

        var before = oldPart.Value;
        var after = newPart.Value;
        // If both values have an anchor, compare what is inside the anchors.
        if (before is YamlAnchored oldAnchored && after is YamlAnchored newAnchored)
        {
            before = oldAnchored.Value;
            after = newAnchored.Value;
        }

        var hasLinePerPart = before is { IsFlow: false, Alias: null } && AreOnAscendingLines(PartsOf(before), start);
        var staysMapping = before is YamlMapping { Entries.Count: > 0 } && after is YamlMapping;
        var staysList = before is YamlSequence { Items.Count: > 0 } && after is YamlSequence;
        if (hasLinePerPart && (staysMapping || staysList))
        {
            WriteParts(before, after, start, end);
            return;
        }

        var partLine = oldPart.Place.Line - 1;
        CopyLines(start, partLine); // Keep the comments above the part.
        WriteNew(container, newPart, GetPartIndent(partLine, container));
    }

    private void WriteNew(YamlNode container, Part part, int indent)
    {
        YamlNode wrapper = container is YamlMapping
            ? new YamlMapping(Place: default, [new YamlEntry(part.Key ?? MappingBuilder.CreateScalar(""), part.Value)])
            : new YamlSequence(Place: default, [part.Value]);
        // Write the part below a dummy key. Then drop that key's line, and the two spaces by which it indents the part.
        const string dummyKey = "x";
        var text = YamlWriter.Write(new MappingBuilder().Add(dummyKey, wrapper).Mapping);
        foreach (var line in text.TrimEnd('\n').Split('\n').Skip(1))
            _outputLines.Add(new string(' ', indent) + line[2..]);
    }

    private void CopyLines(int start, int end) => _outputLines.AddRange(_originalLines[start..end]);

    private static List<Part> PartsOf(YamlNode node) => node switch
    {
        YamlMapping mapping => [.. mapping.Entries.Select(each => new Part(each.Key.Place, each.Key, each.Value))],
        YamlSequence list => [.. list.Items.Select(each => new Part(each.Place, Key: null, each))],
        _ => [],
    };

    /// <summary>Returns the first line of a part, including the comments directly above it.</summary>
    private int FindFirstLine(Part part)
    {
        var line = part.Place.Line - 1;
        var indent = GetLineIndent(line);
        while (line > 0 && IsComment(line - 1) && GetLineIndent(line - 1) == indent) line--;
        return line;
    }

    /// <summary>Returns the indentation for a new part of a container, given a line where a part starts.</summary>
    private int GetPartIndent(int line, YamlNode container)
    {
        while (IsComment(line)) line++;
        return container is YamlMapping mapping ? mapping.Entries[0].Key.Place.Column - 1 : GetLineIndent(line);
    }

    private bool IsComment(int line) => _originalLines[line].TrimStart().StartsWith('#');

    private int GetLineIndent(int line) => _originalLines[line].Length - _originalLines[line].TrimStart().Length;

    /// <summary>
    /// Returns whether the parts appear on ascending lines, from the line with the index <paramref name="start"/> on.
    /// They do not for a YAML merge that could not be folded, whose entries come from other lines.
    /// </summary>
    private static bool AreOnAscendingLines(List<Part> parts, int start)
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
