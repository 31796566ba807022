using System.Globalization;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that make a change, retry it as <see cref="ChangeRetry"/> prescribes, and then read its
/// effect. MODEL: each request uses a new connection to a random running node, and one answer in eight is lost with its
/// connection.
/// </summary>
internal sealed class RetryWorkload(IClientEnvironment stage, Workload workload) : ClientWorkload(stage, workload)
{
    /// <summary>A client abandons a change after this multiple of the workload's timeout.</summary>
    private const int DeadlineMultiplier = 10;

    private readonly TimeSpan _timeout = workload.Timeout;

    // The sessions that no change is using, which the next clients reuse.
    private readonly Stack<SessionSequence> _idleSessions = new();
    private long _changeCount;
    private ulong _sessionCount;

    protected override void StartClient(NodeId node, RandomSource random)
    {
        // Each change has its own name, which ends in a nine-digit counter.
        _changeCount++;
        var name = string.Create(CultureInfo.InvariantCulture, $"{Id}/{_changeCount:D9}");
        var change = PickChange(name, random);
        var retry = new ChangeRetry(_idleSessions.TryPop(out var idleSession) ? idleSession : null);
        // OnWake performs the client's first step.
        new Client(this, random, retry, change.Key, change.Request).OnWake();
    }

    /// <summary>
    /// Picks one of four kinds of change. <c>Key</c> is where the change's effect shows in the replicated state, and
    /// <c>Request</c> builds the request for a given session. The session makes a retry harmless, so the requests carry
    /// no idempotency key (<c>Once</c>).
    /// </summary>
    private (string Key, Func<SessionSequence?, ClientRequest> Request) PickChange(string name, RandomSource random)
    {
        switch (random.Below(4))
        {
            case 0: // Add 1 to an integer.
                return (name, session => new ChangeState(
                    Conditions: [],
                    [new(name, null, Bytes: null, Integer: 1, IsAdded: true)],
                    Once: "",
                    _timeout,
                    session));
            case 1: // Write the value "1", on the condition that the key does not exist yet (revision 0).
                return (name, session =>
                    new ChangeState([new(name, Revision: 0)], [new(name, "1")], Once: "", _timeout, session));
            case 2: // Put the message "1" in a queue.
                return (
                    $"queues/{name}",
                    session => new PutInQueue(name, "1", Priority: 0, Once: "", _timeout, session));
            default: // Publish the event "1".
                return ($"events/{name}", session => new PublishEvent(
                    name,
                    "1",
                    Subject: "",
                    Publisher: "",
                    Priority: 0,
                    Retention: null,
                    Once: "",
                    _timeout,
                    Session: session));
        }
    }

    /// <summary>
    /// Returns a new session number. It comes from a counter, because the random source of a shrunk run (a failed run
    /// that is replayed with simplified choices) would return the same number repeatedly.
    /// </summary>
    private ulong CreateSessionNumber()
    {
        // A hash of the workload's id fills the upper bits, so that different workloads use different numbers.
        var workloadHash = unchecked(Id.Aggregate(0UL, (hash, character) => hash * 131 + character));
        return unchecked(++_sessionCount + (workloadHash << 24));
    }

    /// <summary>
    /// Carries out one change: opens a session if it needs one, repeats the request until it has a result or the
    /// deadline has passed, and then reads the key so that the checker can compare the result with the effect.
    /// </summary>
    private sealed class Client(
        RetryWorkload workload,
        RandomSource random,
        ChangeRetry retry,
        string key,
        Func<SessionSequence?, ClientRequest> createRequest)
        : ITimerTarget
    {
        private readonly long _deadline = workload.Stage.Now + DeadlineMultiplier * workload._timeout.Ticks;

        // The final result of the change; null while the client is still trying.
        private StateResult? _result;

        /// <summary>Performs the next step: opens a session, sends an attempt, or reads the effect.</summary>
        public void OnWake()
        {
            if (!workload.IsActive) return;
            var isPastDeadline = workload.Stage.Now >= _deadline;
            if (isPastDeadline) _result ??= retry.AtTimeout;
            if (workload.Stage.PickRunningNode(random) is not { } node)
            {
                // No node is running, so try again later.
                workload.Stage.ScheduleWake(workload._timeout.Ticks, this);
                return;
            }

            if (_result is { } result) ReadEffect(node, new ConcludedChange(key, result.Outcome));
            else if (retry.NeedsSession) OpenSession(node);
            else SendAttempt(node);
        }

        private void OpenSession(NodeId node) => Send(node, new OpenClientSession(IsLocal: false), answer =>
        {
            if (answer is not ClientSessionOpened opened)
            {
                workload.WakeAfterThinkTime(this, random);
                return;
            }

            retry.OnOpened(opened, workload.CreateSessionNumber());
            SendAttempt(node);
        });

        private void SendAttempt(NodeId node) => Send(node, createRequest(retry.Session), answer =>
        {
            var isAnswerLost = random.Below(8) == 7;
            var receivedAnswer = isAnswerLost ? null : answer as StateChanged;

            // Report the answer to the checker, which identifies this client by its retry object.
            if (receivedAnswer is not null)
                workload.Stage.RecordExchange(node, new ProgramTalked(retry, receivedAnswer));

            // OnAttempt returns null if the change must be retried. After a definite result, the session is free.
            _result = retry.OnAttempt(receivedAnswer?.Result);
            if (retry.Idle is { } idleSession) workload._idleSessions.Push(idleSession);
            workload.WakeAfterThinkTime(this, random);
        });

        /// <summary>
        /// Reads the change's effect for the checker. The prefix lacks the last digit of the key, so the answer also
        /// shows the effects of up to nine other changes.
        /// </summary>
        private void ReadEffect(NodeId node, ConcludedChange change) =>
            Send(node, new ReadState(key[..^1], IsPrefix: true, IsNewest: true, IsWatch: false, After: 0), answer =>
            {
                if (answer is null)
                {
                    workload.WakeAfterThinkTime(this, random);
                    return;
                }

                workload.Stage.RecordExchange(node, new ProgramTalked(change, answer));
                workload.StartReplacementClient(random);
            });

        /// <summary>Sends a request on a new connection. The callback gets null if no answer comes in time.</summary>
        private void Send(NodeId node, ClientRequest message, Action<ClientAnswer?> callback)
        {
            var call = new Call(callback);
            call.Link = workload.Stage.Connect(node, call);
            call.Link.Send(call: 1, message);
            // The client needs its own timeout, because a frozen node cannot report one.
            workload.Stage.ScheduleWake(workload._timeout.Ticks * 3 / 2, call);
        }
    }

    /// <summary>One request, which ends with its answer or with null.</summary>
    private sealed class Call(Action<ClientAnswer?> callback) : ITimedClient
    {
        /// <summary>The connection that carries the request; null once the request has ended.</summary>
        public IClientConnection? Link { get; set; }

        public void OnAnswer(ClientAnswer answer, bool isLast) => Complete(answer);

        public void OnEnded() => Complete(answer: null);

        public void OnWake()
        {
            // The client has timed out.
            Link?.EndCall(call: 1);
            Complete(answer: null);
        }

        private void Complete(ClientAnswer? answer)
        {
            if (Link is not { } link) return;
            Link = null;
            link.Close();
            callback(answer);
        }
    }
}
