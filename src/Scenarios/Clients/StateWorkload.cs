using System.Globalization;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload that reads, writes and compares-and-swaps registers in the replicated state. MODEL: each operation uses a
/// new client on a node whose daemon is running, and is refused immediately if there is no such node. A client whose
/// daemon ends or does not answer never learns the outcome of its operation.
/// </summary>
internal sealed class StateWorkload : IClientWorkload
{
    /// <summary>The maximum length of the history. The clients stop when it is reached.</summary>
    private const int MaxOperations = 100_000;

    /// <summary>The latency from a client to the daemon of its node.</summary>
    private static readonly SpanDistribution Latency =
        SpanDistribution.Uniform(TimeSpan.FromMicroseconds(20), TimeSpan.FromMicroseconds(200));

    private readonly IClientEnvironment _environment;
    private readonly Workload _settings;
    private readonly KvHistory _history;
    private readonly long _endTicks;

    // The value for the latest operation. Each operation gets a new one, so a read shows which write it has seen.
    private long _lastValue;

    public StateWorkload(IClientEnvironment environment, Workload workload, bool keepsLatencies)
    {
        _environment = environment;
        _settings = workload;
        _history = new KvHistory(environment, workload.Id, keepsLatencies);
        _endTicks = workload.Until?.Ticks ?? long.MaxValue;
    }

    public KvHistory RecordedHistory => _history;

    public string Id => _settings.Id;

    /// <summary>Whether the workload has no end to wait for, or its last operations have had time to finish.</summary>
    public bool IsFinished =>
        _settings.Until is not { } until || _environment.Now >= (until + _settings.Timeout * 2).Ticks;

    public void Begin()
    {
        for (var i = 0; i < _settings.Clients; i++)
        {
            var random = new RandomSource(_environment.Choices, "workload", $"{Id}/{i}");
            ScheduleNextOperation(new KvClient(i, random, _settings.Keys), _settings.From.Ticks);
        }
    }

    /// <summary>Schedules the client's next operation after a think time.</summary>
    private void ScheduleNextOperation(KvClient client, long minimumDelay) =>
        _environment.ScheduleWake(
            minimumDelay + client.RandomSource.Draw(_settings.Think), new ThinkTimer(this, client));

    private void StartOperation(KvClient client)
    {
        var now = _environment.Now;
        if (now >= _endTicks || _history.History.Operations.Count >= MaxOperations) return;
        _lastValue++;
        var request = client.CreateRequest(now, _lastValue);
        _history.RecordInvocation(request);
        if (_environment.PickRunningNode(client.RandomSource) is { } node) new Operation(this, request).Begin(node);
        else CompleteOperation(request, EntryType.Fail, "refused");
    }

    private void CompleteOperation(KvRequest request, EntryType type, string error = "")
    {
        var client = request.Client;
        Invariant.That(client.PendingRequest == request);
        client.PendingRequest = null;
        if (type == EntryType.Ok) client.RememberResult(request);
        _history.RecordCompletion(request, type, error);
        // Info is Jepsen's name for an unknown outcome. Such an operation may still take effect later, so the client
        // continues under a new process number, which no other client uses.
        if (type == EntryType.Info) client.Process += _settings.Clients;
        ScheduleNextOperation(client, minimumDelay: 0);
    }

    /// <summary>The timer that ends a client's think time.</summary>
    private sealed class ThinkTimer(StateWorkload workload, KvClient client) : ITimerTarget
    {
        public void OnWake() => workload.StartOperation(client);
    }

    /// <summary>One operation, as a client of its own.</summary>
    private sealed class Operation(StateWorkload workload, KvRequest request) : ITimedClient
    {
        // A compare-and-set compares the entry's revision, not its value.
        private readonly long _expectedRevision = (long)request.Client.Revisions[request.Key];
        private IClientConnection? _connection;
        private bool _hasEnded;

        public void Begin(NodeId node)
        {
            _connection = workload._environment.Connect(node, this);
            _connection.Send(call: 1, BuildRequest(), request.Client.RandomSource.Draw(Latency));
            // A node normally times a change out by itself, but a frozen node cannot, so the client has a timeout too.
            workload._environment.ScheduleWake(workload._settings.Timeout.Ticks * 3 / 2, this);
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            switch (answer)
            {
                case StateTold response:
                    var entry = response.Entries.Count > 0 ? response.Entries[0] : default;
                    request.Result = entry.Key is null ? null : DecodeValue(entry);
                    request.Revision = entry.Changed;
                    Complete(EntryType.Ok);
                    break;
                case StateChanged { Result: var result }:
                    request.Revision = result.Revision;
                    request.IsRefused = result.Outcome == StateOutcome.Conflict;
                    var type = result.Outcome switch
                    {
                        StateOutcome.Done => EntryType.Ok,
                        StateOutcome.Unknown => EntryType.Info,
                        _ => EntryType.Fail,
                    };
                    Complete(type, type == EntryType.Ok ? "" : result.Outcome.ToString().ToLowerInvariant());
                    break;
            }
        }

        public void OnEnded() => Complete(EntryType.Info, "the node ended");

        /// <summary>
        /// Handles the client's timeout. An unanswered read has no effect, but the outcome of a change is unknown.
        /// </summary>
        public void OnWake()
        {
            if (_hasEnded) return;
            _connection?.EndCall(call: 1);
            Complete(EntryType.Info, "timeout");
        }

        private ClientRequest BuildRequest()
        {
            var key = $"k{request.Key}";
            if (request.Function == KvFunction.Read)
                return new ReadState(key, IsPrefix: false, IsNewest: true, IsWatch: false, After: 0);
            StateCondition[] conditions =
                request.Function == KvFunction.Cas ? [new StateCondition(key, (ulong)_expectedRevision)] : [];
            return new ChangeState(
                conditions, [EncodeValue(key, request.NewValue)], Once: "", workload._settings.Timeout);
        }

        /// <summary>
        /// Encodes a value as text, an integer or bytes, depending on its remainder when divided by three. So each
        /// register holds all three types over time, and a reader can tell which type a value must have.
        /// </summary>
        private static StateWrite EncodeValue(string key, long value) => (value % 3) switch
        {
            0 => new StateWrite(key, value.ToString(CultureInfo.InvariantCulture)),
            1 => new StateWrite(key, null, Integer: value),
            _ => new StateWrite(key, null, new Payload(BitConverter.GetBytes(value))),
        };

        /// <summary>
        /// Decodes a value. If it has another type than it was written with, the result is negative. No client writes
        /// a negative value, so the check of the history then fails.
        /// </summary>
        private static long DecodeValue(EntryTold entry) => entry.Type switch
        {
            StateType.Text =>
                NegateIfWrongType(long.Parse(entry.Value, CultureInfo.InvariantCulture), expectedRemainder: 0),
            StateType.Integer => NegateIfWrongType(entry.Integer, expectedRemainder: 1),
            _ => NegateIfWrongType(BitConverter.ToInt64(entry.Bytes.Bytes.Span), expectedRemainder: 2),
        };

        /// <summary>Returns the value if it has the remainder that its type implies, and else its negation.</summary>
        private static long NegateIfWrongType(long value, int expectedRemainder) =>
            value % 3 == expectedRemainder ? value : -value;

        private void Complete(EntryType type, string error = "")
        {
            if (_hasEnded) return;
            _hasEnded = true;
            _connection?.Close();
            workload.CompleteOperation(request, type, error);
        }
    }
}
