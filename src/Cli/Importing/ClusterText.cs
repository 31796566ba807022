namespace Ocf.Cli;

/// <summary>The text of a file of a cluster, or of the standard input.</summary>
internal static class ClusterText
{
    public static string Read(string path, Terminal terminal)
    {
        try
        {
            return path == "-" ? terminal.Input.ReadToEnd() : File.ReadAllText(path);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.Usage, $"{path} cannot be read: {fault.Message}");
        }
    }
}
