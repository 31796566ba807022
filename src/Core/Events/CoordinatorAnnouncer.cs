using System.Globalization;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Events;

/// <summary>
/// Publishes views, the liveness of nodes and the sizes of process groups to the cluster's topics (paper 4.8.3). Every
/// member tracks these facts, but only the coordinator publishes them. A lost coordinator may have left some facts
/// unpublished. So in each view the coordinator first commits an empty command as a barrier, after which its copy of
/// the topics is complete. It then compares the topics with what it knows, and publishes what is missing.
/// </summary>
/// <remarks>
/// A topic is "open" while it exists in the replicated state, and nothing is published to one that is not. Each event
/// is one line of <c>name=value</c> fields, called an announcement before it is published.
/// <para>
/// The commands apply only in the view that issued them. So no event of an earlier view can arrive after the
/// comparison, and a coordinator that was partitioned publishes nothing outdated when it returns.
/// </para>
/// </remarks>
/// <param name="node">This node.</param>
/// <param name="topics">This node's copy of the topics.</param>
/// <param name="nodeAnnouncements">Tracks the liveness of the nodes, and creates the announcements about it.</param>
internal sealed class CoordinatorAnnouncer(
    ComponentContext node, TopicReaders topics, NodeAnnouncements nodeAnnouncements)
{
    private const int MaxRecentViews = 64;

    /// <summary>The maximum number of commands in flight, which leaves room for the commands of clients.</summary>
    private const int MaxInFlight = 64;

    // The recent views and the group sizes that this node saw while their topics were open. The coordinator is the
    // oldest member, so no other member has seen more of them.
    private readonly List<(ViewId Id, Announcement News)> _recentViews = [];
    private readonly GroupSizes _groupSizes = new();

    // The last published liveness line of each node, and the last published view. They are kept here because a full
    // topic drops its oldest events.
    private readonly SortedDictionary<string, string> _publishedLiveness = new(StringComparer.Ordinal);
    private ViewId _lastPublishedView = ViewId.None;

    // The events that wait to be submitted, and the limit of that queue, which is set at each comparison.
    private readonly Queue<Announcement> _pending = new();
    private int _maxPending;
    private Phase _phase;

    // The number of submitted commands that have not completed.
    private int _inFlight;

    // Whether the topic of the members' incarnations (Topics.Lives) was open at the last step.
    private bool _isIncarnationTopicOpen;

    private enum Phase
    {
        /// <summary>This node's copy of the topics may lack events, so nothing is queued until a barrier.</summary>
        Unsure,

        /// <summary>The empty barrier command is in flight. Once it is applied, so is everything before it.</summary>
        Asking,

        /// <summary>The comparison with the topics is done, and new events are submitted as they occur.</summary>
        Publishing,
    }

    public static bool IsAnyTopicOpen(TopicReaders topics) =>
        topics.IsOpen(Topics.Membership) || topics.IsOpen(Topics.Liveness) || topics.IsOpen(Topics.Groups)
        || topics.IsOpen(Topics.Lives);

    /// <summary>Discards the queued events, and forces a new comparison with the topics.</summary>
    public void Invalidate()
    {
        _phase = Phase.Unsure;
        _pending.Clear();
    }

    /// <summary>
    /// Queues a change of a node's liveness or a group's size. Outside the publishing phase nothing is queued, because
    /// the next comparison finds the change.
    /// </summary>
    public void Add(Announcement announcement)
    {
        Invariant.That(announcement.Topic is Topics.Liveness or Topics.Groups);
        if (announcement.Topic == Topics.Groups) _groupSizes.OnSizeChanged(announcement);
        if (_phase == Phase.Publishing) _pending.Enqueue(announcement);
        // Drop an overlong queue. The next comparison finds the latest event for each node and group again.
        if (_pending.Count > _maxPending) Invalidate();
        Invariant.That(_pending.Count <= _maxPending);
    }

    /// <summary>Records a published event. Every member does this, because it may be the next coordinator.</summary>
    public void OnEntryWritten(StateEntry entry)
    {
        if (IsEventOf(Topics.Groups, entry)) _groupSizes.OnPublished(entry.Value);
        else if (IsEventOf(Topics.Membership, entry)) _lastPublishedView = ParseViewId(entry.Value);
        else if (IsEventOf(Topics.Liveness, entry)) _publishedLiveness[Announcement.KeyOf(entry.Value)] = entry.Value;
        // The lines of removed nodes must not pile up, so clear the cache when it grows too large. QueueChangedLiveness
        // reads the topic for any node that the cache lacks.
        if (_publishedLiveness.Count > node.Configuration.AllNodes.Count + Topics.MaxEvents) _publishedLiveness.Clear();
    }

    /// <summary>Handles the completion of a submitted command. After the barrier, it starts the comparison.</summary>
    /// <param name="view">The current view; null without quorum.</param>
    public void OnCommandDone(StateOutcome outcome, View? view)
    {
        Invariant.That(_inFlight > 0 && (_phase != Phase.Asking || _inFlight == 1));
        _inFlight--;
        // An unknown outcome means that this node has skipped ahead by fetching a snapshot of the replicated state. Its
        // copy of the topics is updated only later, so another barrier is needed.
        if (outcome == StateOutcome.Unknown) Invalidate();
        else if (_phase == Phase.Asking) QueueMissingEvents(view);
    }

    /// <summary>
    /// Runs after each step of the event service. It records a new view and, on the coordinator, submits the barrier or
    /// the queued events.
    /// </summary>
    /// <param name="view">The current view; null without quorum.</param>
    /// <param name="date">In seconds since 1970.</param>
    public void Advance(View? view, long date, Effects effects)
    {
        Invariant.That(_phase == Phase.Publishing || _pending.Count == 0);
        Invariant.That(_phase == Phase.Unsure || view?.Coordinator == node.Self);
        // Forget what was tracked for the topics that are not open.
        if (!topics.IsOpen(Topics.Groups)) _groupSizes.Clear();
        if (!topics.IsOpen(Topics.Liveness)) _publishedLiveness.Clear();
        if (!topics.IsOpen(Topics.Membership))
        {
            _recentViews.Clear();
            _lastPublishedView = ViewId.None;
        }
        else if (view is not null && !IsLastRecordedView(view))
        {
            RecordView(view);
        }

        // If the topic of the members' incarnations was just opened, it lacks the present members.
        if (!_isIncarnationTopicOpen && topics.IsOpen(Topics.Lives)) Invalidate();
        _isIncarnationTopicOpen = topics.IsOpen(Topics.Lives);
        if (view is null || view.Coordinator != node.Self) return;
        // Only the coordinator gets here. It submits the barrier once all earlier commands have completed.
        if (_phase == Phase.Unsure && _inFlight == 0 && IsAnyTopicOpen(topics))
        {
            _phase = Phase.Asking;
            Submit(StateCommand.Nothing, view, effects);
        }

        while (_inFlight < MaxInFlight && _pending.TryDequeue(out var announcement))
            Submit(announcement.ToCommand(date), view, effects);
    }

    private static bool IsEventOf(string topic, StateEntry entry) =>
        entry.Key.Contains(StateTopic.Separator) && Topics.TopicKeyOf(entry.Key).SequenceEqual(Topics.KeyOf(topic));

    /// <summary>Parses a line that begins with "view=EPOCH.FOUNDER". Returns no view for any other line.</summary>
    private static ViewId ParseViewId(string line)
    {
        if (line.Split('=', '.', ' ') is not ["view", var epochText, var founderText, ..]) return ViewId.None;
        if (!ulong.TryParse(epochText, CultureInfo.InvariantCulture, out var epoch)) return ViewId.None;
        if (!byte.TryParse(founderText, CultureInfo.InvariantCulture, out var founder)) return ViewId.None;
        return new ViewId(epoch, new NodeId(founder));
    }

    private bool IsLastRecordedView(View view) => _recentViews is [.., var last] && last.Id == view.Id;

    /// <summary>Remembers the announcement of a new view, which the next comparison publishes.</summary>
    private void RecordView(View view)
    {
        Invariant.That(_recentViews is not [.., var last] || last.Id.CompareTo(view.Id) < 0);
        var members = string.Join(',', view.Members.Select(member => node.Configuration.NameOf(member.Node)));
        var remotes = "";
        foreach (var remote in view.Remotes)
            remotes += (remotes == "" ? " remotes=" : ",") + node.Configuration.NameOf(remote);
        _recentViews.Add((view.Id, new(Topics.Membership, "view", $"view={view.Id} members={members}{remotes}")));
        if (_recentViews.Count > MaxRecentViews) _recentViews.RemoveAt(0);
        Invalidate();
    }

    /// <summary>Compares the topics with what this node knows, and queues every event that they lack.</summary>
    private void QueueMissingEvents(View? view)
    {
        Invariant.That(_pending.Count == 0 && _inFlight == 0 && view is not null);
        _phase = Phase.Publishing;
        if (_isIncarnationTopicOpen) QueueChangedIncarnations(view);
        var lastViewInTopic = ParseViewId(topics.LastTextOf(Topics.Membership) ?? "");
        // Queue the remembered views that are newer than the last published one.
        foreach (var (id, announcement) in _recentViews)
            if (id.CompareTo(lastViewInTopic) > 0 && id.CompareTo(_lastPublishedView) > 0)
                _pending.Enqueue(announcement);
        foreach (var announcement in _groupSizes.GetUnpublished(GetLastLinesByKey(Topics.Groups)))
            _pending.Enqueue(announcement);
        if (topics.IsOpen(Topics.Liveness)) QueueChangedLiveness(GetLastLinesByKey(Topics.Liveness));
        // Beyond what is missing now, leave room for twice as many new events as a topic holds.
        _maxPending = _pending.Count + 2 * Topics.MaxEvents;
    }

    /// <summary>
    /// Queues the members' incarnations if they differ from the last published ones. Only the current view counts, and
    /// earlier views are not caught up on. The reason: when a two-node cluster splits, both nodes have quorum but only
    /// one can commit, so this node may remember a view that never had any effect.
    /// </summary>
    private void QueueChangedIncarnations(View view)
    {
        Invariant.That(view.Coordinator == node.Self);
        // Sort by node index, because the view's order by age can change while the members stay the same.
        var incarnations =
            from member in view.Members
            orderby member.Node.Index
            select $"{node.Configuration.NameOf(member.Node)}:{member.Incarnation}";
        var line = $"lives={string.Join(',', incarnations)}";
        if (topics.LastTextOf(Topics.Lives) != line) _pending.Enqueue(new(Topics.Lives, "lives", line));
    }

    /// <summary>Queues the liveness of each node whose condition differs from the last published one.</summary>
    private void QueueChangedLiveness(SortedDictionary<string, string> linesInTopic)
    {
        Invariant.That(_phase == Phase.Publishing);
        foreach (var peer in node.Configuration.AllNodes)
        {
            var announcement = nodeAnnouncements.CreateLivenessAnnouncement(peer);
            var key = Announcement.KeyOf(announcement.Text);
            // If nothing was published about the node, only a bad condition is worth an event.
            var wasPublished =
                _publishedLiveness.TryGetValue(key, out var line) || linesInTopic.TryGetValue(key, out line);
            var isNew = wasPublished
                ? line != announcement.Text
                : nodeAnnouncements.ConditionOf(peer) is not (PeerCondition.Alive or PeerCondition.Unknown);
            if (isNew) _pending.Enqueue(announcement);
        }
    }

    /// <summary>Returns the topic's newest line for each key (see <see cref="Announcement.KeyOf"/>).</summary>
    private SortedDictionary<string, string> GetLastLinesByKey(string topic)
    {
        Invariant.That(_inFlight == 0); // Otherwise the topic could lack an event that this node has submitted.
        var lines = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var published in topics.EventsOf(topic)) lines[Announcement.KeyOf(published.Text)] = published.Text;
        return lines;
    }

    private void Submit(StateCommand command, View view, Effects effects)
    {
        Invariant.That(_phase != Phase.Unsure && _inFlight < MaxInFlight);
        _inFlight++;
        effects.Raise(new ComponentCommand(command, this) { OnlyIn = view.Id });
    }
}
