using System.Runtime.InteropServices;

namespace Ocf.Cli;

/// <summary>
/// The program <c>ocf-testbed</c>. It is looked for only beside <c>ocf</c>, where it has the same version and owner.
/// </summary>
internal static partial class TestbedProgram
{
    private static string Location => Path.Combine(AppContext.BaseDirectory, "ocf-testbed");

    public static bool IsInstalled => File.Exists(Location);

    /// <summary>For a command that can do without the testbed.</summary>
    /// <exception cref="TestbedNeeded">It is installed, and is not this process.</exception>
    public static ITestbed? IfInstalled(Terminal terminal) =>
        terminal.Testbed ?? (IsInstalled ? throw new TestbedNeeded() : null);

    /// <summary>Replaces this process, so that signals, streams and the exit code need no relay.</summary>
    /// <returns>An exit code, if that fails.</returns>
    public static int Exec(string[] args, Terminal terminal)
    {
        if (!IsInstalled)
        {
            terminal.Error.WriteLine($"ocf: this command needs the testbed, and {Location} is not installed");
            terminal.Error.WriteLine("Install the package or the tarball ocf-testbed of the same version.");
            return ExitCode.Unavailable;
        }

        RemoveDiagnosticSocket();
        // The generated marshaller for an array of strings can overflow in checked code.
        _ = Exec(Location, [.. args.Prepend(Location).Select(Marshal.StringToCoTaskMemUTF8), 0]);
        terminal.Error.WriteLine($"ocf: cannot run {Location}: {Marshal.GetLastPInvokeErrorMessage()}");
        return ExitCode.Unavailable;
    }

    /// <summary>The runtime removes it only at an exit, and the next runtime needs the same name.</summary>
    private static void RemoveDiagnosticSocket()
    {
        try
        {
            var pattern = $"dotnet-diagnostic-{Environment.ProcessId}-*-socket";
            foreach (var socket in Directory.GetFiles(Path.GetTempPath(), pattern)) File.Delete(socket);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // Only profilers use it, so the command runs all the same.
        }
    }

    [LibraryImport("libc", EntryPoint = "execv", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Exec(string path, ReadOnlySpan<nint> arguments);
}
