using System.Globalization;
using System.Text;

namespace Ocf.Cli;

/// <summary>
/// Adds and parses the revision line at the top of the output of <c>ocf config show</c>. The line is a comment, so
/// every release can read the output as a cluster file.
/// </summary>
internal static class RevisionHeader
{
    private const string Prefix = "# ocf-revision:";

    /// <summary>Returns the file's text with a new header, and without any old header or byte order mark.</summary>
    public static string Add(ulong revision, byte[] file) =>
        $"{Prefix} {revision}\n{Encoding.UTF8.GetString(ExtractHeader(file).File).TrimStart('\uFEFF')}";

    /// <summary>
    /// Separates the revision from the rest of the file. The header is recognised on any line, because an editor may
    /// have put other lines above it.
    /// </summary>
    public static (ulong? Revision, byte[] File) Split(byte[] file, string name) => ExtractHeader(file) switch
    {
        (null, _) => (null, file),
        var (revisionText, rest) when ulong.TryParse(revisionText, CultureInfo.InvariantCulture, out var number) =>
            (number, rest),
        _ => throw new CommandFailure(
            ExitCode.Usage, $"{name}: '{Prefix}' needs the number that 'ocf config show' has printed there"),
    };

    /// <summary>
    /// Returns the text after the header's prefix, and the file without the header line. The text is null if the file
    /// has no header.
    /// </summary>
    private static (string? Word, byte[] File) ExtractHeader(byte[] file)
    {
        var prefix = Encoding.ASCII.GetBytes(Prefix);
        var start = file.AsSpan().StartsWith(Encoding.UTF8.Preamble) ? Encoding.UTF8.Preamble.Length : 0;
        while (start < file.Length)
        {
            var newline = Array.IndexOf(file, (byte)'\n', start);
            var end = newline >= 0 ? newline + 1 : file.Length;
            if (file.AsSpan(start).StartsWith(prefix))
            {
                var value = Encoding.UTF8.GetString(file[(start + prefix.Length)..end]);
                return (value, [.. file[..start], .. file[end..]]);
            }

            start = end;
        }

        return (null, file);
    }
}
