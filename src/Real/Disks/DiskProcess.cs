using System.Collections;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Accesses a shared disk through a child process (<see cref="DiskServer"/>). A thread that waits for a disk, as under
/// multipath's <c>queue_if_no_path</c>, cannot be killed, and would keep the whole node process from exiting. So the
/// node waits on a socket instead, and can abandon the child.
/// </summary>
/// <param name="program">The path of the <c>ocf</c> executable.</param>
/// <param name="path">The path of the shared disk.</param>
/// <param name="lockFile">
/// The file with which the child locks the disk against other incarnations of this node; empty for no lock.
/// </param>
internal sealed class DiskProcess(string program, string path, string lockFile) : ISharedDisk
{
    // AF_UNIX and SOCK_STREAM.
    private const int UnixFamily = 1;
    private const int StreamType = 1;

    private const string WorkingDirectoryPrefix = "/proc/self/cwd/";

    private readonly Lock _lock = new();
    private Socket? _childSocket;
    private bool _isDisposed;

    /// <summary>
    /// The path of the <c>ocf</c> executable; null if there is none. The native program uses <c>/proc/self/exe</c>,
    /// which works even after a package upgrade has replaced its file.
    /// </summary>
    public static string? Program
    {
        get
        {
            var ocf = AgentCommands.Program;
            var isRunningNatively = ocf == Environment.ProcessPath && !RuntimeFeature.IsDynamicCodeSupported;
            if (isRunningNatively) return "/proc/self/exe";
            return File.Exists(ocf) ? ocf : null;
        }
    }

    public long Open() => SendRequest(DiskRequest.Open, offset: 0, dataToWrite: [], readBuffer: []);

    public int Read(Span<byte> blocks, long offset) =>
        (int)SendRequest(DiskRequest.Read, offset, dataToWrite: [], blocks);

    public void Write(ReadOnlySpan<byte> blocks, long offset) =>
        SendRequest(DiskRequest.Write, offset, blocks, readBuffer: []);

    /// <summary>Aborts a pending request. The child exits once the disk has answered it.</summary>
    public void Dispose()
    {
        lock (_lock) _isDisposed = true;
        Disconnect();
    }

    /// <summary>
    /// Sends a request to the child, and returns the number in its answer. For a read, that is the count of bytes read.
    /// </summary>
    private long SendRequest(DiskRequest request, long offset, ReadOnlySpan<byte> dataToWrite, Span<byte> readBuffer)
    {
        // Only Open may start a child: a new child in the middle of an exchange might find another device.
        var child = Connect(mayStart: request == DiskRequest.Open);
        string errorText;
        try
        {
            using var stream = new NetworkStream(child, ownsSocket: false);
            using var reader = new BinaryReader(stream);

            // The request is its kind (1 byte), the offset (8), the length (4), and the data of a write.
            Span<byte> header = stackalloc byte[1 + sizeof(long) + sizeof(int)];
            header[0] = (byte)request;
            BitConverter.TryWriteBytes(header[1..], offset);
            BitConverter.TryWriteBytes(header[^sizeof(int)..], dataToWrite.Length + readBuffer.Length);
            stream.Write(header);
            if (!dataToWrite.IsEmpty) stream.Write(dataToWrite);

            // The answer is an error text. If that is empty, a number and the data of a read follow.
            errorText = reader.ReadString();
            if (errorText == "")
            {
                var number = reader.ReadInt64();
                if (request == DiskRequest.Read) stream.ReadExactly(readBuffer[..(int)number]);
                return number;
            }
        }
        catch (Exception exception) when (exception is IOException or ObjectDisposedException)
        {
            Disconnect();
            errorText = $"the process that serves {path} has ended";
        }

        throw new IOException(errorText);
    }

    /// <summary>Returns the socket to the child. If there is no child and that is allowed, starts one.</summary>
    private Socket Connect(bool mayStart)
    {
        lock (_lock)
        {
            if (_childSocket is not null) return _childSocket;
            if (_isDisposed || !mayStart) throw new IOException($"{path} is closed");
        }

        // The child is started outside the lock, so Dispose may be called in the meantime.
        var newSocket = StartChild();
        lock (_lock)
        {
            if (!_isDisposed)
            {
                _childSocket = newSocket;
                return newSocket;
            }
        }

        newSocket.Dispose();
        throw new IOException($"{path} is closed");
    }

    private void Disconnect()
    {
        Socket? child;
        lock (_lock)
        {
            child = _childSocket;
            _childSocket = null;
        }
        child?.Dispose();
    }

    private Socket StartChild()
    {
        using var devNull = File.OpenHandle("/dev/null", access: FileAccess.Write, share: FileShare.ReadWrite);
        Span<int> socketPair = stackalloc int[2];
        if (Libc.SocketPair(UnixFamily, StreamType | Libc.CloseOnExec, protocol: 0, socketPair) != 0)
            throw new IOException($"cannot start the process for {path}: {Marshal.GetLastPInvokeErrorMessage()}");
        string[] runtimeVariables =
        [
            .. from DictionaryEntry each in Environment.GetEnvironmentVariables()
               where $"{each.Key}".StartsWith("DOTNET_", StringComparison.Ordinal)
               select $"{each.Key}={each.Value}",
        ];
        // The child has another working directory, so resolve a path under /proc/self/cwd here.
        var fullPath = Path.GetFullPath(path.StartsWith(WorkingDirectoryPrefix, StringComparison.Ordinal)
            ? path[WorkingDirectoryPrefix.Length..]
            : path);
        string[] arguments =
            [DiskServer.Argument, fullPath, lockFile, Scheduling.IsRealtimeDisabled ? "" : "lock-memory"];
        var launch = new Launch(program, arguments, runtimeVariables) { Name = "ocf-disk" };
        var devNullDescriptor = (int)devNull.DangerousGetHandle();

        // Drop this thread's realtime priority, if it has one, so that the child does not inherit it.
        Scheduling.RestoreStartPriority();
        // The result is the process id, or else a negated error number.
        var processId = Spawn.StartDetached(launch, socketPair[1], devNullDescriptor, devNullDescriptor);
        _ = Libc.Close(socketPair[1]);
        if (processId > 0)
        {
            new Thread(() => Reap(processId)) { Name = "disk child", IsBackground = true }.Start();
            return new Socket(new SafeSocketHandle(socketPair[0], ownsHandle: true));
        }

        _ = Libc.Close(socketPair[0]);
        throw new IOException($"cannot start the process for {path}: {Marshal.GetPInvokeErrorMessage(-processId)}");
    }

    /// <summary>Waits for the child to exit, so that it does not remain as a zombie.</summary>
    private static void Reap(int processId)
    {
        int result;
        do result = Libc.Wait(processId, out _, options: 0);
        while (result < 0 && Marshal.GetLastPInvokeError() == Libc.Interrupted);
    }
}
