using System.Net.Sockets;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;

namespace Ocf.Client;

/// <summary>One connection to the node on this machine. It encodes requests into frames, and decodes answers.</summary>
/// <remarks>
/// A frame is a header with a length, followed by one message. A call is one request and its answers; several calls may
/// share the connection, and their numbers tell them apart. A node is frozen if its socket is open but it does not
/// answer in time, as when its process is stopped.
/// </remarks>
internal sealed class Connection : IDisposable
{
    /// <summary>The kernel's limit for the address of a Unix socket.</summary>
    public const int MaxPathBytes = 107;

    private readonly ITransport _transport;
    private readonly Codec _codec;
    private readonly string _path;
    private FreezeWatch? _freezeWatch;
    private volatile bool _isFrozen;

    // The bytes from _begin up to _end have been received but not yet parsed. Only one reader at a time may use them.
    private byte[] _buffer = new byte[512];
    private int _begin;
    private int _end;

    private Connection(ITransport transport, string path, Codec codec)
    {
        _transport = transport;
        _path = path;
        _codec = codec;
    }

    /// <summary>Whether the client has closed the connection because the node did not answer in time.</summary>
    public bool IsFrozen => _isFrozen;

    /// <summary>The message for a call that has got no answer.</summary>
    public string WhyUnanswered => _isFrozen ? DescribeFreeze(_path) : $"{_path}: the node ended before it answered";

    /// <summary>Whether a read blocks the calling thread while it waits, so that it needs no thread pool.</summary>
    public bool BlocksOnRead { get; set; }

    /// <summary>
    /// Lets a thread that sends a request take over the pending read, and read the answer itself. That is faster than
    /// delivery through the thread pool. Null before <see cref="LendReader"/>.
    /// </summary>
    public ReaderLoan? Reader { get; private set; }

    /// <summary>The length in bytes of the last answer read.</summary>
    public int LastLength { get; private set; }

    /// <summary>Whether a complete answer is buffered, so that the next read needs no system call.</summary>
    public bool HasAnswer
    {
        get
        {
            var bytesAfterHeader = _end - _begin - ClientFrames.HeaderLength;
            // The length is null if the frame is longer than the bytes that have arrived.
            return bytesAfterHeader >= 0 && ClientFrames.LengthOf(_buffer.AsSpan(_begin), bytesAfterHeader) is not null;
        }
    }

    /// <summary>Whether the connection is still open, and has nothing to be read.</summary>
    public bool IsQuiet => _begin == _end && !_transport.Poll(0);

    /// <inheritdoc cref="ITransport.Descriptor"/>
    public SafeSocketHandle? Descriptor => _transport.Descriptor;

    /// <inheritdoc cref="ITransport.ReadProcessId"/>
    public int ReadProcessId() => _transport.ReadProcessId();

    /// <exception cref="NodeUnavailableException">No node accepts this client's connection there.</exception>
    public static Task<Connection> OpenAsync(
        string path, CancellationToken cancellation, Codec? codec = null,
        UnixDomainSocketEndPoint? localEndPoint = null) =>
        OpenAsync((to, stop) => SocketTransport.ConnectAsync(to, localEndPoint, stop), path, cancellation, codec);

    /// <exception cref="NodeUnavailableException">No node accepts this client's connection there.</exception>
    public static async Task<Connection> OpenAsync(
        Dialer dial, string path, CancellationToken cancellation, Codec? codec = null) =>
        new(await dial(path, cancellation).ConfigureAwait(false), path, codec ?? Composition.Codec);

    public static string DescribeFreeze(string path) =>
        $"{path}: the node has not answered in time; check whether its process is stopped or overloaded";

    /// <summary>
    /// Breaks the connection if the node is frozen for the given time, so that reads and writes see it as dead.
    /// </summary>
    public void BreakWhenFrozen(NodeProbe probe, TimeSpan timeout) =>
        _freezeWatch = new(probe, _path, timeout, OnFrozen);

    /// <summary>
    /// Allows a requesting thread to take over the pending read. Must be called before the first read.
    /// </summary>
    public void LendReader() => Reader = new ReaderLoan(_transport);

    /// <inheritdoc cref="ITransport.SetSendBufferSize"/>
    public void SetSendBufferSize(int bytes) => _transport.SetSendBufferSize(bytes);

    /// <summary>Sends a request. If the connection has ended, the next read reports that.</summary>
    /// <param name="request">The request, or null to cancel the call, so that it gets no more answers.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <param name="call">The call's number, which is unique among the open calls.</param>
    public async Task SendAsync(ClientRequest? request, CancellationToken cancellation, ulong call = 1)
    {
        try
        {
            var frame = ClientFrames.Encode(new ClientAsk(call, request));
            await _transport.WriteAsync(frame, cancellation).ConfigureAwait(false);
        }
        catch (IOException)
        {
            // The node has ended. The caller gets no answer, and treats the request as lost in transit.
        }
    }

