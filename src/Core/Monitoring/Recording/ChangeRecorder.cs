using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Monitoring;

/// <summary>Turns the events of a node into its <see cref="ChangeHistory"/> (paper 4.6).</summary>
/// <remarks>
/// The cluster's topics cannot be used for this, because they need quorum and a disk. The recorder only observes the
/// host and has no effects, so it changes nothing that the node sends or writes, and a simulated node runs without it.
/// <para>
/// This folder records what a node observes, for monitors. <c>ChangeRecorder</c> passes events to a recorder for each
/// subject, such as <c>ViewRecorder</c>, <c>InstanceRecorder</c> and <c>FencingRecorder</c>. <c>ChangeHistory</c> keeps
/// the results, and <c>TopicFollower</c> picks the new events of a topic.
/// </para>
/// </remarks>
internal sealed class ChangeRecorder : IHostObserver
{
    /// <summary>
    /// The age at which a transaction is reported if it is in doubt, that is, if a store still waits for its outcome.
    /// </summary>
    private const int InDoubtReportAgeSeconds = 60;

    private readonly Stack _stack;
    private readonly IHostObserver? _nextObserver;
    private readonly LinkRecorder _links;
    private readonly AttributeRecorder _attributes;
    private readonly IManager _manager;

    // The names of the transactions that have already been reported as in doubt for too long.
    private SortedSet<string> _reportedInDoubt = new(StringComparer.Ordinal);

    // Whether the previous step was that of the resource manager.
    private bool _hasManagerStepped;

    // The revision of the configuration that was recorded last.
    private ulong _revision;

    // The time of the current step, which is also that of the events that it raises.
    private Instant _now;

    /// <param name="nextObserver">Receives all events too.</param>
    public ChangeRecorder(
        Stack stack, ChangeHistory history, IAgentRunner agents, IClock clock, IHostObserver? nextObserver)
    {
        _stack = stack;
        History = history;
        _nextObserver = nextObserver;
        _revision = history.Configuration.Agreed.Number;
        _links = new(history);
        _attributes = new(history);
        _manager = stack.Of<IManager>();
        Views = new(history);
        Fencing = new(history);
        Actions = new(history);
        Instances = new InstanceRecorder(history, agents, clock);
        foreach (var executor in stack.Components.OfType<Executor>()) executor.EnableInstanceChangeEvents();
    }

    public ChangeHistory History { get; }

    public ViewRecorder Views { get; }

    public FencingRecorder Fencing { get; }

    public ActionRecorder Actions { get; }

    /// <summary>Wraps the agent runner. The host must call its agents through it, so that they are recorded.</summary>
    public InstanceRecorder Instances { get; }

    /// <summary>When this incarnation started, in milliseconds since 1970.</summary>
    public long StartedAt { get; private set; }

    /// <summary>Records the input that a component is about to handle.</summary>
    public void OnStep(NodeId node, int component, in Input input)
    {
        _nextObserver?.OnStep(node, component, input);

        // The manager's step may have changed which nodes are in standby or maintenance. This method runs before a
        // step, so that change can only be read now, at the start of the following one.
        if (_hasManagerStepped) _attributes.OnNodeModes(_manager.Standby, _manager.Decisions.Maintenance);
        _now = input.Now;
        _hasManagerStepped = ReferenceEquals(_stack.Components[component], _manager);
        switch (input.Event)
        {
            case Started started when History.Incarnation == 0:
                // Each component gets Started. Only the first is recorded, while the incarnation is still unset.
                History.Incarnation = started.Incarnation;
                StartedAt = History.WallClockMilliseconds;
                Views.StartedAt = _now;
                History.Add(
                    new(ChangeKind.DaemonStarted, History.SelfName, Subject: "", "started",
                        $"{History.SelfName} has started"));
                break;
            case AgentReply reply:
                Instances.OnReply(reply);
                break;
            case Goodbye goodbye:
                Views.OnGoodbye(input.From, goodbye.Incarnation);
                break;
            case DetachGoodbye goodbye:
                Views.OnGoodbye(input.From, goodbye.Incarnation);
                break;
            case Reconfigured { Next.Agreed.Number: var revision } when revision != _revision:
                _revision = revision;
                Actions.OnReconfigured();
                Instances.OnReconfigured();
                Fencing.OnReconfigured();
                History.Add(new(
                    ChangeKind.ConfigurationChanged, History.SelfName, Subject: "", "applied",
                    $"{History.SelfName} has applied revision {revision} of the configuration", Count: (long)revision));
                break;
        }
    }

