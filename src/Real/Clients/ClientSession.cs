using System.Net.Sockets;
using System.Threading.Channels;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// One program on the local socket, by the rules of <see cref="ProgramCalls"/>. The node's thread and those of the
/// socket use them in turn.
/// </summary>
internal sealed class ClientSession(ClientPort port, Socket socket, ProgramCalls calls, Action<ProgramCalls> onAsked)
    : IClientSession
{
    /// <summary>Says that something waits for the program. To say so twice is to say it once.</summary>
    private readonly Channel<bool> _wake = System.Threading.Channels.Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    // Nothing waits for the program, and nothing is being written to it.
    private bool _isIdle = true;
    private string? _user;

    // The end of a frame whose beginning the kernel has taken.
    private ReadOnlyMemory<byte> _rest;

    public async Task ServeAsync(CancellationToken stopping)
    {
        // A socket that blocked would stop the node's thread, which writes to it.
        socket.Blocking = false;
        var writing = WriteAsync(stopping);
        var frames = new FrameReader(socket);
        try
        {
            for (var taken = 1; await frames.ReadAsync(stopping).ConfigureAwait(false) is { } frame; taken++)
            {
                onAsked(calls);
                var ask = ClientFrames.TryDecode<ClientAsk>(frame.Span, port.Codec, out var known) ? known : null;
                if (ask?.Request is ClientRequest { Needs: ClientAccess.Use })
                    await port.AdmitAsync(stopping).ConfigureAwait(false);
                if (ask?.Request is ChangeState change) ask = ask with { Request = Signed(change) };
                if (!TryTake(ask)) break;
                if (taken % ProgramCalls.MaxOpen == 0)
                    await port.CatchUpAsync().WaitAsync(stopping).ConfigureAwait(false);
            }

            if (frames.IsOverrun) Refuse($"a request has at most {ClientFrames.MaxAsk} bytes");
        }
        finally
        {
            // What it was told last, such as why it is sent away, still reaches it.
            _wake.Writer.TryComplete();
            await writing.ConfigureAwait(false);
        }
    }

    /// <summary>Called on the node's thread.</summary>
    public void Tell(Answered answered, Standing standing)
    {
        lock (calls)
            if (calls.Answer(answered, standing) is { } told && !TrySend(told))
                Pass(calls.Keep(told));
    }

    public void Lose(ulong call)
    {
        lock (calls) Pass(calls.Lose(call));
    }

    /// <summary>The program has gone, and its calls with it.</summary>
    public async Task EndCallsAsync(CancellationToken stopping)
    {
        IReadOnlyList<CallEnded> ended;
        lock (calls) ended = calls.End();
        for (var count = 1; count <= ended.Count; count++)
        {
            port.Post(ended[count - 1]);
            // A program with many locks must not push the heartbeats out of the node's queue.
            if (count % ProgramCalls.MaxWaiting == 0)
                await port.CatchUpAsync().WaitAsync(stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private ChangeState Signed(ChangeState change) =>
        change with { Author = new(_user ??= PeerAccess.Describe(socket), DateTimeOffset.UtcNow.ToUnixTimeSeconds()) };

    /// <summary>Writes it at once where nothing waits before it: one thread less until the program has it.</summary>
    private bool TrySend(ClientTold told)
    {
        if (!_isIdle) return false;
        var frame = ClientFrames.EncodeForNow(told);
        try
        {
            var sent = socket.Send(frame, SocketFlags.None, out _);
            if (sent <= 0 || sent == frame.Length) return sent > 0;
            (_rest, _isIdle) = (frame[sent..].ToArray(), false);
            _wake.Writer.TryWrite(true);
            return true;
        }
        catch (ObjectDisposedException)
        {
            // The program has gone, or was sent away; the session ends in a moment.
            return false;
        }
    }

    /// <summary>False if the program is to be sent away.</summary>
    private bool TryTake(ClientAsk? ask)
    {
        lock (calls)
        {
            Pass(calls.Take(ask));
            return !calls.IsHopeless;
        }
    }

    private void Refuse(string why)
    {
        lock (calls) Pass(calls.Refuse(0, ClientStatus.Invalid, why));
    }

    /// <summary>Tells the components what the program did, and the writer what waits for it.</summary>
    private void Pass(Event? heard)
    {
        if (heard is not null) port.Post(heard);
        if (!calls.HasNews) return;
        _isIdle = false;
        _wake.Writer.TryWrite(true);
    }

    private async Task WriteAsync(CancellationToken ending)
    {
        try
        {
            while (await _wake.Reader.WaitToReadAsync(ending).ConfigureAwait(false))
            {
                _wake.Reader.TryRead(out _);
                while (Next() is { IsEmpty: false } frame) await WriteAsync(frame, ending).ConfigureAwait(false);
            }
        }
        catch (Exception end) when (end is SocketException or OperationCanceledException or ObjectDisposedException)
        {
            // It reads nothing any more; the reader of its requests must notice too.
            socket.Dispose();
        }
    }

    private async Task WriteAsync(ReadOnlyMemory<byte> frame, CancellationToken ending)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(ending);
        patience.CancelAfter(ProgramCalls.Patience);
        while (!frame.IsEmpty)
            frame = frame[await socket.SendAsync(frame, patience.Token).ConfigureAwait(false)..];
    }

    private ReadOnlyMemory<byte> Next()
    {
        ClientTold? told;
        lock (calls)
        {
            (var rest, _rest) = (_rest, default);
            if (!rest.IsEmpty) return rest;
            told = calls.Next();
            _isIdle = told is null;
        }

        return told is null ? default : ClientFrames.Encode(told);
    }
}
