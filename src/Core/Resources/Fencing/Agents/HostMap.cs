using System.Text;

namespace Ocf.Resources;

/// <summary>
/// Parses and formats a <c>pcmk_host_map</c>, which maps node names to the plugs of a fence device. An example is
/// <c>alice:1;bob=2,3 carol:plug\ 4</c>. Semicolons or white space separate the entries, the first colon or equals sign
/// ends a name, and a backslash escapes the next character.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class HostMap
{
    public const string Parameter = "pcmk_host_map";

    /// <summary>Parses a host map. An entry without a plug gets an empty one.</summary>
    public static IReadOnlyList<(string Node, string Plug)> Read(string text)
    {
        var entries = new List<(string, string)>();
        var currentText = new StringBuilder();
        string? node = null; // The current entry's node name, once its colon or equals sign has been read.
        // The loop runs one position past the end, which acts as a separator and completes the last entry.
        for (var i = 0; i <= text.Length; i++)
        {
            if (i == text.Length || IsSeparator(text[i]))
            {
                if (node is not null) entries.Add((node, currentText.ToString()));
                else if (currentText.Length > 0) entries.Add((currentText.ToString(), ""));
                node = null;
                currentText.Clear();
            }
            else if (node is null && text[i] is ':' or '=')
            {
                node = currentText.ToString();
                currentText.Clear();
            }
            else if (text[i] != '\\') currentText.Append(text[i]);
            else if (i + 1 < text.Length && text[i + 1] is not ('\n' or '\r'))
            {
                // Skip the backslash, and keep the character that it escapes. A backslash before a line break, or at
                // the end of the text, is just dropped.
                i++;
                currentText.Append(text[i]);
            }
        }

        return entries;
    }

    /// <summary>Formats a host map, escaping the separators and backslashes in each plug.</summary>
    public static string Write(IEnumerable<(string Node, string Plug)> entries) => string.Join(
        ';',
        from entry in entries
        let escapedPlug = entry.Plug.Select(each => IsSeparator(each) || each == '\\' ? $"\\{each}" : $"{each}")
        select $"{entry.Node}:{string.Concat(escapedPlug)}");

    private static bool IsSeparator(char character) => character == ';' || char.IsWhiteSpace(character);
}