    public void OnRaised(NodeId node, int component, Event raised)
    {
        _nextObserver?.OnRaised(node, component, raised);
        switch (raised)
        {
            case QuorumDecided decided:
                Views.OnQuorumDecided(decided);
                break;
            case PeerJudged judged:
                _links.OnPeerJudged(judged.Peer, judged.Evidence);
                break;
            case InstanceChanged changed:
                Instances.OnInstanceChanged(changed);
                break;
            case FenceWanted or FenceBegun or FenceEnded or DeviceDoubted or DeviceCheckEnded:
                Fencing.OnRaised(_now, raised);
                break;
            case MirroredEntriesChanged mirrored:
                Fencing.OnEntriesWritten(mirrored.Written);
                Actions.OnEntriesWritten(mirrored.Written);
                break;
            case StateCurrent:
                // The replicated state is up to date, so the topics' entries are new events from now on.
                Actions.Topic.HasCaughtUp = true;
                Fencing.Topic.HasCaughtUp = true;
                break;
            case AttributesChanged changed:
                _attributes.OnAttributesChanged(changed);
                break;
            case GroupSizeChanged(var group, var members):
                History.Add(new(
                    ChangeKind.GroupChanged, History.SelfName, group, members == 0 ? "empty" : "changed",
                    $"group {group} has {members} member{(members == 1 ? "" : "s")}", Count: members));
                break;
            case LeftCluster left:
                var departure = left.Detaches ? "detached" : "left";
                History.Add(new(ChangeKind.DaemonStopped, History.SelfName, Subject: "", departure,
                    $"{History.SelfName} has {departure}"));
                break;
        }
    }

    /// <summary>Returns the transactions in doubt: the oldest first, and those of unknown age last.</summary>
    public IEnumerable<TransactionSummary> ListInDoubtTransactions() =>
        from monitor in _stack.Components.OfType<TransactionMonitor>()
        from transaction in monitor.InDoubt.Take(Inventory.MaxRows)
        select new TransactionSummary(transaction.Name, transaction.IsPrepared, GetAgeSeconds(transaction.BeganAt));

    /// <summary>Returns the seconds since a date and time; null if that is absent or cannot be parsed.</summary>
    private long? GetAgeSeconds(string? beganAt)
    {
        if (beganAt is null) return null;
        if (Resources.Scheduling.DateConditionSyntax.ParseDateTime(beganAt) is not { } beganAtSeconds) return null;
        var nowSeconds = History.WallClockMilliseconds / 1000;
        return Math.Max(0, nowSeconds - beganAtSeconds);
    }

    /// <summary>
    /// Records the changes that result from elapsed time alone: no first quorum yet, and transactions that stay in
    /// doubt.
    /// </summary>
    public void RecordOverdueConditions(Instant now)
    {
        Views.CheckFirstQuorum(now);
        var overdue = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var (name, isPrepared, seconds) in ListInDoubtTransactions())
        {
            if (seconds is not { } age || age < InDoubtReportAgeSeconds) continue;
            var isFirstListing = overdue.Add(name);
            if (!isFirstListing || _reportedInDoubt.Contains(name)) continue;
            History.Add(new(
                ChangeKind.TransactionAged, History.SelfName, name, isPrepared ? "prepared" : "committed",
                $"transaction {name} is in doubt, {age} s after it began", Count: age));
        }
        _reportedInDoubt = overdue;
    }
}
