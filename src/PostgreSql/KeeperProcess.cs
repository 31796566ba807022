using System.Net.Sockets;
using Microsoft.Win32.SafeHandles;
using Ocf.Client;
using Ocf.Real;
using static Ocf.Real.ChildProcess;

namespace Ocf.PostgreSql;

/// <summary>
/// The <see cref="Keeper"/> as an action sees it. It leads a session, and it and its programs hold a lock on a file
/// with its id. So a stop finds a <c>pg_rewind</c> whose keeper has died, and kills no stranger after a boot.
/// </summary>
internal sealed class KeeperProcess(ServerPaths paths)
{
    public const string Argument = ServerProcess.KeeperArgument;

    /// <summary>Relative to <see cref="ServerPaths.Home"/>, whose path may be too long for a socket.</summary>
    public const string SocketName = "keeper.sock";

    /// <summary>The answer of a keeper that no longer gets to observe its primary.</summary>
    public const int Hangs = byte.MaxValue;

    public string LockFile => paths.InHome("keeper.pid");

    /// <summary>Has the reason for which the last keeper has ended by itself.</summary>
    public string FailureFile => paths.InHome("failure");

    public bool HasProcesses
    {
        get
        {
            if (!IsLockUsable) return ServerProcess.KeepersOf(paths.Owner).ContainsValue(paths.Data);
            using var held = TryLock();
            return held is null;
        }
    }

    /// <summary>Root may have taken the file over. A stop that failed for that would get the node fenced.</summary>
    private bool IsLockUsable =>
        Libc.Open(LockFile, Libc.ReadAndWrite | Libc.CloseOnExec) is >= 0 and var file && Libc.Close(file) == 0;

    /// <summary>To be called as the caller, so that the keeper can reach the node.</summary>
    public void Begin(string resource, SafeFileHandle log, SafeFileHandle held)
    {
        using var nothing = File.OpenHandle("/dev/null", share: FileShare.ReadWrite);
        var launch = Launch.Of(
            [AgentCommands.Program, Argument, resource, paths.Data], ("DOTNET_EnableDiagnostics", "0"),
            ("DOTNET_GCgen0size", "400000"));
        if (Spawn.Detached(launch, NumberOf(nothing), NumberOf(log), NumberOf(log), NumberOf(held)) < 0)
            throw new IOException($"{launch.Path} cannot be run");
    }

    /// <summary>Takes the lock for the next keeper, which a stop then waits for even before it has run.</summary>
    public SafeFileHandle Reserve()
    {
        if (!IsLockUsable) File.Delete(LockFile);
        File.AppendAllText(LockFile, "");
        var held = TryLock() ?? throw new IOException($"another agent uses {paths.Data}");
        RandomAccess.SetLength(held, 0);
        File.Delete(FailureFile);
        return held;
    }

    /// <returns>The exit code for that action; null if no keeper answers.</returns>
    public int? Ask(string action, CopyContext context)
    {
        try
        {
            Environment.CurrentDirectory = paths.Home;
            using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            socket.Connect(new UnixDomainSocketEndPoint(SocketName));
            using var stream = new NetworkStream(socket);
            new BinaryWriter(stream).Write(string.Join('\0', [action, .. context.Variables]));
            return stream.ReadByte() switch
            {
                Hangs =>
                    throw new AgentException(AgentError.Failed, $"the agent hangs: check the disk of {paths.Home}"),
                var code => code < 0 ? null : code,
            };
        }
        catch (Exception fault) when (fault is SocketException or IOException)
        {
            return null;
        }
    }

    /// <summary>The keeper has no state to save, since it must survive a power loss anyway.</summary>
    public void Kill()
    {
        for (; HasProcesses; Thread.Sleep(5))
        {
            var session = ServerOptions.NumberOf(ServerFiles.Peek(LockFile).Trim())
                ?? ServerProcess.KeepersOf(paths.Owner).Where(each => each.Value == paths.Data)
                    .Max(each => (int?)each.Key);
            ProcessEntry.Signal(
                ProcessEntry.All().Where(each => each.Session == session).Select(each => each.Id), ProcessEntry.Kill);
        }
    }

    private SafeFileHandle? TryLock()
    {
        var file = Libc.Open(LockFile, Libc.ReadAndWrite | Libc.CloseOnExec);
        if (file < 0) throw new IOException($"{LockFile} cannot be opened");
        if (Libc.TryLockByte(file, 0)) return new SafeFileHandle(file, ownsHandle: true);
        _ = Libc.Close(file);
        return null;
    }
}
