using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Events;

/// <summary>
/// Events (paper 4.8.3): clients and components publish to topics, and clients on all nodes read the same events in the
/// same order. Filters, priorities, retention and the marker for lost events follow the SAF Event Service.
/// </summary>
/// <remarks>
/// The replicated state keeps the events (<see cref="TopicLog"/>). An event's retention is how long it is kept. The
/// replicated state has no clock, so the coordinator submits a command when a retention has expired. A "date" in this
/// file is a time in seconds since 1970.
/// <para>
/// The cluster also publishes to topics of its own. Such an event is one line of text, and is called an announcement.
/// Most of these topics get events only while they are "open", which means that a client has created them. A
/// <see cref="LastingEvent"/> is a component's event that must not be lost, even if the replicated state is full.
/// </para>
/// <para>
/// This folder implements topics of events on the replicated state. <c>EventService</c> serves the clients,
/// <c>TopicProcedure</c> and <c>TopicLog</c> store the events, and <c>TopicReaders</c> delivers them on each node.
/// <c>ClusterTopic</c> lists the cluster's own topics, to which <c>CoordinatorAnnouncer</c> and
/// <c>StateChangePublisher</c> publish.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class EventService(ComponentContext node) : IEvents, IDescribed
{
    /// <summary>The most topics whose old events are cleared in one second.</summary>
    private const int MaxTopicsClearedPerSecond = 64;

    /// <summary>The longest wait for the end of a retention, in seconds. The timer is then set anew.</summary>
    private const int MaxRetentionWaitSeconds = 3600;

    /// <summary>The value of the retention timer's date while no such timer is pending.</summary>
    private const long NoTimer = long.MaxValue;

    private readonly NodeAnnouncements _nodeAnnouncements = new(node);

    // Null until the cluster has a topic, or a client asks for one.
    private TopicReaders? _readers;

    // Null until one of the topics that the coordinator publishes to is open.
    private CoordinatorAnnouncer? _coordinatorAnnouncer;

    // The announcements for Topics.Nodes, about this node's daemon, groups and peers; null until there is one.
    private AnnouncementQueue? _nodeTopicQueue;

    // The lines for the audit topic; null until an operator gives a command on this node.
    private AnnouncementQueue? _auditQueue;

    // Both in seconds since 1970: the date at which this node's clock was zero, and the current date.
    private long _clockOriginDate;
    private long _currentDate;

    // The date at which the pending retention timer fires.
    private long _retentionTimerDate = NoTimer;

    // The current view; null without quorum.
    private View? _quorateView;
    private bool _isLeaving;

    /// <summary>The procedure of the replicated state that stores the topics.</summary>
    public static StateProcedure Procedure { get; } = new TopicProcedure();

    public static ComponentKind Kind { get; } = new("events", "replicated", Family: 26)
    {
        Interface = typeof(IEvents),
        Create = context => new EventService(context),
        Messages = [PublishEvent.Wire, UseTopic.Wire, ReadEvents.Wire, EventsTold.Wire],
        Hears =
        [
            typeof(MirroredEntriesChanged), typeof(QuorumDecided), typeof(LeaveBegun), typeof(CallEnded),
            typeof(GroupSizeChanged), typeof(GroupQuorumDecided), typeof(TopicNews), typeof(LastingEvent),
            typeof(ComponentCommandDone), typeof(PeerJudged), typeof(ConfigurationDiffers), typeof(CommandAudited),
        ],
        Raises = [typeof(ProgramCommand), typeof(ComponentCommand), typeof(LastingEventKept), typeof(NodeNewsWanted)],
        Commands =
        [
            typeof(PublishEvent), typeof(UseTopic), typeof(ReadEvents), typeof(CallEnded), typeof(CommandAudited),
        ],
    };

    /// <summary>How many clients on this node wait for events.</summary>
    public int Programs => _readers?.WaitingCount ?? 0;

    private TopicReaders Readers => _readers ??= new TopicReaders(node);

    private bool IsCoordinator => _quorateView?.Coordinator == node.Self;

    public void Step(in Input input, Effects effects)
    {
        _currentDate = _clockOriginDate + input.Now.Ticks / TimeSpan.TicksPerSecond;
        switch (input.Event)
        {
            case Started started:
                // The origin was still zero above, so at this point _currentDate is only the reading of the clock.
                _clockOriginDate = started.Date - _currentDate;
                break;
            case MirroredEntriesChanged changed:
                OnEntriesChanged(changed, effects);
                break;
            case ComponentCommandDone { Purpose: CoordinatorAnnouncer announcer } done:
                announcer.OnCommandDone(done.Result.Outcome, _quorateView);
                break;
            case ComponentCommandDone { Purpose: AnnouncementQueue queue }:
                queue.OnCommandDone(effects);
                break;
            case PeerJudged judged:
                OnPeerJudged(judged);
                break;
            case GroupSizeChanged(var group, var members) when IsOpen(Topics.Groups):
                _coordinatorAnnouncer?.Add(
                    new(Topics.Groups, "members", $"group={StateTopic.Quote(group)} members={members}"));
                break;
            case QuorumDecided decided:
                OnQuorumDecided(decided, effects);
                break;
            case LastingEvent lasting:
                SubmitLastingEvent(lasting, effects);
                break;
            case ComponentCommandDone { Purpose: LastingEvent lasting } done:
                OnLastingEventDone(lasting, done.Result.Outcome, effects);
                break;
            case RetentionDue due when due.At == _retentionTimerDate:
                OnRetentionDue(effects);
                break;
            case LeaveBegun:
                OnLeaveBegun(input, effects);
                break;
            case CallEnded ended:
                _readers?.CancelRead(ended.Call);
                break;
            case ClientRequest request:
                OnRequest(request, effects);
                break;
            default:
                AnnounceEvent(input.Event, effects);
                break;
        }

        if (_isLeaving) _readers?.AnswerAllOnLeave(effects);
        Invariant.That(!_isLeaving || Programs == 0);
        _coordinatorAnnouncer?.Advance(_quorateView, _currentDate, effects);
        if (_readers is not null && IsCoordinator) ScheduleRetentionTimer(effects);
    }

    private void OnLeaveBegun(in Input input, Effects effects)
    {
        if (!_isLeaving) AnnounceEvent(input.Event, effects);
        _isLeaving = true;
    }

    public IReadOnlyList<EventTold> EventsOf(string topic) => LastEventsOf(topic, int.MaxValue);

    public IReadOnlyList<EventTold> LastEventsOf(string topic, int count) => _readers?.EventsOf(topic, count) ?? [];

    public void Describe(StateText state) => state.Add("programs that wait for events", Programs);

    /// <summary>Returns the reason why a request is invalid, or null if it is valid.</summary>
    private static string? FindRequestError(ClientRequest request) => request switch
    {
        // IsMeant tells whether the name is one of the cluster's own.
        PublishEvent publish when ClusterEntry.IsMeant(publish.Topic) =>
            $"only the cluster publishes to topics that begin with '{ClusterEntry.Prefix}'",
        PublishEvent { Priority: < 0 or > Topics.LowestPriority }
            or ReadEvents { Priority: < 0 or > Topics.LowestPriority } => "a priority is from 0, the highest, to 3",
        PublishEvent { Bytes: not null, Text: not "" } => "an event carries a text or bytes, not both",
        PublishEvent { Retention: { } retention } when retention < TimeSpan.Zero || retention > Topics.MaxRetention =>
            "a retention is from zero to ten years",
        UseTopic { Act: TopicAct.Unlink } use when ClusterEntry.IsMeant(use.Topic) =>
            "the topics of the cluster keep their names",
        UseTopic { Topic: Topics.Audit, Act: TopicAct.Clear or TopicAct.Remove } => "the audit trail cannot be erased",
        // In Topics.Lives, the number of an event is the sequence number of a membership.
        UseTopic { Topic: Topics.Lives, Act: TopicAct.Clear or TopicAct.Remove } => "the sequence must have no gaps",
        UseTopic { Act: TopicAct.Acknowledge or TopicAct.Forget, Cursor: "" } => "a cursor needs a name",
        ReadEvents read when read.Subjects.Any(HasInnerWildcard) =>
            "a '*' stands only at the beginning or the end of a filter",
        PublishEvent publish => Topics.FindNameError(publish.Topic),
        UseTopic use => Topics.FindNameError(use.Topic),
        ReadEvents read when NamesTopicTwice(read) =>
            "a reader names each topic once",
        ReadEvents read =>
            read.Places.Select(place => Topics.FindNameError(place.Topic)).OfType<string>().FirstOrDefault(),
        _ => null,
    };

    private static bool HasInnerWildcard(string filter) => filter is [_, .. var middle, _] && middle.Contains('*');

    /// <summary>Whether a topic occurs twice among the reader's positions ("places").</summary>
    private static bool NamesTopicTwice(ReadEvents read) =>
        read.Places.DistinctBy(place => place.Topic).Count() < read.Places.Count();

    /// <summary>
    /// Creates the command that applies a call to the topic with that key. <paramref name="idempotencyKey"/> is an
    /// idempotency key, so that a repeated command takes effect only once.
    /// </summary>
    private static StateCommand CreateCallCommand(string key, TopicCall call, string idempotencyKey = "") =>
        new(Conditions: [], [new StateAction(StateActionKind.Call, key, Data: call.Pack())], idempotencyKey);

    private void OnPeerJudged(PeerJudged judged)
    {
        var hasChanged = _nodeAnnouncements.UpdateCondition(judged);
        if (hasChanged && IsOpen(Topics.Liveness) && node.Knows(judged.Peer))
            _coordinatorAnnouncer?.Add(_nodeAnnouncements.CreateLivenessAnnouncement(judged.Peer));
    }

    /// <summary>
    /// Confirms a lasting event, or submits it again if the outcome is unknown. Its id prevents a duplicate.
    /// </summary>
    private void OnLastingEventDone(LastingEvent lasting, StateOutcome outcome, Effects effects)
    {
        if (outcome == StateOutcome.Unknown) SubmitLastingEvent(lasting, effects);
        else effects.Raise(new LastingEventKept());
    }

    private void OnEntriesChanged(MirroredEntriesChanged changed, Effects effects)
    {
        Invariant.That(_coordinatorAnnouncer is null || _readers is not null);
        var wasOpen = IsOpen(Topics.Nodes);
        Readers.OnEntriesChanged(changed, effects);
        var isOpen = IsOpen(Topics.Nodes);
        // Other components produce lines for that topic only while it is open.
        if (wasOpen != isOpen) effects.Raise(new NodeNewsWanted(isOpen));
        if (!isOpen) _nodeTopicQueue?.Clear();

        // Create the announcer when the first of its topics opens, and pass it the written entries.
        if (_coordinatorAnnouncer is null && CoordinatorAnnouncer.IsAnyTopicOpen(Readers))
            _coordinatorAnnouncer = new CoordinatorAnnouncer(node, Readers, _nodeAnnouncements);
        if (_coordinatorAnnouncer is null) return;
        foreach (var entry in changed.Written) _coordinatorAnnouncer.OnEntryWritten(entry);
    }

    private void OnRequest(ClientRequest request, Effects effects)
    {
        Invariant.That(request is PublishEvent or UseTopic or ReadEvents);
        switch (request)
        {
            case not null when FindRequestError(request) is { } error:
                effects.Answer(request.Call, new ProgramRefused(RefusalReason.Invalid, error));
                break;
            case PublishEvent publish:
                SubmitClientEvent(publish, effects);
                break;
            case UseTopic use:
                var topicCall = new TopicCall(use.Act, use.Cursor, use.Number, Now: 0, use.Generation);
                var command = CreateCallCommand(Topics.KeyOf(use.Topic), topicCall, use.Once);
                effects.Raise(new ProgramCommand(command with { Session = use.Session }, use.Call, use.Patience));
                break;
            case ReadEvents read:
                Readers.Read(read, effects);
                break;
        }
    }

    /// <summary>Submits a client's event to the replicated state, which then answers the client.</summary>
    private void SubmitClientEvent(PublishEvent publish, Effects effects)
    {
        // Add two seconds, because the date and the retention are both truncated and the event must not expire early.
        // Zero means that it never expires.
        var expiryDate =
            publish.Retention is { } retention ? _currentDate + retention.Ticks / TimeSpan.TicksPerSecond + 2 : 0;
        // A restricted client, which is not an administrator, may publish only to a topic that exists.
        var header = new EventHeader(
            publish.Subject, publish.Publisher, publish.Priority, _currentDate, expiryDate, Node: null,
            publish.Generation, IsBinary: publish.Bytes is not null, Reference: publish.Reference,
            NeedsTopic: publish.IsRestricted);
        var text = publish.Bytes is { } binary ? Convert.ToBase64String(binary.Bytes.Span) : publish.Text;
        var command = header.ToPublishCommand(publish.Topic, text, publish.Once) with { Session = publish.Session };
        effects.Raise(new ProgramCommand(command, publish.Call, publish.Patience));
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        Invariant.That(decided.View.Contains(node.Self));
        _quorateView = decided.Quorate ? decided.View : null;
        _coordinatorAnnouncer?.Invalidate();
        var quorumRegained = _nodeAnnouncements.TrackQuorum(decided, _currentDate);
        if (quorumRegained is not null && IsOpen(Topics.Quorum))
            effects.Raise(new ProgramCommand(quorumRegained.ToCommand(_currentDate)));
    }

    /// <summary>Publishes the audit line or the announcement for an event of this node, if it has one.</summary>
    private void AnnounceEvent(Event @event, Effects effects)
    {
        if (@event is CommandAudited command) QueueAuditLine(command, effects);
        if (CreateAnnouncement(@event) is not { } announcement) return;
        Invariant.That(IsOpen(announcement.Topic)); // Otherwise the event would open the topic.
        if (announcement.Topic != Topics.Nodes)
        {
            // Submit the line directly. A ProgramCommand without a call has no client that waits for the result.
            effects.Raise(new ProgramCommand(announcement.ToCommand(_currentDate)));
            return;
        }

        // Announcements for this topic can come in bursts, so a queue limits how many are submitted at once.
        _nodeTopicQueue ??= new();
        _nodeTopicQueue.Add(announcement.ToCommand(_currentDate), effects);
    }

    /// <summary>
    /// Queues the audit line for an operator's command. The command does not wait for it, because commands must work
    /// without quorum.
    /// </summary>
    private void QueueAuditLine(CommandAudited command, Effects effects)
    {
        // The line has the time in milliseconds since 1970.
        var line = $"at={command.Date * 1000} node={node.Configuration.NameOf(node.Self)} "
            + $"user={StateTopic.Quote(command.User)} command={StateTopic.Quote(command.Command)} "
            + $"outcome={StateTopic.Quote(command.Outcome)}";
        // A full topic drops its lowest priority first, so other users cannot push out the administrators' lines.
        var priority = command.IsRestricted ? Topics.LowestPriority : 0;
        var header = new EventHeader("command", command.User, priority, command.Date);
        _auditQueue ??= new();
        _auditQueue.Add(header.ToPublishCommand(Topics.Audit, line), effects);
    }

    /// <summary>
    /// Returns the line that this node publishes about itself for an event. Null if there is none, or its topic is not
    /// open.
    /// </summary>
    private Announcement? CreateAnnouncement(Event @event) => @event switch
    {
        TopicNews update when IsOpen(update.TopicName) => update.ToAnnouncement(node),
        LeaveBegun when IsOpen(Topics.Nodes) => Announcement.CreateForPart(node, "daemon", name: "", "leaving"),
        GroupQuorumDecided(var group, var isQuorate, _) when IsOpen(Topics.Nodes) =>
            Announcement.CreateForPart(node, "group", group, isQuorate ? "quorate" : "inquorate"),
        ConfigurationDiffers differs when IsOpen(Topics.Nodes) && node.Knows(differs.Node) =>
            Announcement.CreateForPart(
                node, "peer", node.Configuration.NameOf(differs.Node), differs.IsKeptOut ? "kept-out" : "differs"),
        _ => null,
    };

    /// <summary>Sets the timer for the next end of a retention, unless a pending timer fires by then.</summary>
    private void ScheduleRetentionTimer(Effects effects)
    {
        Invariant.That(IsCoordinator);
        if (Readers.NextExpiry is not { } nextExpiry) return;
        var timerDate = Math.Clamp(nextExpiry, _currentDate + 1, _currentDate + MaxRetentionWaitSeconds);
        if (timerDate >= _retentionTimerDate) return;
        _retentionTimerDate = timerDate;
        effects.After(TimeSpan.FromSeconds(timerDate - _currentDate), new RetentionDue(timerDate));
    }

    private void OnRetentionDue(Effects effects)
    {
        Invariant.That(_readers is not null && _retentionTimerDate < NoTimer);
        _retentionTimerDate = NoTimer;
        if (!IsCoordinator) return;
        foreach (var key in Readers.GetTopicsWithExpiredEvents(_currentDate).Take(MaxTopicsClearedPerSecond))
        {
            var clearExpired = new TopicCall(TopicAct.Clear, Cursor: "", Number: null, _currentDate);
            effects.Raise(new ProgramCommand(CreateCallCommand(key, clearExpired)));
        }
    }

    private void SubmitLastingEvent(LastingEvent lasting, Effects effects)
    {
        // The event's topic is one of the cluster's own, but not one that mirrors changes of the replicated state.
        Invariant.That(ClusterTopic.Find(lasting.Topic) is { Follows: null } && lasting.Id != "");
        var header = new EventHeader(lasting.Subject, lasting.Id, Priority: 0, _currentDate, IsLasting: true);
        effects.Raise(new ComponentCommand(header.ToPublishCommand(lasting.Topic, lasting.Text), lasting));
    }

    private bool IsOpen(string topic) => _readers?.IsOpen(topic) == true;
}
