using System.Text;

namespace Ocf.Cli;

/// <summary>Reads a configuration file or the standard input as text, with a size limit.</summary>
internal static class ClusterText
{
    private const int MaxLength = 64 << 20;

    /// <summary>Returns the text of the file, or of the standard input if the path is "-".</summary>
    /// <param name="refusesForeignFormats">
    /// Whether to recognise unsupported formats, and refuse them with an error that names the format.
    /// </param>
    public static string Read(string path, Terminal terminal, bool refusesForeignFormats = true)
    {
        if (Directory.Exists(path))
            throw new CommandFailure(ExitCode.Usage, $"{path} is a directory; name the files in it");
        try
        {
            using var file = path == "-" ? null : File.OpenText(path);
            var fileSize = file?.BaseStream is { CanSeek: true } stream ? stream.Length : 0;
            var reader = file ?? terminal.Input;
            var text = new StringBuilder();
            var block = new char[InputFormat.HeadLength];

            // Read the beginning first, so that a binary file is refused as such, and not for its size.
            var headLength = reader.ReadBlock(block);
            text.Append(block.AsSpan(0, headLength).TrimStart('\uFEFF'));
            if (refusesForeignFormats) ForeignFormat.RefuseBinary(path, text.ToString());
            while (Math.Max(fileSize, text.Length) <= MaxLength)
            {
                var count = reader.Read(block);
                if (count <= 0) break;
                text.Append(block, 0, count);
            }

            if (Math.Max(fileSize, text.Length) > MaxLength)
                throw new CommandFailure(
                    ExitCode.Usage, $"{path} is too large: the limit is 64 MiB for a CIB, and 4 MiB for other files");
            var content = text.ToString();
            if (refusesForeignFormats) ForeignFormat.RefuseText(path, content);
            return content;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.Usage, $"{path} cannot be read: {fault.Message}");
        }
    }
}
