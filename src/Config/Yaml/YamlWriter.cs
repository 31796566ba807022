using System.Text;

namespace Ocf.Scenarios;

/// <summary>
/// Writes a YAML tree in the canonical layout. Top-level keys, their direct children and all steps of a scenario get
/// lines of their own. Anything deeper is written on one line ("flow style") if it fits.
/// </summary>
internal sealed class YamlWriter
{
    private const int MaxLineWidth = 110;

    /// <summary>The levels up to which keys get lines of their own. The top-level keys are at depth 1.</summary>
    private const int BlockDepth = 2;

    /// <summary>The punctuation that needs no quotes, even in a flow mapping.</summary>
    private const string PlainPunctuation = "._/+-%$()<>=";

    /// <summary>The keys whose lists hold the steps of a scenario.</summary>
    private static readonly string[] StepListKeys = ["steps", "each"];

    private readonly StringBuilder _text = new();

    public static string Write(YamlMapping root)
    {
        var writer = new YamlWriter();
        writer.WriteEntries(root, indent: "", depth: 1);
        return writer._text.ToString();
    }

    /// <summary>Formats a scalar, with quotes if needed.</summary>
    public static string FormatScalar(YamlScalar scalar) =>
        scalar is { IsPlain: true, IsNull: false } && CanOmitQuotes(scalar.Value) ? scalar.Value : Quote(scalar.Value);

    /// <summary>
    /// Formats a key. Only a <c>&lt;&lt;</c> that was read from a file is a merge key; one that a command supplies is
    /// data, and is quoted.
    /// </summary>
    private static string FormatKey(YamlScalar key) =>
        // A key that was read from a file has a line number, whereas one from a command has the default place.
        key is { IsMergeKey: true, Place.Line: > 0 } ? "<<" : FormatScalar(key);

    /// <summary>Writes one entry on each line. The caller has already written the indentation of the first.</summary>
    private void WriteEntries(YamlMapping mapping, string indent, int depth)
    {
        var isFirst = true;
        foreach (var (key, value) in mapping.Entries)
        {
            if (!isFirst) _text.Append(indent);
            isFirst = false;
            _text.Append(FormatKey(key)).Append(':');
            WriteValue(key.Value, value, indent, depth);
        }
    }

    private void WriteValue(string key, YamlNode value, string indent, int depth)
    {
        var flow = FormatFlow(value);
        if (!NeedsBlockStyle(key, value, flow, indent, depth))
        {
            _text.Append(' ').Append(flow).Append('\n');
            return;
        }

        _text.Append('\n');
        var innerIndent = indent + "  ";
        if (value is YamlMapping block)
        {
            _text.Append(innerIndent);
            WriteEntries(block, innerIndent, depth + 1);
        }
        else if (value is YamlSequence items)
            foreach (var item in items.Items)
                WriteItem(item, innerIndent, depth + 1, StepListKeys.Contains(key));
    }

    /// <summary>Returns whether a value gets lines of its own, instead of following its key in flow style.</summary>
    private static bool NeedsBlockStyle(string key, YamlNode value, string flow, string indent, int depth)
    {
        if (value is YamlSequence { Items.Count: > 0 } list)
        {
            var isListOfMappings = list.Items[0] is YamlMapping or YamlAnchored;
            var isShallowListOfMappings = depth <= BlockDepth && isListOfMappings;
            return StepListKeys.Contains(key) || ExceedsWidth(flow, indent, key) || isShallowListOfMappings;
        }

        if (value is not YamlMapping { Entries.Count: > 0 } mapping) return false;
        // A step with the key 'each' repeats a nested list of steps.
        var containsSteps = mapping.Find("each") is not null;
        return ExceedsWidth(flow, indent, key) || depth < BlockDepth || containsSteps;
    }

    private void WriteItem(YamlNode item, string indent, int depth, bool isStep)
    {
        _text.Append(indent).Append("- ");
        var flow = FormatFlow(item);
        if (item is YamlMapping { Entries.Count: > 0 } mapping && (isStep || ExceedsWidth(flow, indent, "-")))
            WriteEntries(mapping, indent + "  ", depth);
        else
            _text.Append(flow).Append('\n');
    }

    private static bool ExceedsWidth(string flow, string indent, string key) =>
        indent.Length + key.Length + ": ".Length + flow.Length > MaxLineWidth;

    /// <summary>Formats a node on one line, with braces and brackets.</summary>
    private static string FormatFlow(YamlNode node) => node switch
    {
        YamlSequence list => $"[{string.Join(", ", list.Items.Select(FormatFlow))}]",
        YamlMapping mapping =>
            "{"
            + string.Join(", ", mapping.Entries.Select(entry => $"{FormatKey(entry.Key)}: {FormatFlow(entry.Value)}"))
            + "}",
        YamlScalar scalar => FormatScalar(scalar),
        YamlAlias alias => $"*{alias.Name}",
        YamlAnchored anchored => $"&{anchored.Name} {FormatFlow(anchored.Value)}",
        _ => "",
    };

    /// <summary>Whether a text, which must not be empty, can be written without quotes.</summary>
    private static bool CanOmitQuotes(string text) =>
        (char.IsAsciiLetterOrDigit(text[0]) || text[0] is '+' or '$')
        && text.All(each => char.IsAsciiLetterOrDigit(each) || PlainPunctuation.Contains(each));

    private static string Quote(string text)
    {
        var quoted = new StringBuilder("\"");
        foreach (var character in text)
        {
            // YAML forbids control characters, and takes some Unicode characters for line breaks or a byte order mark.
            var needsUnicodeEscape = character is < ' ' or '\x7f' or '\x85' or '\u2028' or '\u2029' or '\ufeff';
            if (character is '"' or '\\') quoted.Append('\\').Append(character);
            else if (needsUnicodeEscape) quoted.Append($"\\u{(int)character:x4}");
            else quoted.Append(character);
        }

        return quoted.Append('"').ToString();
    }
}
