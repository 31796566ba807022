using System.IO.Pipes;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Ocf.Real;

namespace Ocf.Mpi;

/// <summary>
/// The process of one MPI rank, with its standard streams and PMI socket. They stay open until the proxy exits.
/// </summary>
internal sealed class RankProcess
{
    /// <summary>The capacity of a pipe, so that no read splits a line that the rank wrote at once.</summary>
    private const int ChunkSize = 64 << 10;

    /// <summary>Limits the final reads of a pipe. The largest pipe of an unprivileged process holds 1 MiB.</summary>
    private const int MaxChunksInPipe = 16;

    private const string SearchPath = "PATH=/usr/local/bin:/usr/bin:/bin";

    /// <summary>
    /// The shell script that starts a rank. Its arguments are the working directory and then the command. It checks
    /// both, to give a clear error, and executes the command. It sets no variable, because <c>--env</c> may pass one of
    /// the same name.
    /// </summary>
    private const string Script = """
        ocf_fail() { printf '%s: %s\n' "$0" "$2" >&2; exit "$1"; }
        cd -- "$1" 2> /dev/null || ocf_fail 126 "$USER cannot enter $1; use --wdir"
        shift; unset OLDPWD
        case $1 in
            */*) [ -e "$1" ] || ocf_fail 127 "$1: not found, or not accessible to $USER"
                [ -f "$1" ] && [ -x "$1" ] || ocf_fail 126 "$USER cannot execute $1" ;;
            *) command -v -- "$1" > /dev/null || ocf_fail 127 "$1: not found in $PATH" ;;
        esac
        exec "$@"
        """;

    private readonly TaskCompletionSource<int> _exit = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _killed = new();

    // Our ends of the rank's standard input, output and error, indexed by descriptor.
    private readonly PipeStream[] _pipes;
    private readonly int _processId;

    /// <exception cref="IOException">The machine lacks processes, memory or descriptors.</exception>
    public RankProcess(MpiJob job, int rank, RankUser user)
    {
        const int unix = 1, stream = 1; // AF_UNIX, SOCK_STREAM
        Rank = rank;
        // These become the child's descriptors 0 to 3: the standard streams and the PMI socket.
        var childDescriptors = new int[4];
        var sockets = new int[2];
        _pipes =
        [
            OpenPipe(PipeDirection.Out, user, out childDescriptors[0]),
            OpenPipe(PipeDirection.In, user, out childDescriptors[1]),
            OpenPipe(PipeDirection.In, user, out childDescriptors[2]),
        ];
        ThrowIfFailed(Libc.SocketPair(unix, stream | Libc.CloseOnExec, protocol: 0, sockets));
        Pmi = new Socket(new SafeSocketHandle(sockets[0], ownsHandle: true));
        childDescriptors[3] = sockets[1];
        _processId = Spawn.StartDetached(BuildLaunch(job, rank, user), childDescriptors);
        foreach (var descriptor in childDescriptors) Libc.Close(descriptor);
        // A failure is a negated errno.
        if (_processId < 0) throw new IOException(Marshal.GetPInvokeErrorMessage(-_processId));
        if (rank != 0) _pipes[0].Dispose(); // Only rank 0 gets standard input.
    }

    public int Rank { get; }

    /// <summary>
    /// The rank's PMI socket. It is shut down when the rank exits, even if a child has inherited the other end.
    /// </summary>
    public Socket Pmi { get; }

    /// <summary>The status of <c>waitpid</c>.</summary>
    public Task<int> Exit => _exit.Task;

    /// <summary>Collects the ranks, and the orphans that process 1 inherits, until no child is left.</summary>
    public static void Reap(IEnumerable<RankProcess> ranks)
    {
        var running = ranks.ToDictionary(rank => rank._processId);
        while (true)
        {
            var id = Libc.Wait(process: -1, out var status, options: 0);
            if (id < 0 && Marshal.GetLastPInvokeError() != Libc.Interrupted) return;
            if (!running.Remove(id, out var rank)) continue;
            rank._exit.SetResult(status);
            rank.Pmi.Shutdown(SocketShutdown.Both);
        }
    }

