using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Testing;

namespace Ocf.Tests;

/// <summary>The client port of one incarnation of a node, over memory. Every client may administer.</summary>
/// <param name="post">Runs an input on the node, one at a time. Only inputs use the sessions.</param>
/// <param name="onFrame">Is given each request and answer, with the number of its connection.</param>
internal sealed class MemoryClients(
    Routes routes, Codec codec, Action<Action<NodeHost>> post, Action<ulong, object>? onFrame) : IClients
{
    private readonly SortedDictionary<ulong, (MemoryTransport End, ProgramCalls Calls)> _sessions = [];
    private ulong _lastSession;

    /// <summary>Reads the requests of one client until its connection ends. Called in an input.</summary>
    public void Accept(MemoryTransport end)
    {
        var id = ++_lastSession;
        _sessions.Add(id, (end, new ProgramCalls(id, ClientAccess.Administer, routes)));
        _ = ServeAsync(id, end);
    }

    public void Tell(Answered answered, Standing standing) => WithSession(
        answered.Call.Session, calls => calls.Answer(answered, standing) is { } told ? calls.Keep(told) : null);

    public void Lose(ClientCall call) => WithSession(call.Session, calls => calls.Lose(call.Number));

    private async Task ServeAsync(ulong id, MemoryTransport end)
    {
        try
        {
            while (true)
            {
                var header = await end.ReadExactlyAsync(ClientFrames.HeaderLength).ConfigureAwait(false);
                if (ClientFrames.LengthOf(header, ClientFrames.MaxAsk) is not { } length) break;
                var frame = await end.ReadExactlyAsync(length).ConfigureAwait(false);
                var ask = ClientFrames.TryDecode<ClientAsk>(frame, codec, out var known) ? known : null;
                if (ask is not null) onFrame?.Invoke(id, ask);
                post(_ => WithSession(id, calls => calls.Take(ask)));
            }
        }
        catch (IOException)
        {
            // The client has gone, or was dropped.
        }

        post(_ =>
        {
            end.Break();
            _sessions.Remove(id, out var session);
            // Behind the requests that were taken before.
            foreach (var ended in session.Calls.End()) post(host => host.OnCommand(ended));
        });
    }

    private void WithSession(ulong id, Func<ProgramCalls, Event?> use)
    {
        if (!_sessions.TryGetValue(id, out var session)) return;
        var heard = use(session.Calls);
        while (session.Calls.Next() is { } told)
            if (session.End.TryWrite(ClientFrames.Encode(told)))
                onFrame?.Invoke(id, told);
        if (heard is not null) post(host => host.OnCommand(heard));
    }
}