    /// <summary>Sends a request that is encoded already, from several buffers in one system call.</summary>
    public async Task SendAsync(IList<ArraySegment<byte>> frame)
    {
        try
        {
            await _transport.WriteAsync(frame).ConfigureAwait(false);
        }
        catch (SocketException)
        {
            // The node has ended, which the next read reports.
        }
    }

    /// <summary>The next answer; null if the connection has ended, or is about to.</summary>
    /// <exception cref="RequestRefusedException">The node refused the request.</exception>
    public async Task<ClientTold?> ReadAsync(CancellationToken cancellation) =>
        EnsureAccepted(await ReadAnyAsync(cancellation).ConfigureAwait(false));

    /// <summary>Returns the answer if it reports success, or null if the call was lost.</summary>
    /// <exception cref="RequestRefusedException">The node refused the request.</exception>
    public static ClientTold? EnsureAccepted(ClientTold? response) => response switch
    {
        null or { Status: ClientStatus.Lost } => null,
        { Status: ClientStatus.Answered } => response,
        _ =>
            throw new RequestRefusedException(response.Why) { IsForbidden = response.Status == ClientStatus.Forbidden },
    };

    /// <summary>The next answer, also if it refuses a request; null if the connection has ended.</summary>
    public async Task<ClientTold?> ReadAnyAsync(CancellationToken cancellation)
    {
        try
        {
            var header = await ReadAsync(ClientFrames.HeaderLength, cancellation).ConfigureAwait(false);
            // A header with an impossible length is treated as the end of the connection.
            if (ClientFrames.LengthOf(header.Span, ClientFrames.MaxTold) is not { } length) return null;
            var frame = await ReadAsync(length, cancellation).ConfigureAwait(false);
            LastLength = length;
            _freezeWatch?.OnAnswer();
            return ClientFrames.TryDecode<ClientTold>(frame.Span, _codec, out var response) ? response : null;
        }
        catch (IOException)
        {
            _freezeWatch?.Dispose();
            return null;
        }
    }

    /// <summary>
    /// Checks that the node recognises retries. A node of an earlier release would ignore the field that marks a retry,
    /// and treat the request as new. The check sends a request that such a node does not know, and ignores the session
    /// that it opens.
    /// </summary>
    /// <exception cref="OutcomeUnknownException">The node does not answer a request of protocol level 3.</exception>
    public async Task EnsureSafeRetryAsync(CancellationToken cancellation)
    {
        await SendAsync(new OpenClientSession(IsLocal: false), cancellation).ConfigureAwait(false);
        if (await ReadAnyAsync(cancellation).ConfigureAwait(false) is not { Answer: ClientSessionOpened })
            throw new OutcomeUnknownException($"{_path}: the node has not answered, and might repeat the request");
    }

    /// <summary>Ends the connection as the death of the program would.</summary>
    public void Break() => _transport.Break();

    public void Dispose()
    {
        _freezeWatch?.Dispose();
        _transport.Dispose();
    }

    private void OnFrozen()
    {
        _isFrozen = true;
        try
        {
            Break();
        }
        catch (Exception exception) when (exception is ObjectDisposedException or SocketException)
        {
            // The connection has already ended.
        }
    }

    /// <summary>
    /// Reads the given number of bytes. Buffers everything that is available, which saves system calls for later
    /// frames.
    /// </summary>
    private async ValueTask<ReadOnlyMemory<byte>> ReadAsync(int length, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        while (_end - _begin < length)
        {
            // If the last read filled the buffer, more data may already be waiting.
            var mayHaveMore = _end == _buffer.Length;

            // Move the unread bytes to the front, into a larger buffer if necessary.
            var unread = _end - _begin;
            var target = length <= _buffer.Length ? _buffer : new byte[2 * length];
            _buffer.AsSpan(_begin, unread).CopyTo(target);
            _buffer = target;
            _begin = 0;
            _end = unread;

            // In blocking mode, wait for data on this thread, so that the read below completes at once.
            while (BlocksOnRead && !_transport.Poll(Timeout.Infinite)) cancellation.ThrowIfCancellationRequested();
            if (Reader is not null)
            {
                // Unless data is already waiting, wait through Reader, so that a requesting thread can take over.
                var isDataWaiting = mayHaveMore && _transport.Poll(0);
                if (!isDataWaiting) await Reader.WhenReadableAsync().WaitAsync(cancellation).ConfigureAwait(false);
            }

            _end += await _transport.ReadAsync(_buffer.AsMemory(_end), cancellation).ConfigureAwait(false);
        }

        _begin += length;
        return _buffer.AsMemory(_begin - length, length);
    }
}
