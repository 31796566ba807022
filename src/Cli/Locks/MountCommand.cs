using System.CommandLine;
using Ocf.LockFiles;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary><c>ocf lock mount</c>: serves a <see cref="LockFileSystem"/> until it is stopped or unmounted.</summary>
internal static class MountCommand
{
    /// <summary>
    /// The limit on <c>--timeout</c>. After 30 s the node itself gives up a non-blocking request, which would look like
    /// a conflict.
    /// </summary>
    private const int MaxTimeoutSeconds = 25;

    public static Command Create(Terminal terminal)
    {
        var folder = new Argument<string>("DIR") { Description = "An empty folder" };
        var dlmfs = new Option<bool>("--dlmfs") { Description = "To open a file takes its lock, as in dlmfs" };
        var timeout = NumberOption.Create(
            "--timeout",
            "SECONDS",
            "How long a non-blocking call waits for the cluster",
            defaultValue: 5,
            max: MaxTimeoutSeconds);
        var command = ClientCommand.CreateLongRunning(
            "mount", "Serve a folder in which flock and fcntl exclude processes on all nodes", [folder],
            async (parsed, cluster, _) =>
            {
                using var signals = new HeldSignals(terminal, "unmounting");
                using var device = Mount(parsed.GetRequiredValue(folder));
                var session = new FuseSession(device);
                var files = new LockFileSystem(
                    cluster.Locks, session, parsed.GetValue(dlmfs), TimeSpan.FromSeconds(parsed.GetValue(timeout)));
                terminal.Error.WriteLine($"serving {parsed.GetValue(folder)}; its locks end with this command");
                var serving = session.ServeAsync(files.HandleAsync);
                await Task.WhenAny(serving, Task.Delay(Timeout.Infinite, signals.FirstInterrupt));
                if (serving.IsCompleted) await serving;
                return ExitCode.Success;
            });
        return command.With(dlmfs, timeout);
    }

    private static FuseDevice Mount(string folder)
    {
        try
        {
            return new FuseDevice(folder, "ocf-locks");
        }
        catch (IOException fault)
        {
            throw new CommandFailure(
                ExitCode.Unavailable, $"{fault.Message}; a mount needs root, FUSE and a folder that exists");
        }
    }
}
