using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// Writes an output file atomically: no reader sees a partial file, and a failure leaves nothing behind.
/// </summary>
internal static class AtomicOutputFile
{
    /// <summary>Writes the file, and creates its folder if needed. A replaced file keeps its permissions.</summary>
    /// <exception cref="CommandFailure">The file cannot be written.</exception>
    public static void Write(string path, Action<Stream> write)
    {
        try
        {
            if (Directory.Exists(path) || Path.EndsInDirectorySeparator(path))
                throw new IOException("this is a folder; name a file");
            if (Path.GetDirectoryName(path) is { Length: > 0 } folder) Directory.CreateDirectory(folder);
            TemporaryFile.Replace(path, write);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.CannotCreate, $"cannot write '{path}': {fault.Message}");
        }
    }
}
