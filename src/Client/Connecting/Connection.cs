using System.Net.Sockets;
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

    private readonly ITransport _transport;
    private readonly Codec _codec;
    private readonly string _path;
    private FreezeWatch? _watch;
    private volatile bool _isFrozen;

    // What has come and is not read yet, by one reader at a time.
    private byte[] _bytes = new byte[512];
    private int _begin;
    private int _end;

    private Connection(ITransport transport, string path, Codec codec) =>
        (_transport, _path, _codec) = (transport, path, codec);

    /// <summary>This side has ended the connection, because the node answered nothing in time.</summary>
    public bool IsFrozen => _isFrozen;

    /// <summary>The message for a call that has got no answer.</summary>
    public string WhyUnanswered => _isFrozen ? WhyFrozen(_path) : $"{_path}: the node ended before it answered";

    /// <summary>A read waits on the thread that has begun it, and so needs no thread of the runtime.</summary>
    public bool ReadsInPlace { get; set; }

    /// <summary>Null before <see cref="LendReader"/>.</summary>
    public ReaderLoan? Reader { get; private set; }

    /// <summary>The bytes of the answer that was read last.</summary>
    public int LastLength { get; private set; }

    /// <summary>A whole answer has come, so the next read needs no system call.</summary>
    public bool HasAnswer => _end - _begin >= ClientFrames.HeaderLength
        && ClientFrames.LengthOf(_bytes.AsSpan(_begin), _end - _begin - ClientFrames.HeaderLength) is not null;

    /// <summary>Nothing waits to be read, not even the end of the connection.</summary>
    public bool IsQuiet => _begin == _end && !_transport.Poll(0);

    /// <inheritdoc cref="ITransport.Descriptor"/>
    public SafeSocketHandle? Descriptor => _transport.Descriptor;

    /// <inheritdoc cref="ITransport.ReadProcessId"/>
    public int ReadProcessId() => _transport.ReadProcessId();

    /// <exception cref="NodeUnavailableException">No node listens there, or not for this program.</exception>
    public static Task<Connection> OpenAsync(
        string path, CancellationToken cancellation, Codec? codec = null, UnixDomainSocketEndPoint? from = null) =>
        OpenAsync((to, stop) => SocketTransport.ConnectAsync(to, from, stop), path, cancellation, codec);

    /// <exception cref="NodeUnavailableException">No node listens there, or not for this program.</exception>
    public static async Task<Connection> OpenAsync(
        Dialer dial, string path, CancellationToken cancellation, Codec? codec = null) =>
        new(await dial(path, cancellation).ConfigureAwait(false), path, codec ?? Composition.Codec);

    public static string WhyFrozen(string path) =>
        $"{path}: the node has not answered in time; check whether its process is stopped or overloaded";

    /// <summary>To reads and writes a node that is frozen for so long is one that has died.</summary>
    public void EndWhenFrozen(NodeProbe probe, TimeSpan timeout) => _watch = new(probe, _path, timeout, OnFrozen);

    /// <summary>Lets a thread that asks go on with the read that waits. Called before the first read.</summary>
    public void LendReader() => Reader = new ReaderLoan(_transport);

    /// <inheritdoc cref="ITransport.MakeRoom"/>
    public void MakeRoom(int bytes) => _transport.MakeRoom(bytes);

    /// <summary>Sends a request. If the connection has ended, the next read says so.</summary>
    /// <param name="request">Absent: the program wants no more answers to that call.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <param name="call">Its number; no two open calls have the same.</param>
    public async Task AskAsync(ClientRequest? request, CancellationToken cancellation, ulong call = 1)
    {
        try
        {
            var frame = ClientFrames.Encode(new ClientAsk(call, request));
            await _transport.WriteAsync(frame, cancellation).ConfigureAwait(false);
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
            await _transport.WriteAsync(frame).ConfigureAwait(false);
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
    public void Break() => _transport.Break();

    public void Dispose()
    {
        _watch?.Dispose();
        _transport.Dispose();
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
            var mayHaveMore = _end == _bytes.Length;
            var target = length <= _bytes.Length ? _bytes : new byte[2 * length];
            _bytes.AsSpan(_begin, _end - _begin).CopyTo(target);
            (_bytes, _begin, _end) = (target, 0, _end - _begin);
            while (ReadsInPlace && !_transport.Poll(Timeout.Infinite)) cancellation.ThrowIfCancellationRequested();
            if (Reader is not null && !(mayHaveMore && _transport.Poll(0)))
                await Reader.WhenReadableAsync().WaitAsync(cancellation).ConfigureAwait(false);
            _end += await _transport.ReadAsync(_bytes.AsMemory(_end), cancellation).ConfigureAwait(false);
        }

        _begin += length;
        return _bytes.AsMemory(_begin - length, length);
    }
}
