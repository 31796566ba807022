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
/// <param name="lockFile">See <see cref="DiskServer.Run"/>.</param>
internal sealed class DiskProcess(string program, string path, string lockFile) : ISharedDisk
{
    // AF_UNIX and SOCK_STREAM.
    private const int Unix = 1;
    private const int Stream = 1;

    private const string Here = "/proc/self/cwd/";

    private readonly Lock _lock = new();
    private Socket? _child;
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

    public long Open() => Ask(DiskRequest.Open, at: 0, written: [], read: []);

    public int Read(Span<byte> blocks, long at) => (int)Ask(DiskRequest.Read, at, written: [], blocks);

    public void Write(ReadOnlySpan<byte> blocks, long at) => Ask(DiskRequest.Write, at, blocks, read: []);

    /// <summary>Aborts a pending request. The child exits once the disk has answered it.</summary>
    public void Dispose()
    {
        lock (_lock) _isDisposed = true;
        Disconnect();
    }

    /// <summary>
    /// Sends a request to the child, and returns the number in its answer. <see cref="DiskServer"/> has the format.
    /// </summary>
    private long Ask(DiskRequest request, long at, ReadOnlySpan<byte> written, Span<byte> read)
    {
        // Only Open may start a child: a new child in the middle of an exchange might find another device.
        var child = Connect(mayStart: request == DiskRequest.Open);
        string fault;
        try
        {
            using var stream = new NetworkStream(child, ownsSocket: false);
            using var reader = new BinaryReader(stream);
            Span<byte> head = stackalloc byte[1 + sizeof(long) + sizeof(int)];
            head[0] = (byte)request;
            BitConverter.TryWriteBytes(head[1..], at);
            BitConverter.TryWriteBytes(head[^sizeof(int)..], written.Length + read.Length);
            stream.Write(head);
            if (!written.IsEmpty) stream.Write(written);
            fault = reader.ReadString();
            if (fault == "")
            {
                var number = reader.ReadInt64();
                if (request == DiskRequest.Read) stream.ReadExactly(read[..(int)number]);
                return number;
            }
        }
        catch (Exception lost) when (lost is IOException or ObjectDisposedException)
        {
            Disconnect();
            fault = $"the process that serves {path} has ended";
        }

        throw new IOException(fault);
    }

    /// <summary>Returns the socket to the child. If there is no child and that is allowed, starts one.</summary>
    private Socket Connect(bool mayStart)
    {
        lock (_lock)
            if (_child is not null || _isDisposed || !mayStart)
                return _child ?? throw new IOException($"{path} is closed");
        var started = Start();
        lock (_lock)
        {
            if (!_isDisposed)
            {
                _child = started;
                return started;
            }
        }

        started.Dispose();
        throw new IOException($"{path} is closed");
    }

    private void Disconnect()
    {
        Socket? child;
        lock (_lock)
        {
            child = _child;
            _child = null;
        }
        child?.Dispose();
    }

    private Socket Start()
    {
        using var nothing = File.OpenHandle("/dev/null", access: FileAccess.Write, share: FileShare.ReadWrite);
        Span<int> ends = stackalloc int[2];
        if (Libc.SocketPair(Unix, Stream | Libc.CloseOnExec, protocol: 0, ends) != 0)
            throw new IOException($"cannot start the process for {path}: {Marshal.GetLastPInvokeErrorMessage()}");
        string[] runtime =
        [
            .. from DictionaryEntry each in Environment.GetEnvironmentVariables()
               where $"{each.Key}".StartsWith("DOTNET_", StringComparison.Ordinal)
               select $"{each.Key}={each.Value}",
        ];
        // The child has another working directory, so resolve a path under /proc/self/cwd here.
        var full = Path.GetFullPath(path.StartsWith(Here, StringComparison.Ordinal) ? path[Here.Length..] : path);
        string[] arguments = [DiskServer.Argument, full, lockFile, Scheduling.Disabled ? "" : "lock-memory"];
        var launch = new Launch(program, arguments, runtime) { Name = "ocf-disk" };
        var discarded = (int)nothing.DangerousGetHandle();
        Scheduling.Reset();
        // The result is the process id, or else a negated error number.
        var process = Spawn.Detached(launch, ends[1], discarded, discarded);
        _ = Libc.Close(ends[1]);
        if (process > 0)
        {
            new Thread(() => Collect(process)) { Name = "disk child", IsBackground = true }.Start();
            return new Socket(new SafeSocketHandle(ends[0], ownsHandle: true));
        }

        _ = Libc.Close(ends[0]);
        throw new IOException($"cannot start the process for {path}: {Marshal.GetPInvokeErrorMessage(-process)}");
    }

    /// <summary>Waits for the child to exit, so that it does not remain as a zombie.</summary>
    private static void Collect(int process)
    {
        int result;
        do result = Libc.Wait(process, out _, options: 0);
        while (result < 0 && Marshal.GetLastPInvokeError() == Libc.Interrupted);
    }
}
