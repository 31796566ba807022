using System.Text.RegularExpressions;
using System.Xml.Linq;

#if CLIENT
namespace Ocf.Client.Programs;
#else
namespace Ocf.Real;
#endif

/// <summary>
/// Removes control characters from what agents print. They pass on the messages of their services, and an escape
/// sequence in those would act on the terminal of an administrator.
/// </summary>
internal static partial class PlainText
{
    /// <summary>Removes control characters, except line breaks and tabs.</summary>
    public static string Clean(string text) => ControlCharacters().Replace(text, "");

    /// <summary>Removes control characters, and turns line breaks and tabs into spaces.</summary>
    public static string CleanLine(string text) => Clean(text).Replace('\n', ' ').Replace('\t', ' ');

    /// <summary>
    /// Cleans the text and attributes of parsed XML, where character references can reintroduce control characters.
    /// </summary>
    public static XElement Clean(XElement root)
    {
        foreach (var text in root.DescendantNodes().OfType<XText>()) text.Value = Clean(text.Value);
        foreach (var attribute in root.DescendantsAndSelf().Attributes()) attribute.Value = CleanLine(attribute.Value);
        return root;
    }

    /// <summary>
    /// Matches whole escape sequences for colours and titles, other control characters, and bidirectional overrides.
    /// </summary>
    [GeneratedRegex(
        @"\e\[[0-?]*[ -/]*[@-~]|\e\][^\a\e\n]*(\a|\e\\)|[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]")]
    private static partial Regex ControlCharacters();
}
