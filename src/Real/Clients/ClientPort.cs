using System.Collections.Concurrent;
using System.Net.Sockets;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// The programs on this machine that talk to the node's components (paper 3.3.2): takes each answer from the node's
/// thread to the session that waits for it.
/// </summary>
/// <param name="post">Has the node's thread tell its components.</param>
/// <param name="call">Runs on the node's thread.</param>
internal sealed class ClientPort(Action<Event> post, Action<Action> call, Codec codec, Routes routes) : IClients
{
    private readonly ConcurrentDictionary<ulong, IClientSession> _sessions = new();
    private readonly bool _isEndHeard = routes.HearersOf(typeof(CallEnded)).Length > 0;
    private long _lastSession;

    public IMessageReader Codec => codec;

    /// <summary>Begins a session without a socket.</summary>
    /// <returns>What its calls name.</returns>
    public ulong Open(IClientSession session)
    {
        var id = (ulong)Interlocked.Increment(ref _lastSession);
        _sessions[id] = session;
        return id;
    }

    /// <summary>Talks with one program until it goes, reads nothing for too long or the node ends.</summary>
    public async Task ServeAsync(
        Socket program, ClientAccess? access, Action<ProgramCalls> onAsked, CancellationToken stopping)
    {
        var id = (ulong)Interlocked.Increment(ref _lastSession);
        var session = new ClientSession(this, program, new ProgramCalls(id, access, routes), onAsked);
        _sessions[id] = session;
        try
        {
            await session.ServeAsync(stopping).ConfigureAwait(false);
        }
        finally
        {
            _sessions.TryRemove(id, out _);
            await session.EndCallsAsync(stopping).ConfigureAwait(false);
        }
    }

    /// <summary>Tells the components what a program wants, or that it wants no more.</summary>
    public void Post(Event heard)
    {
        if (heard is not CallEnded || _isEndHeard) post(heard);
    }

    /// <summary>
    /// Ends when the node's thread has done what was posted before: a program must not fill its queue.
    /// </summary>
    public Task CatchUpAsync()
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        call(done.SetResult);
        return done.Task;
    }

    void IClients.Tell(Answered answered, Standing standing)
    {
        if (_sessions.TryGetValue(answered.Call.Session, out var session)) session.Tell(answered, standing);
    }

    void IClients.Lose(ClientCall call)
    {
        if (_sessions.TryGetValue(call.Session, out var session)) session.Lose(call.Number);
    }
}

/// <summary>What the node's thread tells a program. It must not wait.</summary>
internal interface IClientSession
{
    void Tell(Answered answered, Standing standing);

    /// <summary>No answer will come to that call.</summary>
    void Lose(ulong call);
}
