using System.Text;

namespace Ocf.Scenarios;

/// <summary>
/// Formats a scenario file in the standard layout: two spaces per level, list items one level below their key, one
/// space after a dash, no trailing spaces, and at most one empty line in a row. Only whitespace changes, so the key
/// order, the text and all comments are preserved.
/// </summary>
public static class ScenarioLayout
{
    /// <returns>
    /// The formatted text, or null if the file is empty or invalid, or formatting would change its meaning.
    /// </returns>
    public static string? Format(string text)
    {
        if (TryParse(text) is not { } root) return null;
        var formatted = JoinLines(new YamlIndenter(text, root));
        var isSame = TryParse(formatted) is { } reparsed && root.ContentEquals(reparsed)
            && WithoutWhitespace(text).SequenceEqual(WithoutWhitespace(formatted));
        return isSame ? formatted : null;
    }

    private static YamlNode? TryParse(string text)
    {
        var source = new SourceText(fileName: "", text);
        var diagnostics = new Diagnostics(source);
        var root = YamlTree.Read(source, diagnostics);
        return diagnostics.HasErrors ? null : root;
    }

    private static string JoinLines(YamlIndenter lines)
    {
        var formatted = new StringBuilder();
        var wasEmpty = true;
        for (var i = 0; i < lines.Count; i++)
        {
            var line = lines.FormatLine(i);
            if (line != "" || !wasEmpty) formatted.Append(line).Append('\n');
            wasEmpty = line == "";
        }

        // Remove empty lines at the end of the file.
        while (formatted.Length > 1 && formatted[^2] == '\n') formatted.Length--;
        return formatted.ToString();
    }

    private static IEnumerable<char> WithoutWhitespace(string text) => text.Where(each => !char.IsWhiteSpace(each));
}
