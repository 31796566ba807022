using SharpYaml;
using SharpYaml.Events;

namespace Ocf.Scenarios;

/// <summary>
/// Builds a tree from the events of the YAML parser. The library's own deserializer loses positions, lets the last of
/// two equal keys win, and throws. Here every node keeps its position, and any error in the file becomes a diagnostic.
/// </summary>
internal sealed class YamlTree
{
    private const int MaxDepth = 40;

    private const int MaxNodes = 1_000_000;

    /// <summary>The most characters in all keys and values, with aliases expanded.</summary>
    private const int MaxExpandedLength = 16 << 20;

    private readonly SourceText _source;
    private readonly Diagnostics _diagnostics;
    private readonly IParser _parser;
    private readonly SortedDictionary<string, YamlNode> _anchors = new(StringComparer.Ordinal);
    private int _nodeCount;
    private int _expandedLength;

    /// <summary>Whether an alias lacked its anchor. The tree then has a placeholder, and is not returned.</summary>
    private bool _hasUnknownAlias;

    private YamlTree(SourceText source, Diagnostics diagnostics)
    {
        _source = source;
        _diagnostics = diagnostics;
        // The parser's own depth limit is higher than MaxDepth, so that CountNode reports deep nesting first.
        _parser = Parser.CreateParser(new StringReader(source.Text), MaxDepth * 2);
    }

    /// <summary>Returns the file's single document, or null if there is none; the diagnostics then say why.</summary>
    public static YamlNode? Read(SourceText source, Diagnostics diagnostics)
    {
        if (source.Text.Length > SourceText.MaxBytes)
        {
            diagnostics.Error(
                new Place(Line: 1, Column: 1, Length: 1), Codes.TooLarge, "the file is larger than 4 MiB");
            return null;
        }

        try
        {
            return new YamlTree(source, diagnostics).ReadStream();
        }
        catch (YamlException e)
        {
            // The library counts lines from 0. Look for common mistakes first, because its messages do not name them.
            if (FindTab(e.Start.Line + 1, source) is { } tab)
                diagnostics.Error(tab, Codes.Syntax, "a tab stands before the text; YAML is indented with spaces only");
            else if (FindPastingArtifact(e.Start.Line + 1, source) is var (place, message))
                diagnostics.Error(place, Codes.Syntax, message);
            else
                diagnostics.Error(
                    PlaceOf(e.Start, e.Start), Codes.Syntax, $"this is not YAML: {CleanUpMessage(e.Message)}");
        }
        catch (TreeLimitException e)
        {
            diagnostics.Error(e.Place, Codes.TooLarge, e.Message);
        }
        // The library is known to throw generic exceptions for broken files. Their text would not help the author.
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            diagnostics.Error(
                new Place(Line: 1, Column: 1, Length: 1), Codes.Syntax, "this is not YAML that can be read");
        }

