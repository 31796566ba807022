using System.Diagnostics;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Ocf.Real;
using static Ocf.Real.ChildProcess;

namespace Ocf.PostgreSql;

/// <summary>
/// Finds, starts, signals and stops the postmaster and the other server processes of a data directory on this machine.
/// </summary>
internal sealed class Postmaster(ServerPaths paths)
{
    /// <summary>The signals SIGHUP and SIGTERM.</summary>
    public const int ReloadSignal = 1, TerminateSignal = 15;

    /// <summary>The signals SIGINT and SIGQUIT, which request a fast and an immediate shutdown.</summary>
    private const int FastStopSignal = 2, ImmediateStopSignal = 3;

    private const long MaxLogBytes = 64 << 20;

    public static readonly TimeSpan KillTimeout = TimeSpan.FromSeconds(5);

    /// <summary>How long a server that has shut down may go on archiving.</summary>
    public static readonly TimeSpan ArchiverTimeout = TimeSpan.FromSeconds(5);

    /// <summary>How long a clean stop waits for WAL consumers other than the standbys.</summary>
    private static readonly TimeSpan ConsumerTimeout = TimeSpan.FromSeconds(5);

    /// <summary>How long an ordinary shutdown is given before further measures are considered.</summary>
    private static readonly TimeSpan StopGrace = TimeSpan.FromMilliseconds(500);

    private string PidFile => paths.InData("postmaster.pid");

    private string[] PidFileLines => ServerFiles.ReadIfAccessible(PidFile).Split('\n', StringSplitOptions.TrimEntries);

    /// <summary>
    /// The process id of the postmaster; null if it is not running. The id in the PID file is verified, because after a
    /// reboot another process may have it.
    /// </summary>
    public int? RunningProcessId =>
        ServerOptions.ParseNumber(PidFileLines[0]) is { } id && BelongsToServer(id) ? id : null;

    /// <summary>Whether the eighth line of the PID file says that the server accepts connections.</summary>
    public bool IsReady => PidFileLines is [_, _, _, _, _, _, _, "ready", ..];

    /// <summary>
    /// The path of the server's Unix socket. The PID file has the port in its fourth line, and the folder in its fifth.
    /// </summary>
    public string Socket => PidFileLines is [_, _, _, var port, not "" and var folder, ..]
        ? Path.Combine(paths.Data, folder, $".s.PGSQL.{port}")
        : throw new IOException("the server has no Unix socket: set unix_socket_directories");

    /// <summary>Why the server has ended, as far as the end of its log says.</summary>
    public string LastLogMessage
    {
        get
        {
            var lines = ReadTail(paths.Log);
            // Lines with " ocf: " are the agent's own.
            var lastServerLine = Array.FindLast(lines, each => !each.Contains(" ocf: "));
            // With logging_collector, the server's last line here says that it logs elsewhere from then on. The file
            // current_logfiles names that place, in a line such as "stderr log/postgresql.log".
            if (lastServerLine is not null && lastServerLine.Contains("Future log output"))
            {
                var destination = ServerFiles.ReadIfAccessible(paths.InData("current_logfiles")).Split('\n')[0];
                if (destination.Split(' ', 2) is [_, var file]) lines = ReadTail(paths.InData(file));
            }

            // "the database system is starting up" and the like only refuse a client, and do not end the server.
            var fatal = Array.FindLast(lines, each => (each.Contains("FATAL") || each.Contains("PANIC"))
                && !each.Contains("the database system is"));
            return ServerPrograms.StripLogPrefix(fatal ?? lines[^1]);
        }
    }

    /// <summary>Starts the server, and waits until it has written its PID file or has ended.</summary>
    /// <returns>The process id of the postmaster.</returns>
    public int Start(string[] arguments)
    {
        using var devNull = File.OpenHandle("/dev/null", share: FileShare.ReadWrite);
        using var log = OpenLog();
        var launch = new ServerPrograms(paths).CreateLaunch(["postgres", .. arguments]);
        var output = GetDescriptorNumber(log);
        var id = Spawn.StartDetached(launch, GetDescriptorNumber(devNull), output, output);
        // A negative result is the negated error number.
        if (id < 0) throw new IOException($"{launch.Path} cannot be run: {Marshal.GetPInvokeErrorMessage(-id)}");
        WaitFor(() => ProcessEntry.Find(id) is null || RunningProcessId == id, TimeSpan.MaxValue);
        return id;
    }

    /// <summary>Opens the server log with O_APPEND, which .NET does not use.</summary>
    public SafeFileHandle OpenLog()
    {
        // O_WRONLY | O_APPEND
        const int writeOnlyAppend = 0x401;
        File.AppendAllText(paths.Log, "");
        return new SafeFileHandle(Libc.Open(paths.Log, writeOnlyAppend | Libc.CloseOnExec), ownsHandle: true);
    }

    public void Signal(int signal)
    {
        if (RunningProcessId is { } id) _ = Libc.Signal(id, signal);
    }

    /// <summary>
    /// Requests a clean stop, and returns whether it finished in time. It counts as finished once only the archiver is
    /// left: the server would wait for that as long as the archive hangs, although the standbys have all WAL by then.
    /// </summary>
    public bool TryShutDown(TimeSpan timeout)
    {
        if (RunningProcessId is not { } postmasterId) return true;
        Signal(FastStopSignal);
        // A server that a signal has stopped must be continued before it can react.
        Signal(Libc.Continue);
        var waited = Stopwatch.StartNew();
        return WaitFor(HasShutDown, timeout);

        bool HasShutDown()
        {
            if (waited.Elapsed > ConsumerTimeout) TerminateConsumers(postmasterId);
            return !BelongsToServer(postmasterId) || (waited.Elapsed > StopGrace && HasOnlyArchiverLeft(postmasterId));
        }
    }

