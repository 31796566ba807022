using System.Net.Sockets;

namespace Ocf.Monitor;

/// <summary>
/// One connection to the master agent (RFC 2741, 7.1). It answers the master in the background. Its owner makes one
/// request at a time, so neither side can fill the other's socket buffer.
/// </summary>
internal sealed class AgentXSession : IAsyncDisposable
{
    /// <summary>
    /// The timeout that the master agent is asked to use. It is long because a response may have to wait for a frozen
    /// node.
    /// </summary>
    private const byte AnswerSeconds = 30;
    private const byte DefaultPriority = 127;
    private const byte ReasonShutdown = 5;

    private static readonly uint[] SnmpTrapOid = [1, 3, 6, 1, 6, 3, 1, 1, 4, 1, 0];

    private readonly NetworkStream _stream;
    private readonly SemaphoreSlim _writing = new(1);
    private volatile Request _pending = new(0);
    private uint _id;

    public AgentXSession(Socket connected, Func<Task<IMibView>> view)
    {
        _stream = new NetworkStream(connected, ownsSocket: true);
        Ended = Task.Run(() => ReceiveAsync(view));
    }

    /// <summary>A task that faults with the reason when the connection ends.</summary>
    public Task Ended { get; }

    /// <summary>Opens the session, and registers this subagent for the OIDs below <paramref name="subtree"/>.</summary>
    public async Task OpenAsync(uint[] subtree, CancellationToken cancellation)
    {
        // The first four bytes of both PDUs are the timeout, the priority (Register only) and unused fields.
        var open = new PduWriter().Bytes(AnswerSeconds, 0, 0, 0).Oid(subtree).Octets("ocf monitor"u8);
        var openResponse = await RequestAsync(PduType.Open, open, cancellation);
        _id = Accepted(openResponse, "the session").Session;

        var register = new PduWriter().Bytes(AnswerSeconds, DefaultPriority, 0, 0).Oid(subtree);
        var response = await RequestAsync(PduType.Register, register, cancellation);
        if (ErrorOf(response) == AgentXError.DuplicateRegistration)
            throw new IOException($"another subagent serves {string.Join('.', subtree)}; run one monitor per snmpd");
        Accepted(response, "the registration");
    }

    /// <summary>
    /// Sends a notification. Returns false if the master refuses it, in which case a retry is useless.
    /// </summary>
    public async Task<bool> NotifyAsync(uint[] type, IEnumerable<VarBind> variables, CancellationToken cancellation)
    {
        var payload = new PduWriter().VarBind(new(SnmpTrapOid, new(SnmpType.ObjectIdentifier, Oid: type)));
        foreach (var variable in variables) payload.VarBind(variable);
        var error = ErrorOf(await RequestAsync(PduType.Notify, payload, cancellation));
        if (error == AgentXError.NotOpen) throw new EndOfStreamException();
        return error == AgentXError.None;
    }

    public async Task PingAsync(CancellationToken cancellation) =>
        Accepted(await RequestAsync(PduType.Ping, new PduWriter(), cancellation), "a ping");

    public Task CloseAsync(CancellationToken cancellation) =>
        RequestAsync(PduType.Close, new PduWriter().Bytes(ReasonShutdown, 0, 0, 0), cancellation);

    public async ValueTask DisposeAsync()
    {
        await _stream.DisposeAsync();
        await Ended.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _writing.Dispose();
    }

    private static AgentXError ErrorOf(Pdu response)
    {
        var reader = response.Reader();
        _ = reader.UInt32(); // The master's sysUpTime.
        return (AgentXError)reader.UInt16();
    }

    private static Pdu Accepted(Pdu response, string what)
    {
        var error = ErrorOf(response);
        if (error != AgentXError.None)
            throw new IOException($"it refuses {what} with AgentX error {error:D}; see its log");
        return response;
    }

    private async Task<Pdu> RequestAsync(PduType type, PduWriter payload, CancellationToken cancellation)
    {
        var request = new Request((_pending.Packet % int.MaxValue) + 1);
        _pending = request;
        await SendAsync(payload.ToPdu(type, _id, transaction: 0, request.Packet), cancellation);
        var completed = await Task.WhenAny(request.Response.Task, Ended).WaitAsync(cancellation);
        await completed; // Throws if the connection ended before the response arrived.
        return await request.Response.Task;
    }

    private async Task ReceiveAsync(Func<Task<IMibView>> view)
    {
        while (await Pdu.ReadAsync(_stream, CancellationToken.None) is { Type: not PduType.Close } pdu)
        {
            if (pdu.Type == PduType.Response)
            {
                var request = _pending;
                if (request.Packet == pdu.Packet) request.Response.TrySetResult(pdu);
            }
            else if (Responder.Answer(pdu, await view()) is { } answer)
            {
                var response = answer.ToPdu(PduType.Response, pdu.Session, pdu.Transaction, pdu.Packet);
                await SendAsync(response, CancellationToken.None);
            }
        }

        throw new EndOfStreamException();
    }

    private async Task SendAsync(ReadOnlyMemory<byte> pdu, CancellationToken cancellation)
    {
        await _writing.WaitAsync(cancellation);
        try
        {
            await _stream.WriteAsync(pdu, cancellation);
        }
        finally
        {
            _writing.Release();
        }
    }

    private sealed record Request(uint Packet)
    {
        public TaskCompletionSource<Pdu> Response { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
