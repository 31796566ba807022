using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Reads the cluster files and scenarios that a command line names.</summary>
internal static class InputFiles
{
    /// <summary>The size limit of a cluster file or scenario. A longer file must be of some other kind.</summary>
    private const int MaxBytes = Changes.ChangeConfiguration.MaxFile;

    public static byte[] ReadBytes(string path)
    {
        if (Directory.Exists(path)) throw new CommandFailure(ExitCode.Usage, $"'{path}' is a directory, not a file");
        try
        {
            if (new FileInfo(path).Length > MaxBytes)
                throw new CommandFailure(ExitCode.Usage, $"'{path}' is longer than 4 MiB, the limit of such files");
            return File.ReadAllBytes(path);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.Usage, $"cannot read '{path}': {fault.Message}");
        }
    }

    public static void PrintDiagnostics(IEnumerable<Diagnostic> diagnostics, Terminal terminal)
    {
        foreach (var diagnostic in diagnostics) terminal.Error.WriteLine(diagnostic);
    }
}
