using System.Runtime.InteropServices;

namespace Ocf.Cli;

/// <summary>Replaces this process by another program, so that signals, streams and exit code need no relay.</summary>
internal static partial class ProcessImage
{
    /// <summary>
    /// The command that starts this program: its own executable, or <c>dotnet</c> followed by its assembly.
    /// </summary>
    public static string[] SelfCommand => Environment.ProcessPath is { } path && Path.GetFileName(path) != "dotnet"
        ? [path]
        : [Environment.ProcessPath ?? "dotnet", Environment.GetCommandLineArgs()[0]];

    /// <summary>
    /// Sets an environment variable for the next program through libc. The runtime's own method changes only a managed
    /// copy.
    /// </summary>
    public static void ExportVariable(string name, string value)
    {
        if (SetVariable(name, value, overwrite: 1) != 0) throw new OutOfMemoryException();
    }

    /// <returns>An exit code. The method returns only if the program could not be started.</returns>
    public static int Replace(string[] command, Terminal terminal)
    {
        RemoveDiagnosticSocket();
        // Build the NULL-terminated argv by hand, because the generated marshaller for an array of strings can overflow
        // in checked code.
        _ = Exec(command[0], [.. command.Select(Marshal.StringToCoTaskMemUTF8), 0]);
        terminal.Error.WriteLine($"ocf: cannot run {command[0]}: {Marshal.GetLastPInvokeErrorMessage()}");
        return ExitCode.Unavailable;
    }

    /// <summary>
    /// Removes the runtime's diagnostic socket. The runtime removes it only on exit, and the next program's runtime
    /// needs the same name.
    /// </summary>
    private static void RemoveDiagnosticSocket()
    {
        try
        {
            var pattern = $"dotnet-diagnostic-{Environment.ProcessId}-*-socket";
            foreach (var socket in Directory.GetFiles(Path.GetTempPath(), pattern)) File.Delete(socket);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // Only profilers use the socket, so the command can run even if it remains.
        }
    }

    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetVariable(string name, string value, int overwrite);

    [LibraryImport("libc", EntryPoint = "execv", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Exec(string path, ReadOnlySpan<nint> arguments);
}