        return null;
    }

    private YamlNode? ReadStream()
    {
        // The parser starts before the first event. Expect moves to the next event, and checks its type.
        Expect<StreamStart>();
        _parser.MoveNext();
        if (_parser.Current is not DocumentStart)
        {
            _diagnostics.Error(new Place(Line: 1, Column: 1, Length: 1), Codes.NotOneDocument, "the file is empty");
            return null;
        }

        _parser.MoveNext();
        var root = ReadNode(0);
        if (_hasUnknownAlias) return null;
        Expect<DocumentEnd>();
        _parser.MoveNext();
        if (_parser.Current is DocumentStart second)
            _diagnostics.Error(
                PlaceOf(second.Start, second.End),
                Codes.NotOneDocument,
                "a second document begins here; one file holds one");
        return root;
    }

    /// <summary>Reads the node that begins at the parser's current event, and stops at the node's last event.</summary>
    private YamlNode ReadNode(int depth)
    {
        var current = _parser.Current;
        var place = PlaceOf(current);
        if (current is AnchorAlias alias) return ExpandAlias(alias.Value, place, depth);
        CountNode(place, depth, (current as Scalar)?.Value);
        if (current is NodeEvent { Tag.Length: > 0 })
            _diagnostics.Error(place, Codes.Alias, "tags (words that begin with '!') are not supported: leave it out");
        YamlNode node = current switch
        {
            Scalar scalar => new YamlScalar(place, scalar.Value, scalar.Style == ScalarStyle.Plain),
            SequenceStart start => ReadSequence(place, depth) with { IsFlow = start.Style == YamlStyle.Flow },
            MappingStart start => ReadMapping(place, depth) with { IsFlow = start.Style == YamlStyle.Flow },
            _ => throw new TreeLimitException(place, "something is missing here"),
        };
        // An anchor is defined only after its value has ended, so that no value can contain itself.
        if (current is NodeEvent { Anchor: { Length: > 0 } name })
        {
            node = node with { Anchor = name };
            _anchors[name] = node;
        }

        return node;
    }

    private YamlNode ExpandAlias(string name, Place place, int depth)
    {
        if (_anchors.TryGetValue(name, out var node))
        {
            CountAliasExpansion(node, place, depth);
            return node with { Place = place, Anchor = null, Alias = name };
        }

        // Only the first unknown alias of a file gets a suggestion.
        var hint = _hasUnknownAlias ? "" : Suggestion.For(name, _anchors.Keys);
        _diagnostics.Error(place, Codes.Alias, $"'*{name}' needs a value with the anchor '&{name}' before it.{hint}");
        _hasUnknownAlias = true;
        return new YamlMapping(place, Entries: []);
    }

    /// <summary>
    /// Counts an alias against the size limits. It shares the nodes of its anchor, but costs every reader of the tree
    /// as much as a copy.
    /// </summary>
    private void CountAliasExpansion(YamlNode node, Place place, int depth)
    {
        CountNode(place, depth, (node as YamlScalar)?.Value);
        foreach (var item in (node as YamlSequence)?.Items ?? []) CountAliasExpansion(item, place, depth + 1);
        foreach (var (key, value) in (node as YamlMapping)?.Entries ?? [])
        {
            CountNode(place, depth + 1, key.Value);
            CountAliasExpansion(value, place, depth + 1);
        }
    }

    /// <summary>Counts a node against the limits of depth, number and length, and throws if one is exceeded.</summary>
    private void CountNode(Place place, int depth, string? text)
    {
        if (depth > MaxDepth) throw new TreeLimitException(place, $"this is nested deeper than {MaxDepth} levels");
        _nodeCount++;
        if (_nodeCount > MaxNodes)
            throw new TreeLimitException(place, "the file has more than 1,000,000 keys and values, aliases expanded");
        _expandedLength += text?.Length ?? 0;
        if (_expandedLength > MaxExpandedLength)
            throw new TreeLimitException(place, "the aliases of the file expand to more than 16 MiB");
    }

    private YamlSequence ReadSequence(Place place, int depth)
    {
        var items = new List<YamlNode>();
        for (_parser.MoveNext(); _parser.Current is not SequenceEnd; _parser.MoveNext()) items.Add(ReadNode(depth + 1));
        return new YamlSequence(place, items);
    }

    private YamlMapping ReadMapping(Place place, int depth)
    {
        var entries = new List<YamlEntry>();
        var lineByKey = new SortedDictionary<string, int>(StringComparer.Ordinal);
        for (_parser.MoveNext(); _parser.Current is not MappingEnd; _parser.MoveNext())
        {
            var key = ReadNode(depth + 1);
            _parser.MoveNext();
            var value = ReadNode(depth + 1);
            if (key is not YamlScalar scalar)
                _diagnostics.Error(key.Place, Codes.WrongType, $"a key must be a word, not {key.Kind}");
            else if (lineByKey.TryGetValue(scalar.Value, out var line))
                _diagnostics.Error(
                    scalar.Place, Codes.DuplicateKey, $"key '{scalar.Value}' stands here twice, first in line {line}");
            else
            {
                lineByKey.Add(scalar.Value, scalar.Place.Line);
                entries.Add(new YamlEntry(scalar, value));
            }
        }

        return MergeKey.Resolve(new YamlMapping(place, entries), _diagnostics);
    }

    private void Expect<T>()
        where T : ParsingEvent
    {
        if (!_parser.MoveNext() || _parser.Current is not T)
            throw new TreeLimitException(PlaceOf(_parser.Current), "something is missing here");
    }

    /// <summary>
    /// Looks for a tab in the indentation of the line with the parser's error, or of the next line with text. The next
    /// line is searched too, because the parser places the error for a tab at the end of the preceding text.
    /// </summary>
    private static Place? FindTab(int errorLine, SourceText source)
    {
        for (var line = errorLine; line <= source.LineCount; line++)
        {
            var text = source.Line(line);
            var indentation = text.Length - text.TrimStart().Length;
            if (indentation == text.Length) continue;
            var tab = text.IndexOf('\t', 0, indentation);
            if (tab >= 0) return new Place(line, tab + 1, Length: 1);
            if (line > errorLine) return null;
        }

        return null;
    }

    /// <summary>
    /// Looks for leftovers of pasting from a web page, in the line with the parser's error or the one before it.
    /// </summary>
    private static (Place, string)? FindPastingArtifact(int errorLine, SourceText source)
    {
        for (var line = errorLine - 1; line <= errorLine; line++)
        {
            var text = source.Line(line);
            if (text.StartsWith("```", StringComparison.Ordinal))
                return (new Place(line, Column: 1, Length: 3), "this is a code fence of Markdown; remove the line");
            var index = text.IndexOf('\u00a0');
            if (index >= 0)
                return (new Place(line, index + 1, Length: 1), "this is a no-break space; write a plain one");
        }

        return null;
    }

    private static Place PlaceOf(ParsingEvent? parsingEvent) =>
        parsingEvent is null ? new Place(Line: 1, Column: 1, Length: 1) : PlaceOf(parsingEvent.Start, parsingEvent.End);

    private static Place PlaceOf(Mark start, Mark end)
    {
        var length = end.Line == start.Line ? end.Column - start.Column : 1;
        return new Place(start.Line + 1, start.Column + 1, Math.Max(1, length));
    }

    /// <summary>
    /// Strips the position from the library's message, because the diagnostic already shows it, counted from 1.
    /// </summary>
    private static string CleanUpMessage(string message)
    {
        var end = message.StartsWith('(') ? message.IndexOf("): ", StringComparison.Ordinal) : -1;
        var text = end < 0 ? message : message[(end + 3)..];
        return text.Length > 0 ? char.ToLowerInvariant(text[0]) + text[1..].TrimEnd('.') : "syntax error";
    }

    /// <summary>Aborts the reading, because the tree exceeds a limit or the parser's events are incomplete.</summary>
    private sealed class TreeLimitException(Place place, string message) : Exception(message)
    {
        public Place Place { get; } = place;
    }
}
