using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Listens on a Unix socket, and recreates it if its file is removed, for example by a cleaner of temporary files.
/// Otherwise the process would be unreachable until restarted. Open connections are unaffected.
/// </summary>
internal sealed partial class UnixListener : IDisposable
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly PeriodicTimer _checkTimer = new(CheckInterval);
    private readonly string _path;
    private readonly bool _createsFolder;
    private volatile Socket _socket;
    private FileId? _boundFileId;
    private UnixFileMode? _mode;
    private bool _isDisposed;

    /// <summary>
    /// Starts listening, and replaces any file at the path. The caller must hold a lock which guarantees that such a
    /// file belongs to a dead process.
    /// </summary>
    /// <param name="mode">Null leaves it to the umask.</param>
    /// <param name="createsFolder">Whether to create a missing folder. Pass false if the folder's mode matters.</param>
    public UnixListener(string path, UnixFileMode? mode = null, bool createsFolder = false)
    {
        _path = path;
        _mode = mode;
        _createsFolder = createsFolder;
        _socket = Bind();
        _ = MonitorFileAsync();
    }

    /// <summary>Receives a message when the socket has been recreated, or cannot be.</summary>
    public Action<string>? Warn { get; init; }

    /// <summary>Whether an exception is one with which creating the socket can be expected to fail.</summary>
    public static bool IsBindError(Exception fault) =>
        fault is SocketException or IOException or UnauthorizedAccessException or ArgumentException;

    public void SetMode(UnixFileMode mode)
    {
        lock (_lock)
        {
            _mode = mode;
            if (GetFileId(_path) == _boundFileId) ApplyMode();
        }
    }

    public async Task<Socket> AcceptAsync(CancellationToken stop)
    {
        while (true)
        {
            var socket = _socket;
            try
            {
                return await socket.AcceptAsync(stop).ConfigureAwait(false);
            }
            catch (Exception exception)
                when (exception is SocketException or ObjectDisposedException && socket != _socket)
            {
                // The socket has been replaced, so accept on the new one.
            }
        }
    }

    public void Dispose()
    {
        _checkTimer.Dispose();
        lock (_lock)
        {
            if (!_isDisposed && _boundFileId is not null && GetFileId(_path) == _boundFileId) Unlink(_path);
            _isDisposed = true;
            _socket.Dispose();
        }
    }

    /// <summary>
    /// Returns a file's device and inode, or null if the file cannot be examined. A bound socket keeps its inode
    /// allocated, so no other file can reuse the number.
    /// </summary>
    private static FileId? GetFileId(string path)
    {
        const int currentDirectory = -100; // AT_FDCWD
        const uint inodeField = 0x100; // STATX_INO
        // struct statx, read as 64-bit words. Word 17 holds stx_dev_major and stx_dev_minor, and word 4 is stx_ino.
        Span<ulong> status = stackalloc ulong[32];
        if (Statx(currentDirectory, path, flags: 0, inodeField, status) < 0) return null;
        return new FileId(Device: status[17], Inode: status[4]);
    }

    private Socket Bind()
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            if (_createsFolder) Directory.CreateDirectory(Path.GetDirectoryName(_path) ?? "/");
            File.Delete(_path);
            UnixListenerAddress.Bind(socket, _path);
            ApplyMode();
            socket.Listen();
            _boundFileId = GetFileId(_path);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private void ApplyMode()
    {
        if (_mode is { } mode && !OperatingSystem.IsWindows()) File.SetUnixFileMode(_path, mode);
    }

    /// <summary>Periodically recreates a removed socket. An error that repeats is reported only once.</summary>
    private async Task MonitorFileAsync()
    {
        string? previousError = null;
        while (await _checkTimer.WaitForNextTickAsync().ConfigureAwait(false))
        {
            string? error = null;
            try
            {
                if (RecreateIfRemoved()) Warn?.Invoke($"the socket {_path} was removed, and is made again");
            }
            catch (Exception fault) when (IsBindError(fault))
            {
                error = fault.Message;
                if (error != previousError)
                    Warn?.Invoke($"the socket {_path} was removed, and cannot be made again: {error}");
            }

            previousError = error;
        }
    }

    /// <summary>Binds a new socket if the file is missing or was replaced. Returns whether it did so.</summary>
    private bool RecreateIfRemoved()
    {
        lock (_lock)
        {
            if (_isDisposed || (GetFileId(_path) is { } found && found == _boundFileId)) return false;
            // Without this check, two processes with the same path would keep taking it from each other.
            if (HasListener()) throw new IOException("another process listens there");
            var previous = _socket;
            _socket = Bind();
            previous.Dispose();
            return true;
        }
    }

    private bool HasListener()
    {
        using var client = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        client.Blocking = false;
        try
        {
            client.Connect(new UnixDomainSocketEndPoint(_path));
            return true;
        }
        catch (SocketException fault)
        {
            // WouldBlock means that there is a listener, but its backlog is full.
            return fault.SocketErrorCode == SocketError.WouldBlock;
        }
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Statx(int folder, string path, int flags, uint wanted, Span<ulong> status);

    [LibraryImport("libc", EntryPoint = "unlink", StringMarshalling = StringMarshalling.Utf8)]
    private static partial void Unlink(string path);

    private readonly record struct FileId(ulong Device, ulong Inode);
}
