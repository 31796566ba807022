using System.Text;

namespace Ocf.Scenarios;

/// <summary>The name and the lines of a file, for quoting in diagnostics.</summary>
internal sealed class SourceText
{
    /// <summary>
    /// The size limit of a file. A scenario has a few kilobytes, so a file above the limit must be of some other kind.
    /// </summary>
    public const int MaxBytes = Changes.ChangeConfiguration.MaxFile;

    private const int MaxShownLength = 200;

    private readonly string[] _lines;

    public SourceText(string fileName, string text)
    {
        FileName = fileName;
        Text = text;
        _lines = text.Split('\n');
    }

    public string FileName { get; }

    public string Text { get; }

    public int LineCount => _lines.Length;

    /// <summary>Returns a line, counted from 1 and shortened for display, or "" if there is no such line.</summary>
    public string Line(int number)
    {
        if (number < 1 || number > _lines.Length) return "";
        var line = _lines[number - 1].TrimEnd('\r');
        return line.Length <= MaxShownLength ? line : line[..MaxShownLength] + "...";
    }

    /// <summary>
    /// Decodes UTF-8 and drops a byte order mark. If a byte is invalid, returns null and sets
    /// <paramref name="badByte"/> to its index.
    /// </summary>
    public static string? TryDecode(ReadOnlySpan<byte> bytes, out int badByte)
    {
        badByte = -1;
        var byteOrderMark = "\uFEFF"u8;
        if (bytes.StartsWith(byteOrderMark)) bytes = bytes[byteOrderMark.Length..];
        try
        {
            return new UTF8Encoding(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true).GetString(bytes);
        }
        catch (DecoderFallbackException e)
        {
            badByte = e.Index;
            return null;
        }
    }
}

/// <summary>
/// The position in a file that a diagnostic refers to: a span within one line. Lines and columns count from 1.
/// </summary>
internal readonly record struct Place(int Line, int Column, int Length);