    /// <summary>Kills the rank's process group, and stops waiting for its output.</summary>
    public void Kill()
    {
        Libc.Signal(-_processId, Libc.Kill);
        _killed.Cancel();
    }

    /// <summary>Writes to the rank's standard input, or closes it if <paramref name="input"/> is empty.</summary>
    /// <returns>False if the rank has closed its end.</returns>
    public async Task<bool> TryWriteAsync(ReadOnlyMemory<byte> input, CancellationToken cancellation)
    {
        try
        {
            if (input.IsEmpty) await _pipes[0].DisposeAsync();
            else await _pipes[0].WriteAsync(input, cancellation);
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <summary>Yields what the rank writes to a descriptor. Each chunk is valid only until the next is read.</summary>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAsync(int descriptor)
    {
        var pipe = _pipes[descriptor];
        var buffer = new byte[ChunkSize];
        while (true)
        {
            var count = await ReadUntilKilledAsync(pipe, buffer);
            if (count <= 0) break;
            yield return buffer.AsMemory(..count);
        }

        // The pipe has ended, or the rank was killed. A background child of the rank may still keep the pipe open, so
        // read only what is in the pipe now, without blocking.
        var handle = (int)pipe.SafePipeHandle.DangerousGetHandle();
        ThrowIfFailed(Libc.SetFlags(handle, Libc.SetStatusFlags, Libc.NonBlocking));
        for (var i = 0; i < MaxChunksInPipe; i++)
        {
            var count = (int)Libc.Read(handle, buffer, ChunkSize);
            if (count <= 0) break;
            yield return buffer.AsMemory(..count);
        }
    }

    private async Task<int> ReadUntilKilledAsync(PipeStream pipe, byte[] buffer)
    {
        try
        {
            return await pipe.ReadAsync(buffer, _killed.Token);
        }
        catch (OperationCanceledException)
        {
            return 0;
        }
    }

    private static Launch BuildLaunch(MpiJob job, int rank, RankUser user)
    {
        var node = job.NodeOf(rank);
        var localRanks = job.RanksOn(node);
        string[] variables =
        [
            SearchPath, $"HOME={user.Home}", $"USER={user.Name}", $"LOGNAME={user.Name}", .. job.Command.Environment,
            "PMI_FD=3", $"PMI_RANK={rank}", $"PMI_SIZE={job.Size}",
            $"MPI_LOCALNRANKS={localRanks.Length}", $"MPI_LOCALRANKID={localRanks.IndexOf(rank)}",
        ];
        // Pass the variables as the values of V0, V1 and so on, and let env unpack them last. This way LD_PRELOAD does
        // not affect the programs that still run as root, and ps shows no values.
        var envSplitString = "-i" + string.Concat(variables.Select((_, i) => $" ${{V{i}}}"));
        string[] arguments =
        [
            .. user.CommandPrefix, "env", "-S", envSplitString,
            "/bin/sh", "-c", Script, $"rank {rank} on {node}", job.Command.Directory, .. job.Command.Arguments,
        ];
        string[] packedVariables = [SearchPath, .. variables.Select((variable, i) => $"V{i}={variable}")];
        return new Launch("/usr/bin/env", arguments, packedVariables);
    }

    /// <summary>Creates a pipe, and returns our end. <paramref name="direction"/> is as seen from our end.</summary>
    private static AnonymousPipeClientStream OpenPipe(PipeDirection direction, RankUser user, out int childEnd)
    {
        Span<int> ends = stackalloc int[2];
        ThrowIfFailed(Libc.Pipe(ends, Libc.CloseOnExec));
        Libc.SetOwner(ends[0], user.Id, user.Group); // Only the owner can open /dev/stdout.
        var readEnd = ends[0];
        var writeEnd = ends[1];
        var parentEnd = direction == PipeDirection.In ? readEnd : writeEnd;
        childEnd = direction == PipeDirection.In ? writeEnd : readEnd;
        return new AnonymousPipeClientStream(direction, new SafePipeHandle(parentEnd, ownsHandle: true));
    }

    private static void ThrowIfFailed(int result)
    {
        if (result < 0) throw new IOException(Marshal.GetLastPInvokeErrorMessage());
    }
}