    /// <summary>
    /// Stops the server, by force if necessary. Also kills the sessions of a postmaster that was killed, which could
    /// still commit.
    /// </summary>
    /// <param name="cleanStopTimeout">How long a clean stop may take, which sends all WAL to the standbys.</param>
    public void Stop(TimeSpan cleanStopTimeout)
    {
        if (RunningProcessId is { } id)
        {
            if (cleanStopTimeout > TimeSpan.Zero && TryShutDown(cleanStopTimeout))
                WaitFor(() => !BelongsToServer(id), ArchiverTimeout);

            // These signals do nothing if the clean stop has ended the server.
            Signal(ImmediateStopSignal);
            Signal(Libc.Continue);
            WaitFor(() => !BelongsToServer(id), StopGrace);
        }

        KillAll();
        if (File.Exists(PidFile)) File.Delete(PidFile);
    }

    public bool HasProcesses() => ListProcesses().Any(each => !each.IsKilled);

    /// <summary>Returns the processes that were killed but are still waiting for a disk.</summary>
    public ServerProcess[] FindHungProcesses() => [.. ListProcesses().Where(each => each.IsKilled)];

    /// <summary>Whether a server runs that a keeper has started, even if all its files are gone.</summary>
    public bool IsRunByAgent() =>
        ProcessEntry.ListAll().Exists(each => BelongsToServer(each.Id, matchesWorkingDirectory: false));

    public void RotateLog()
    {
        if (new FileInfo(paths.Log) is not { Exists: true, Length: > MaxLogBytes }) return;
        File.Copy(paths.Log, paths.Log + ".1", overwrite: true);
        File.WriteAllText(paths.Log, "");
    }

    /// <summary>
    /// Kills all server processes. One that waits for a hung disk does not exit, but it never runs again and so
    /// acknowledges nothing. The failover need not wait for it.
    /// </summary>
    private void KillAll()
    {
        if (!HasProcesses()) return;
        var waited = Stopwatch.StartNew();
        while (ListProcesses().ToList() is [_, ..] remaining)
        {
            if (waited.Elapsed > KillTimeout && remaining.TrueForAll(each => each.IsKilled)) return;
            ProcessEntry.Signal(remaining.Select(each => each.Id), ProcessEntry.Kill);
            Thread.Sleep(10);
        }
    }

    private IEnumerable<ServerProcess> ListProcesses() =>
        ProcessEntry.ListAll().Where(each => BelongsToServer(each.Id)).Select(each => new ServerProcess(each.Id));

    /// <summary>
    /// Terminates the WAL senders that do not serve our standbys. A clean stop waits until every WAL consumer has
    /// confirmed all WAL, which a logical consumer may never do, and clients have no primary meanwhile.
    /// </summary>
    private static void TerminateConsumers(int postmasterId)
    {
        foreach (var sender in ServerProcess.GetChildren(postmasterId)[ServerProcess.Sender])
            // The process title of a WAL sender names the role that has logged in. Standbys use the replication role.
            if (!sender.Arguments[0].Contains($"{ServerProcess.Sender} {ReplicationLogin.Role} "))
                sender.Signal(TerminateSignal);
    }

    private bool HasOnlyArchiverLeft(int postmasterId)
    {
        try
        {
            var remaining = ServerProcess.GetChildren(postmasterId);
            return remaining.Contains(ServerProcess.Archiver)
                && !remaining.Contains(ServerProcess.Sender)
                && ControlFile.Read(paths).State is "shut down" or "shut down in recovery";
        }
        catch (IOException)
        {
            // A stop that failed for a missing file would get the node fenced.
            return false;
        }
    }

    private static string[] ReadTail(string file)
    {
        if (!File.Exists(file)) return [""];
        using var log = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        const int tailBytes = 4000;
        log.Position = Math.Max(0, log.Length - tailBytes);
        return new StreamReader(log).ReadToEnd().TrimEnd().Split('\n');
    }

    /// <summary>
    /// Polls the condition until it holds or the timeout expires. Polling is frequent at first, because a failover may
    /// be waiting.
    /// </summary>
    public static bool WaitFor(Func<bool> condition, TimeSpan timeout)
    {
        var watch = Stopwatch.StartNew();
        while (!condition())
        {
            if (watch.Elapsed >= timeout) return false;
            // Sleep for a twentieth of the time waited so far, but from 3 to 200 ms.
            Thread.Sleep((int)Math.Clamp(watch.ElapsedMilliseconds / 20, 3, 200));
        }

        return true;
    }

    /// <summary>
    /// Whether the process belongs to this server. Its working directory is normally the data directory; if that is new
    /// or was moved, the configuration file in its arguments identifies it.
    /// </summary>
    /// <remarks>If <paramref name="matchesWorkingDirectory"/> is false, only the configuration file counts.</remarks>
    private bool BelongsToServer(int process, bool matchesWorkingDirectory = true)
    {
        try
        {
            if (Libc.GetIdentity($"/proc/{process}/cwd") is not { } folder) return false;
            var program = Path.GetFileName(new FileInfo($"/proc/{process}/exe").LinkTarget);
            if (program is not ("postgres" or "postgres (deleted)")) return false;
            if (matchesWorkingDirectory && folder == Libc.GetIdentity(paths.Data)) return true;
            return File.ReadAllText($"/proc/{process}/cmdline").Contains($"config_file={paths.AgentFolder}/");
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
