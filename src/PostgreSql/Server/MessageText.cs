using System.Text.Unicode;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>Fits the output of other programs into the text fields of the protocol.</summary>
internal static class MessageText
{
    /// <summary>Returns the text as one line, truncated to at most that many bytes of UTF-8.</summary>
    public static string Fit(string text, int maxBytes)
    {
        var line = PlainText.CleanLine(text);
        Utf8.FromUtf16(line, stackalloc byte[maxBytes], out var fittingChars, out _);
        return line[..fittingChars];
    }
}
