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
    private const byte ResponseTimeoutSeconds = 30;
    private const byte DefaultPriority = 127;
    private const byte ReasonShutdown = 5;

    private static readonly uint[] SnmpTrapOid = [1, 3, 6, 1, 6, 3, 1, 1, 4, 1, 0];

    private readonly NetworkStream _stream;
    private readonly SemaphoreSlim _writeLock = new(1);
    private volatile Request _pendingRequest = new(0);
    private uint _sessionId;

    public AgentXSession(Socket socket, Func<Task<IMibView>> getView)
    {
        _stream = new NetworkStream(socket, ownsSocket: true);
        Ended = Task.Run(() => ReceiveAsync(getView));
    }

    /// <summary>A task that faults with the reason when the connection ends.</summary>
    public Task Ended { get; }

    /// <summary>Opens the session, and registers this subagent for the OIDs below <paramref name="subtree"/>.</summary>
    public async Task OpenAsync(uint[] subtree, CancellationToken cancellation)
    {
        // The first four bytes of both PDUs are the timeout, the priority (Register only) and unused fields.
        var open =
            new PduWriter().WriteBytes(ResponseTimeoutSeconds, 0, 0, 0).WriteOid(subtree).WriteOctets("ocf monitor"u8);
        var openResponse = await RequestAsync(PduType.Open, open, cancellation);
        _sessionId = EnsureAccepted(openResponse, "the session").Session;

        var register = new PduWriter().WriteBytes(ResponseTimeoutSeconds, DefaultPriority, 0, 0).WriteOid(subtree);
        var response = await RequestAsync(PduType.Register, register, cancellation);
        if (ReadError(response) == AgentXError.DuplicateRegistration)
            throw new IOException($"another subagent serves {string.Join('.', subtree)}; run one monitor per snmpd");
        EnsureAccepted(response, "the registration");
    }

    /// <summary>
    /// Sends a notification. Returns false if the master refuses it, in which case a retry is useless.
    /// </summary>
    public async Task<bool> NotifyAsync(uint[] type, IEnumerable<VarBind> variables, CancellationToken cancellation)
    {
        var payload = new PduWriter().WriteVarBind(new(SnmpTrapOid, new(SnmpType.ObjectIdentifier, Oid: type)));
        foreach (var variable in variables) payload.WriteVarBind(variable);
        var error = ReadError(await RequestAsync(PduType.Notify, payload, cancellation));
        if (error == AgentXError.NotOpen) throw new EndOfStreamException();
        return error == AgentXError.None;
    }

    public async Task PingAsync(CancellationToken cancellation) =>
        EnsureAccepted(await RequestAsync(PduType.Ping, new PduWriter(), cancellation), "a ping");

    public Task CloseAsync(CancellationToken cancellation) =>
        RequestAsync(PduType.Close, new PduWriter().WriteBytes(ReasonShutdown, 0, 0, 0), cancellation);

    public async ValueTask DisposeAsync()
    {
        await _stream.DisposeAsync();
        await Ended.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _writeLock.Dispose();
    }

    private static AgentXError ReadError(Pdu response)
    {
        var reader = response.CreateReader();
        _ = reader.ReadUInt32(); // The master's sysUpTime.
        return (AgentXError)reader.ReadUInt16();
    }

    private static Pdu EnsureAccepted(Pdu response, string requestName)
    {
        var error = ReadError(response);
        if (error != AgentXError.None)
            throw new IOException($"it refuses {requestName} with AgentX error {error:D}; see its log");
        return response;
    }

    private async Task<Pdu> RequestAsync(PduType type, PduWriter payload, CancellationToken cancellation)
    {
        // Packet ids count from 1 to int.MaxValue, and then wrap around.
        var request = new Request((_pendingRequest.Packet % int.MaxValue) + 1);
        _pendingRequest = request;
        await SendAsync(payload.ToPdu(type, _sessionId, transaction: 0, request.Packet), cancellation);
        var completed = await Task.WhenAny(request.Response.Task, Ended).WaitAsync(cancellation);
        await completed; // Throws if the connection ended before the response arrived.
        return await request.Response.Task;
    }

    private async Task ReceiveAsync(Func<Task<IMibView>> getView)
    {
        while (await Pdu.ReadAsync(_stream, CancellationToken.None) is { Type: not PduType.Close } pdu)
        {
            if (pdu.Type == PduType.Response)
            {
                var request = _pendingRequest;
                if (request.Packet == pdu.Packet) request.Response.TrySetResult(pdu);
            }
            else if (Responder.Answer(pdu, await getView()) is { } answer)
            {
                var response = answer.ToPdu(PduType.Response, pdu.Session, pdu.Transaction, pdu.Packet);
                await SendAsync(response, CancellationToken.None);
            }
        }

        throw new EndOfStreamException();
    }

    private async Task SendAsync(ReadOnlyMemory<byte> pdu, CancellationToken cancellation)
    {
        await _writeLock.WaitAsync(cancellation);
        try
        {
            await _stream.WriteAsync(pdu, cancellation);
        }
        finally
        {
            _writeLock.Release();
        }
    }

    private sealed record Request(uint Packet)
    {
        public TaskCompletionSource<Pdu> Response { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
