using System.Text;

namespace Ocf.Scenarios;

/// <summary>
/// Writes a YAML tree in the canonical layout. Top-level keys, their direct children and all steps get lines of their
/// own. Anything deeper is written on one line if it fits.
/// </summary>
internal sealed class YamlWriter
{
    private const int Width = 110;

    /// <summary>The levels up to which keys get lines of their own. The top-level keys are at depth 1.</summary>
    private const int BlockDepth = 2;

    /// <summary>The punctuation that needs no quotes, even in a flow mapping.</summary>
    private const string PlainSigns = "._/+-%$()<>=";

    /// <summary>The keys whose lists hold the steps of a scenario.</summary>
    private static readonly string[] StepLists = ["steps", "each"];

    private readonly StringBuilder _text = new();

    public static string Write(YamlMapping root)
    {
        var writer = new YamlWriter();
        writer.WriteEntries(root, indent: "", depth: 1);
        return writer._text.ToString();
    }

    /// <summary>Formats a scalar, with quotes if needed.</summary>
    public static string TextOf(YamlScalar scalar) =>
        scalar is { IsPlain: true, IsNull: false } && IsPlain(scalar.Value) ? scalar.Value : Quoted(scalar.Value);

    /// <summary>
    /// Formats a key. Only a <c>&lt;&lt;</c> that was read from a file is a merge key; one that a command supplies is
    /// data, and is quoted.
    /// </summary>
    private static string KeyText(YamlScalar key) => key is { IsMergeKey: true, Place.Line: > 0 } ? "<<" : TextOf(key);

    /// <summary>Writes one entry on each line. The caller has already written the indentation of the first.</summary>
    private void WriteEntries(YamlMapping mapping, string indent, int depth)
    {
        var first = true;
        foreach (var (key, value) in mapping.Entries)
        {
            if (!first) _text.Append(indent);
            first = false;
            _text.Append(KeyText(key)).Append(':');
            WriteValue(key.Value, value, indent, depth);
        }
    }

    private void WriteValue(string key, YamlNode value, string indent, int depth)
    {
        var flow = Flow(value);
        if (!NeedsBlockStyle(key, value, flow, indent, depth))
        {
            _text.Append(' ').Append(flow).Append('\n');
            return;
        }

        _text.Append('\n');
        var inner = indent + "  ";
        if (value is YamlMapping block)
        {
            _text.Append(inner);
            WriteEntries(block, inner, depth + 1);
        }
        else if (value is YamlSequence items)
            foreach (var item in items.Items)
                WriteItem(item, inner, depth + 1, StepLists.Contains(key));
    }

    /// <summary>Returns whether a value gets lines of its own, instead of following its key in flow style.</summary>
    private static bool NeedsBlockStyle(string key, YamlNode value, string flow, string indent, int depth)
    {
        if (value is YamlSequence { Items.Count: > 0 } list)
        {
            var isShallowListOfMappings = depth <= BlockDepth && list.Items[0] is YamlMapping or YamlAnchored;
            return StepLists.Contains(key) || IsLong(flow, indent, key) || isShallowListOfMappings;
        }

        if (value is not YamlMapping { Entries.Count: > 0 } mapping) return false;
        var containsSteps = mapping.Find("each") is not null;
        return IsLong(flow, indent, key) || depth < BlockDepth || containsSteps;
    }

    private void WriteItem(YamlNode item, string indent, int depth, bool isStep)
    {
        _text.Append(indent).Append("- ");
        var flow = Flow(item);
        if (item is YamlMapping { Entries.Count: > 0 } mapping && (isStep || IsLong(flow, indent, "-")))
            WriteEntries(mapping, indent + "  ", depth);
        else
            _text.Append(flow).Append('\n');
    }

    private static bool IsLong(string flow, string indent, string key) =>
        indent.Length + key.Length + ": ".Length + flow.Length > Width;

    /// <summary>Formats a node on one line, with braces and brackets.</summary>
    private static string Flow(YamlNode node) => node switch
    {
        YamlSequence list => $"[{string.Join(", ", list.Items.Select(Flow))}]",
        YamlMapping mapping =>
            $"{{{string.Join(", ", mapping.Entries.Select(entry => $"{KeyText(entry.Key)}: {Flow(entry.Value)}"))}}}",
        YamlScalar scalar => TextOf(scalar),
        YamlAlias alias => $"*{alias.Name}",
        YamlAnchored anchored => $"&{anchored.Name} {Flow(anchored.Value)}",
        _ => "",
    };

    private static bool IsPlain(string text) =>
        (char.IsAsciiLetterOrDigit(text[0]) || text[0] is '+' or '$')
        && text.All(each => char.IsAsciiLetterOrDigit(each) || PlainSigns.Contains(each));

    private static string Quoted(string text)
    {
        var quoted = new StringBuilder("\"");
        foreach (var each in text)
        {
            // YAML forbids control characters, and takes some Unicode characters for line breaks or a byte order mark.
            var needsUnicodeEscape = each is < ' ' or '\x7f' or '\x85' or '\u2028' or '\u2029' or '\ufeff';
            if (each is '"' or '\\') quoted.Append('\\').Append(each);
            else if (needsUnicodeEscape) quoted.Append($"\\u{(int)each:x4}");
            else quoted.Append(each);
        }

        return quoted.Append('"').ToString();
    }
}
