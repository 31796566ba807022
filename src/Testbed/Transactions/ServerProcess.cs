using System.Diagnostics;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>A process that can be killed and started again.</summary>
/// <param name="log">The file that receives the process's output and errors.</param>
internal sealed class ServerProcess(string log, string[] command) : IDisposable
{
    private Process? _process;

    /// <summary>The end of the log, for an error message.</summary>
    public string LogTail => string.Join(' ', File.Exists(log) ? File.ReadLines(log).TakeLast(3) : []);

    public TimeSpan ProcessorTime => _process is { HasExited: false } ? _process.TotalProcessorTime : TimeSpan.Zero;

    /// <summary>Starts the process, unless it is already running.</summary>
    public void Start()
    {
        if (_process is { HasExited: false }) return;
        _process?.Dispose();
        // The shell appends all output to the log ($0), and replaces itself with the command ($@).
        _process = Process.Start(new ProcessStartInfo(
            "/bin/sh", ["-c", "exec \"$@\" >> \"$0\" 2>&1", log, .. command]) { WorkingDirectory = "/" });
    }

    /// <summary>Runs the process to its end.</summary>
    /// <returns>Its exit code.</returns>
    public async Task<int> RunAsync(CancellationToken stop)
    {
        Start();
        var process = _process ?? throw new CommandFailure(ExitCode.Unavailable, "'/bin/sh' does not start");
        await process.WaitForExitAsync(stop);
        return process.ExitCode;
    }

    /// <summary>
    /// Sends SIGKILL to the process and its children, because PostgreSQL's children would keep serving.
    /// </summary>
    public void Kill()
    {
        _process?.Kill(entireProcessTree: true);
        _process?.WaitForExit();
        _process?.Dispose();
        _process = null;
    }

    public void Dispose() => Kill();
}
