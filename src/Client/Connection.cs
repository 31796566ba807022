using System.Net.Sockets;
using System.Text;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;

namespace Ocf.Client;

/// <summary>One connection to the node on this machine.</summary>
internal sealed class Connection : IDisposable
{
    /// <summary>The kernel's limit for the address of a Unix socket.</summary>
    public const int MaxPathBytes = 107;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);

    private readonly NetworkStream _stream;
    private readonly Codec _codec;
    private readonly string _path;
    private FreezeWatch? _watch;
    private volatile bool _isFrozen;

    // What has come and is not read yet, by one reader at a time.
    private byte[] _bytes = new byte[512];
    private int _begin;
    private int _end;

    private Connection(Socket socket, string path, Codec codec) =>
        (_stream, _path, _codec) = (new NetworkStream(socket, ownsSocket: true), path, codec);

    /// <summary>This side has ended the connection, because the node answered nothing in time.</summary>
    public bool IsFrozen => _isFrozen;

    /// <summary>The message for a call that has got no answer.</summary>
    public string WhyUnanswered => _isFrozen ? WhyFrozen(_path) : $"{_path}: the node ended before it answered";

    /// <summary>A read waits on the thread that has begun it, and so needs no thread of the runtime.</summary>
    public bool ReadsInPlace { get; set; }

    /// <summary>The bytes of the answer that was read last.</summary>
    public int LastLength { get; private set; }

    /// <summary>A whole answer has come, so the next read needs no system call.</summary>
    public bool HasAnswer => _end - _begin >= ClientFrames.HeaderLength
        && ClientFrames.LengthOf(_bytes.AsSpan(_begin), _end - _begin - ClientFrames.HeaderLength) is not null;

    /// <summary>Nothing waits to be read, not even the end of the connection.</summary>
    public bool IsQuiet => _begin == _end && !_stream.Socket.Poll(0, SelectMode.SelectRead);

    /// <summary>The node sees the end of the connection only when every process has closed it.</summary>
    public SafeSocketHandle Descriptor => _stream.Socket.SafeHandle;

    /// <summary>The process id of the node; zero if it is in another process namespace.</summary>
    public int ReadProcessId()
    {
        const int socketLevel = 1, peerCredentials = 17;
        Span<byte> credentials = stackalloc byte[12];
        _stream.Socket.GetRawSocketOption(socketLevel, peerCredentials, credentials);
        return BitConverter.ToInt32(credentials);
    }

    /// <exception cref="NodeUnavailableException">No node listens there, or not for this program.</exception>
    public static async Task<Connection> OpenAsync(
        string path, CancellationToken cancellation, Codec? codec = null, UnixDomainSocketEndPoint? from = null)
    {
        // A refusal, because callers retry while a node is unavailable.
        if (Encoding.UTF8.GetByteCount(path) is 0 or > MaxPathBytes)
            throw new RequestRefusedException(
                $"'{path}': the path of a socket has 1 to {MaxPathBytes} bytes; name the node's, or a link to it");
        while (true)
        {
            var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            try
            {
                if (from is not null) socket.Bind(from);
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellation).ConfigureAwait(false);
                return new Connection(socket, path, codec ?? Composition.Codec);
            }
            catch (SocketException fault)
            {
                socket.Dispose();
                if (fault.SocketErrorCode == SocketError.AccessDenied)
                    throw new RequestRefusedException(
                        $"{path}: this user may not; 'access' in the cluster file of the node says which groups may")
                    {
                        IsForbidden = true,
                    };
                if (fault.SocketErrorCode == SocketError.AddressNotAvailable)
                    throw new NodeUnavailableException($"{path}: no node answers there: the socket does not exist");
                // The node's queue of new connections is full: the kernel refuses at once, though the node is well.
                if (fault.SocketErrorCode != SocketError.WouldBlock)
                    throw new NodeUnavailableException($"{path}: no node answers there: {fault.Message}");
            }
            catch (OperationCanceledException)
            {
                socket.Dispose();
                throw;
            }

            await Task.Delay(Pause, cancellation).ConfigureAwait(false);
        }
    }

    public static string WhyFrozen(string path) =>
        $"{path}: the node has not answered in time; check whether its process is stopped or overloaded";

    /// <summary>To reads and writes a node that is frozen for so long is one that has died.</summary>
    public void EndWhenFrozen(NodeProbe probe, TimeSpan timeout) => _watch = new(probe, _path, timeout, OnFrozen);

    /// <summary>Asks the kernel to take so many bytes of requests, so that the node need not wait for them.</summary>
    public void MakeRoom(int bytes) => _stream.Socket.SendBufferSize = bytes;

    /// <summary>Sends a request. If the connection has ended, the next read says so.</summary>
    /// <param name="request">Absent: the program wants no more answers to that call.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <param name="call">Its number; no two open calls have the same.</param>
    public async Task AskAsync(ClientRequest? request, CancellationToken cancellation, ulong call = 1)
    {
        try
        {
            var frame = ClientFrames.Encode(new ClientAsk(call, request));
            await _stream.WriteAsync(frame, cancellation).ConfigureAwait(false);
        }
        catch (IOException)
        {
            // The node has ended. A program that gets no answer treats the request like one that was lost on its way.
        }
    }

    /// <summary>Sends a request that is encoded already, from several buffers in one system call.</summary>
    public async Task AskAsync(IList<ArraySegment<byte>> frame)
    {
        try
        {
            await _stream.Socket.SendAsync(frame).ConfigureAwait(false);
        }
        catch (SocketException)
        {
            // As above.
        }
    }

    /// <summary>The next answer; null if the connection has ended, or is about to.</summary>
    /// <exception cref="RequestRefusedException">The node does not take the request.</exception>
    public async Task<ClientTold?> ReadAsync(CancellationToken cancellation) =>
        Accept(await ReadAnyAsync(cancellation).ConfigureAwait(false));

    /// <summary>Null if the call is lost.</summary>
    /// <exception cref="RequestRefusedException">The node does not take the request.</exception>
    public static ClientTold? Accept(ClientTold? told) => told switch
    {
        null or { Status: ClientStatus.Lost } => null,
        { Status: ClientStatus.Answered } => told,
        _ => throw new RequestRefusedException(told.Why) { IsForbidden = told.Status == ClientStatus.Forbidden },
    };

    /// <summary>The next answer, also if it refuses a request; null if the connection has ended.</summary>
    public async Task<ClientTold?> ReadAnyAsync(CancellationToken cancellation)
    {
        try
        {
            var header = await ReadAsync(ClientFrames.HeaderLength, cancellation).ConfigureAwait(false);
            if (ClientFrames.LengthOf(header.Span, ClientFrames.MaxTold) is not { } length) return null;
            var frame = await ReadAsync(length, cancellation).ConfigureAwait(false);
            LastLength = length;
            _watch?.OnAnswer();
            return ClientFrames.TryDecode<ClientTold>(frame.Span, _codec, out var told) ? told : null;
        }
        catch (IOException)
        {
            _watch?.Dispose();
            return null;
        }
    }

    /// <summary>A node of an earlier release would skip the field that marks a retry, and take it for new.</summary>
    /// <exception cref="OutcomeUnknownException">The node does not answer a request of protocol level 3.</exception>
    public async Task EnsureSafeRetryAsync(CancellationToken cancellation)
    {
        await AskAsync(new OpenClientSession(IsLocal: false), cancellation).ConfigureAwait(false);
        if (await ReadAnyAsync(cancellation).ConfigureAwait(false) is not { Answer: ClientSessionOpened })
            throw new OutcomeUnknownException($"{_path}: the node has not answered, and might repeat the request");
    }

    /// <summary>Ends the connection as the death of the program would.</summary>
    public void Break() => _stream.Socket.Shutdown(SocketShutdown.Both);

    public void Dispose()
    {
        _watch?.Dispose();
        _stream.Dispose();
    }

    private void OnFrozen()
    {
        _isFrozen = true;
        try
        {
            Break();
        }
        catch (Exception end) when (end is ObjectDisposedException or SocketException)
        {
            // It has ended meanwhile.
        }
    }

    /// <summary>Takes all that has come at once, which saves system calls for the next frames.</summary>
    private async ValueTask<ReadOnlyMemory<byte>> ReadAsync(int length, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        while (_end - _begin < length)
        {
            var target = length <= _bytes.Length ? _bytes : new byte[2 * length];
            _bytes.AsSpan(_begin, _end - _begin).CopyTo(target);
            (_bytes, _begin, _end) = (target, 0, _end - _begin);
            while (ReadsInPlace && !_stream.Socket.Poll(Timeout.Infinite, SelectMode.SelectRead))
                cancellation.ThrowIfCancellationRequested();
            _end += await _stream.ReadAtLeastAsync(_bytes.AsMemory(_end), 1, true, cancellation).ConfigureAwait(false);
        }

        _begin += length;
        return _bytes.AsMemory(_begin - length, length);
    }
}
