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
        if (Read(text) is not { } root) return null;
        var formatted = Write(new LayoutLines(text, root));
        var isSame = Read(formatted) is { } again && root.ContentEquals(again)
            && WithoutBlanks(text).SequenceEqual(WithoutBlanks(formatted));
        return isSame ? formatted : null;
    }

    private static YamlNode? Read(string text)
    {
        var source = new SourceText(fileName: "", text);
        var diagnostics = new Diagnostics(source);
        var root = YamlTree.Read(source, diagnostics);
        return diagnostics.HasErrors ? null : root;
    }

    private static string Write(LayoutLines lines)
    {
        var formatted = new StringBuilder();
        var wasEmpty = true;
        for (var i = 0; i < lines.Count; i++)
        {
            var line = lines.Formatted(i);
            if (line != "" || !wasEmpty) formatted.Append(line).Append('\n');
            wasEmpty = line == "";
        }

        // Remove empty lines at the end of the file.
        while (formatted.Length > 1 && formatted[^2] == '\n') formatted.Length--;
        return formatted.ToString();
    }

    private static IEnumerable<char> WithoutBlanks(string text) => text.Where(each => !char.IsWhiteSpace(each));
}
