using System.Net.Sockets;
using Microsoft.Win32.SafeHandles;
using Ocf.Client;
using Ocf.Real;
using static Ocf.Real.ChildProcess;

namespace Ocf.PostgreSql;

/// <summary>
/// Starts, queries and kills the <see cref="Keeper"/> process on behalf of an agent action.
/// </summary>
/// <remarks>
/// The keeper leads a session of its own, and writes its process id to a lock file. The keeper and its child programs
/// all hold the lock on that file, so the lock shows whether any of them still runs. A stop therefore finds a
/// <c>pg_rewind</c> whose keeper has died. After a reboot the lock is free, so a stale process id kills nothing.
/// </remarks>
internal sealed class KeeperProcess(ServerPaths paths)
{
    public const string Argument = ServerProcess.KeeperArgument;

    /// <summary>Relative to <see cref="ServerPaths.AgentFolder"/>, whose path may be too long for a socket.</summary>
    public const string SocketName = "keeper.sock";

    /// <summary>The reply of a keeper whose loop no longer observes its primary.</summary>
    public const int HungReply = byte.MaxValue;

    public string LockFile => paths.InAgentFolder("keeper.pid");

    /// <summary>The file that records why the last keeper exited by itself.</summary>
    public string FailureFile => paths.InAgentFolder("failure");

    /// <summary>Whether the keeper or any program that it has started is still running.</summary>
    public bool HasProcesses
    {
        get
        {
            // Without the lock file, search the process list for a keeper of this data directory.
            if (!IsLockUsable) return ServerProcess.FindKeepers(paths.Owner).ContainsValue(paths.Data);
            using var lockHandle = TryLock();
            return lockHandle is null;
        }
    }

    /// <summary>
    /// Whether the lock file can be opened. Root may have taken ownership of it, and a stop that failed for that reason
    /// would get the node fenced.
    /// </summary>
    private bool IsLockUsable
    {
        get
        {
            var file = Libc.Open(LockFile, Libc.ReadAndWrite | Libc.CloseOnExec);
            return file >= 0 && Libc.Close(file) == 0;
        }
    }

    /// <summary>
    /// Spawns the keeper. Call this as the agent's original user, so that the keeper can connect to the node.
    /// </summary>
    /// <param name="lockHandle">The lock from <see cref="AcquireLock"/>, which the keeper inherits.</param>
    public void Start(string resource, SafeFileHandle log, SafeFileHandle lockHandle)
    {
        using var devNull = File.OpenHandle("/dev/null", share: FileShare.ReadWrite);
        // The variables switch off .NET's diagnostics, and limit the youngest heap generation to 4 MiB (hexadecimal).
        var launch = Launch.ForCommand(
            [AgentCommands.Program, Argument, resource, paths.Data], ("DOTNET_EnableDiagnostics", "0"),
            ("DOTNET_GCgen0size", "400000"));
        // The descriptors are standard input, output and error, followed by the lock.
        var spawnResult = Spawn.StartDetached(
            launch, GetDescriptorNumber(devNull), GetDescriptorNumber(log), GetDescriptorNumber(log),
            GetDescriptorNumber(lockHandle));
        if (spawnResult < 0) throw new IOException($"{launch.Path} cannot be run");
    }

    /// <summary>
    /// Acquires the lock on behalf of the next keeper, so that a stop waits for that keeper even before it has run.
    /// </summary>
    public SafeFileHandle AcquireLock()
    {
        if (!IsLockUsable) File.Delete(LockFile);
        File.AppendAllText(LockFile, ""); // Creates the file if it is missing.
        var lockHandle = TryLock() ?? throw new IOException($"another agent uses {paths.Data}");
        // Remove the previous keeper's process id and failure.
        RandomAccess.SetLength(lockHandle, 0);
        File.Delete(FailureFile);
        return lockHandle;
    }

    /// <summary>Sends an action to the keeper, and waits for its reply.</summary>
    /// <returns>The exit code for that action; null if no keeper answers.</returns>
    public int? SendAction(string action, CopyContext context)
    {
        try
        {
            Environment.CurrentDirectory = paths.AgentFolder;
            using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            socket.Connect(new UnixDomainSocketEndPoint(SocketName));
            using var stream = new NetworkStream(socket);
            new BinaryWriter(stream).Write(string.Join('\0', [action, .. context.Variables]));
            // The reply is one byte. ReadByte returns -1 if the keeper closes the connection without one.
            return stream.ReadByte() switch
            {
                HungReply =>
                    throw new AgentException(
                        AgentError.Failed, $"the agent hangs: check the disk of {paths.AgentFolder}"),
                var code => code < 0 ? null : code,
            };
        }
        catch (Exception fault) when (fault is SocketException or IOException)
        {
            return null;
        }
    }

    /// <summary>
    /// Kills the keeper and all processes of its session. The keeper has no state to save, since it must survive a
    /// power loss anyway.
    /// </summary>
    public void Kill()
    {
        while (HasProcesses)
        {
            // The id of the keeper's session is its own process id.
            var session = ServerOptions.ParseNumber(ServerFiles.ReadIfAccessible(LockFile).Trim()) ?? FindKeeperId();
            var members = ProcessEntry.ListAll().Where(each => each.Session == session).Select(each => each.Id);
            ProcessEntry.Signal(members, ProcessEntry.Kill);
            Thread.Sleep(5);
        }
    }

    /// <summary>Searches the running processes for the keeper of this data directory; null if there is none.</summary>
    private int? FindKeeperId() =>
        ServerProcess.FindKeepers(paths.Owner).Where(each => each.Value == paths.Data).Max(each => (int?)each.Key);

    /// <summary>Locks the pid file and returns its handle; null if another process holds the lock.</summary>
    private SafeFileHandle? TryLock()
    {
        var file = Libc.Open(LockFile, Libc.ReadAndWrite | Libc.CloseOnExec);
        if (file < 0) throw new IOException($"{LockFile} cannot be opened");
        if (Libc.TryLockByte(file, offset: 0)) return new SafeFileHandle(file, ownsHandle: true);
        _ = Libc.Close(file);
        return null;
    }
}
