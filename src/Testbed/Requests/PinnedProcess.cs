using System.Diagnostics;
using System.Globalization;
using Ocf.Cli;
using Ocf.Lab;

namespace Ocf.TestbedCli;

/// <summary>Runs <c>ocf</c> pinned to one processor core, which the measuring client leaves free.</summary>
internal sealed class PinnedProcess : IDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    private readonly Process _process;

    /// <summary>Starts the process on the last core, and waits until its socket exists.</summary>
    /// <param name="socket">The socket on which the process listens once it is ready.</param>
    public PinnedProcess(string socket, params string[] arguments)
    {
        var core = (Environment.ProcessorCount - 1).ToString(CultureInfo.InvariantCulture);
        _process = Process.Start(new ProcessStartInfo(
            Real.Launch.FindExecutable("taskset"), ["-c", core, InstalledPrograms.Node, .. arguments])
        {
            RedirectStandardError = true,
            // Use the same size of GC generation 0 as './ocf node run' does.
            Environment = { ["DOTNET_GCgen0size"] = "1000000" },
        }) ?? throw new CommandFailure(ExitCode.Unavailable, "'taskset' does not start; install util-linux");
        var lastErrorLine = "";
        _process.ErrorDataReceived += (_, line) => lastErrorLine = line.Data ?? lastErrorLine;
        _process.BeginErrorReadLine();
        var clock = Stopwatch.StartNew();
        while (!File.Exists(socket))
        {
            if (_process.HasExited || clock.Elapsed > StartTimeout)
                throw new CommandFailure(ExitCode.Unavailable, $"'ocf {arguments[0]}' does not start: {lastErrorLine}");
            Thread.Sleep(PollInterval);
        }
    }

    public TimeSpan ProcessorTime => _process.TotalProcessorTime;

    public void Kill() => _process.Kill();

    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }
}
