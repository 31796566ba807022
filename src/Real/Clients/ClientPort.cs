using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Real;

/// <summary>
/// Connects the local clients to the node's components (paper 3.3.2). It keeps the open sessions, posts their requests
/// to the node's thread, and routes each answer to the session that waits for it.
/// </summary>
/// <param name="postEvent">Delivers an event to the components, on the node's thread.</param>
/// <param name="call">Runs an action on the node's thread.</param>
internal sealed class ClientPort(Action<Event> postEvent, Action<Action> call, Poller poller, Codec codec, Stack stack)
    : IClients, IBatchingPort
{
    private static readonly TimeSpan CongestionPollInterval = TimeSpan.FromMilliseconds(10);

    private readonly ConcurrentDictionary<ulong, IClientSession> _sessions = new();

    /// <summary>Whether any component subscribes to <see cref="CallEnded"/>.</summary>
    private readonly bool _hasCallEndedSubscriber = stack.Routes.HearersOf(typeof(CallEnded)).Length > 0;
    private readonly List<ClientSession> _unflushed = [];
    private long _lastSessionId;
    private long _admittedCount;
    private volatile bool _isCongested;

    public IMessageReader Codec => codec;

    /// <summary>Whether the node's queue is so full that the next request must wait in its socket.</summary>
    public Func<bool> IsNodeQueueFull { get; init; } = () => false;

    /// <summary>Generates the XML for <see cref="GetCib"/>. If null, the answer is empty.</summary>
    public Func<SchedulerInput, string>? WriteCib { get; set; }

    /// <summary>Generates the XML for <see cref="GetConfiguredCib"/>. If null, the answer is empty.</summary>
    public Func<ClusterConfiguration, string>? WriteConfiguredCib { get; set; }

    /// <summary>Makes one call as an administrator, and returns all its answers.</summary>
    /// <exception cref="IOException">The call is lost.</exception>
    public async Task<IReadOnlyList<T>> CallAsync<T>(ClientRequest request)
        where T : ClientAnswer
    {
        var session = new SingleCall();
        var id = OpenSession(session);
        postEvent(request with { Call = new ClientCall(id, Number: 1) });
        var answers = await session.Ended.Task.ConfigureAwait(false);
        _sessions.TryRemove(id, out _);
        if (answers is null) throw new IOException("the node has lost the answer");
        return [.. answers.Cast<T>()];
    }

    /// <summary>Begins a session without a socket.</summary>
    /// <returns>The session id to use in its calls.</returns>
    public ulong OpenSession(IClientSession session)
    {
        var id = (ulong)Interlocked.Increment(ref _lastSessionId);
        _sessions[id] = session;
        return id;
    }

    /// <summary>Serves one client until it disconnects, stops reading for too long, or the node stops.</summary>
    /// <param name="onRequest">Called for each request of the client, before it is handled.</param>
    public async Task ServeAsync(
        Socket client, ClientAccess? access, Action<ProgramCalls> onRequest, CancellationToken stopping)
    {
        var id = (ulong)Interlocked.Increment(ref _lastSessionId);
        var calls = new ProgramCalls(id, access, stack.Routes, stack.Context.IsRemote)
        {
            Caller = PeerAccess.Describe(client),
        };
        using var watched = new WatchedSocket(poller, client, stopping);
        var session = new ClientSession(this, client, watched, calls, onRequest)
        {
            HasUseAccess = access >= ClientAccess.Use,
            MayAdminister = access >= ClientAccess.Administer,
        };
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

    /// <summary>
    /// Schedules the session's answers to be written at the end of this turn of the node's event loop. Called on the
    /// node's thread.
    /// </summary>
    public void ScheduleFlush(ClientSession session) => _unflushed.Add(session);

    public void Flush()
    {
        foreach (var session in _unflushed) session.Flush();
        _unflushed.Clear();
    }

    /// <summary>Posts a client's request, or the end of its call, to the components.</summary>
    public void Post(Event clientEvent)
    {
        if (clientEvent is not CallEnded || _hasCallEndedSubscriber) postEvent(clientEvent);
    }

    /// <summary>
    /// Completes when the node's thread has processed everything posted so far. Sessions wait for this, so that a
    /// client cannot fill that thread's queue.
    /// </summary>
    public Task WaitForNodeThreadAsync()
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        call(done.SetResult);
        return done.Task;
    }

    /// <summary>
    /// Applies back pressure: delays a request that stores something in the cluster until no component is congested.
    /// The request waits in its socket instead of being refused, because it may be part of a message whose other parts
    /// were accepted.
    /// </summary>
    public async ValueTask WaitUntilUncongestedAsync(CancellationToken stopping)
    {
        // Check the components only once per batch of requests, because that needs the node's thread.
        var requestCount = Interlocked.Increment(ref _admittedCount);
        if (requestCount % ProgramCalls.MaxOpen == 0) call(CheckBacklogs);
        while (_isCongested)
        {
            await Task.Delay(CongestionPollInterval, stopping).ConfigureAwait(false);
            call(CheckBacklogs);
            await WaitForNodeThreadAsync().WaitAsync(stopping).ConfigureAwait(false);
        }
    }

    private void CheckBacklogs() =>
        _isCongested = stack.Components.Any(each => each is IBacklog { IsCongested: true });

    void IClients.Tell(Answered answered, Standing standing)
    {
        if (!_sessions.TryGetValue(answered.Call.Session, out var session)) return;
        if (answered.Answer is CibPart { Source: { } source } && WriteCib is { } write)
            SendCib(session, answered.Call, () => write(source));
        else if (answered.Answer is CibPart { Configured: { } cluster } && WriteConfiguredCib is { } export)
            SendCib(session, answered.Call, () => export(cluster));
        else
            session.Notify(answered, standing);
    }

    /// <summary>
    /// Generates the CIB on the thread pool and sends it in parts. On the node's thread, the XML of a large cluster
    /// would delay heartbeats.
    /// </summary>
    private void SendCib(IClientSession session, ClientCall clientCall, Func<string> write) =>
        _ = Task.Run(() =>
        {
            var parts = Encoding.UTF8.GetBytes(write()).Chunk(CibPart.MaxBytes).ToList();
            call(() =>
            {
                foreach (var part in parts)
                {
                    var isLast = part == parts[^1];
                    session.Notify(new Answered(clientCall, new CibPart(new Payload(part)), isLast), stack.Standing);
                }
            });
        });

    void IClients.Lose(ClientCall call)
    {
        if (_sessions.TryGetValue(call.Session, out var session)) session.Lose(call.Number);
    }

    /// <summary>The session of <see cref="CallAsync"/>. It collects the answers to one call.</summary>
    private sealed class SingleCall : IClientSession
    {
        private readonly List<ClientAnswer> _answers = [];

        /// <summary>Completes with all answers, or with null if the call is lost.</summary>
        public TaskCompletionSource<List<ClientAnswer>?> Ended { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Notify(Answered answered, Standing standing)
        {
            _answers.Add(answered.Answer);
            if (answered.IsLast) Ended.TrySetResult(_answers);
        }

        public void Lose(ulong call) => Ended.TrySetResult(null);
    }
}

/// <summary>Receives the answers for one client. It is called on the node's thread, and must not block.</summary>
internal interface IClientSession
{
    void Notify(Answered answered, Standing standing);

    /// <summary>Reports that no answer will come to that call.</summary>
    void Lose(ulong call);
}
