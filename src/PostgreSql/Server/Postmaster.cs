using System.Diagnostics;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Ocf.Real;
using static Ocf.Real.ChildProcess;

namespace Ocf.PostgreSql;

/// <summary>The processes of the server on this machine.</summary>
internal sealed class Postmaster(ServerPaths paths)
{
    public const int Reload = 1;

    private const int FastStop = 2, ImmediateStop = 3;
    private const long MaxLog = 64 << 20;

    private static readonly TimeSpan KillTimeout = TimeSpan.FromSeconds(5);

    private string PidFile => paths.InData("postmaster.pid");

    private string[] Lines => ServerFiles.Peek(PidFile).Split('\n', StringSplitOptions.TrimEntries);

    /// <summary>Null if it does not run. After a boot another process may have the number in the PID file.</summary>
    public int? Id => ServerOptions.NumberOf(Lines[0]) is { } id && IsOfServer(id) ? id : null;

    public bool IsReady => Lines is [_, _, _, _, _, _, _, "ready", ..];

    public string Socket => Lines is [_, _, _, var port, not "" and var folder, ..]
        ? Path.Combine(paths.Data, folder, $".s.PGSQL.{port}")
        : throw new IOException("the server has no Unix socket: set unix_socket_directories");

    /// <summary>Why the server has ended, as far as the end of its log says.</summary>
    public string LastWords
    {
        get
        {
            using var log = new FileStream(paths.Log, FileMode.OpenOrCreate, FileAccess.Read, FileShare.ReadWrite);
            log.Position = Math.Max(0, log.Length - 2000);
            var lines = new StreamReader(log).ReadToEnd().TrimEnd().Split('\n');
            var fatal = Array.FindLast(lines, each => (each.Contains("FATAL:") || each.Contains("PANIC:"))
                && !each.Contains("the database system is"));
            return ServerPrograms.MessageOf(fatal ?? lines[^1]);
        }
    }

    /// <summary>Returns when the server has written its PID file, or has ended.</summary>
    /// <returns>The id of the child.</returns>
    public int Start(string[] arguments)
    {
        using var nothing = File.OpenHandle("/dev/null", share: FileShare.ReadWrite);
        using var log = OpenLog();
        var (launch, output) = (new ServerPrograms(paths).LaunchOf(["postgres", .. arguments]), NumberOf(log));
        var id = Spawn.Detached(launch, NumberOf(nothing), output, output);
        if (id < 0) throw new IOException($"{launch.Path} cannot be run: {Marshal.GetPInvokeErrorMessage(-id)}");
        WaitFor(() => ProcessEntry.Find(id) is null || Id == id, TimeSpan.MaxValue);
        return id;
    }

    /// <summary>With O_APPEND, which .NET does not use.</summary>
    public SafeFileHandle OpenLog()
    {
        const int append = 0x401;
        File.AppendAllText(paths.Log, "");
        return new SafeFileHandle(Libc.Open(paths.Log, append | Libc.CloseOnExec), ownsHandle: true);
    }

    public void Signal(int signal)
    {
        if (Id is { } id) _ = Libc.Signal(id, signal);
    }

    /// <summary>Also ends the sessions of a postmaster that was killed, which may still commit.</summary>
    /// <param name="cleanly">How long a clean stop may take, which sends all WAL to the standbys.</param>
    public void Stop(TimeSpan cleanly)
    {
        if (Id is { } id)
        {
            Signal(FastStop);
            Signal(Libc.Continue);
            if (!WaitFor(() => !IsOfServer(id), cleanly)) Signal(ImmediateStop);
            WaitFor(() => !IsOfServer(id), KillTimeout);
        }

        KillAll();
        if (File.Exists(PidFile)) File.Delete(PidFile);
    }

    public bool HasProcesses() => ProcessEntry.All().Exists(each => IsOfServer(each.Id));

    /// <summary>Whether a server runs that a keeper has started, even if all its files are gone.</summary>
    public bool IsRunByAgent() => ProcessEntry.All().Exists(each => IsOfServer(each.Id, byFolder: false));

    public void RotateLog()
    {
        if (new FileInfo(paths.Log) is not { Exists: true, Length: > MaxLog }) return;
        File.Copy(paths.Log, paths.Log + ".1", overwrite: true);
        File.WriteAllText(paths.Log, "");
    }

    private void KillAll()
    {
        // A process that waits for its disk dies late. The timeout of the action is the limit.
        while (ProcessEntry.All().FindAll(each => IsOfServer(each.Id)) is [_, ..] left)
        {
            ProcessEntry.Signal(left.Select(each => each.Id), ProcessEntry.Kill);
            Thread.Sleep(10);
        }
    }

    /// <summary>Asks often at first, because a failover waits.</summary>
    public static bool WaitFor(Func<bool> condition, TimeSpan timeout)
    {
        for (var watch = Stopwatch.StartNew(); !condition();)
        {
            if (watch.Elapsed >= timeout) return false;
            Thread.Sleep((int)Math.Clamp(watch.ElapsedMilliseconds / 20, 3, 200));
        }

        return true;
    }

    /// <summary>Each process of a server works in its data directory, unless that is new or was moved.</summary>
    private bool IsOfServer(int process, bool byFolder = true)
    {
        try
        {
            return Libc.IdentityOf($"/proc/{process}/cwd") is { } folder
                && Path.GetFileName(new FileInfo($"/proc/{process}/exe").LinkTarget)
                    is "postgres" or "postgres (deleted)"
                && ((byFolder && folder == Libc.IdentityOf(paths.Data))
                    || File.ReadAllText($"/proc/{process}/cmdline").Contains($"config_file={paths.Home}/"));
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
