using System.Globalization;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Events;

/// <summary>
/// Publishes views, the liveness of nodes and the sizes of process groups to the cluster's topics (paper 4.8.3). Every
/// member tracks these facts, but only the coordinator publishes them. In each view the coordinator first commits an
/// empty command as a barrier, then compares the topics with what it knows and publishes what is missing. So the loss
/// of a coordinator leaves no gap.
/// </summary>
/// <remarks>
/// The commands apply only in the view that issued them. So no event of an earlier view can arrive after the
/// comparison, and a coordinator that was partitioned publishes nothing outdated when it returns.
/// </remarks>
internal sealed class CoordinatorAnnouncer(ComponentContext node, TopicReaders topics, NodeAnnouncements nodes)
{
    private const int MaxViews = 64;

    /// <summary>The maximum number of commands in flight, which leaves room for the commands of clients.</summary>
    private const int Window = 64;

    // The recent views and the group sizes that this node saw while their topics were open. The coordinator, as the
    // oldest member, has seen the most.
    private readonly List<(ViewId Id, Announcement News)> _views = [];
    private readonly GroupSizes _sizes = new();

    // The last published liveness line of each node, and the last published view. They are kept here because the
    // topics may have dropped those events.
    private readonly SortedDictionary<string, string> _judgements = new(StringComparer.Ordinal);
    private ViewId _published = ViewId.None;

    // The events that wait to be submitted, and the limit of that queue, which is set at each comparison.
    private readonly Queue<Announcement> _due = new();
    private int _mostDue;
    private Phase _phase;
    private int _underWay;

    // Whether the topic of the members' incarnations (Topics.Lives) was open at the last step.
    private bool _numbersIncarnations;

    private enum Phase
    {
        /// <summary>This node's copy of the topics may lack events.</summary>
        Unsure,

        /// <summary>The empty barrier command is in flight. Once it is applied, so is everything before it.</summary>
        Asking,

        /// <summary>The comparison with the topics is done, and new events are submitted as they occur.</summary>
        Publishing,
    }

    public static bool IsWanted(TopicReaders topics) =>
        topics.IsOpen(Topics.Membership) || topics.IsOpen(Topics.Liveness) || topics.IsOpen(Topics.Groups)
        || topics.IsOpen(Topics.Lives);

    /// <summary>Discards the queued events, and forces a new comparison with the topics.</summary>
    public void Invalidate()
    {
        _phase = Phase.Unsure;
        _due.Clear();
    }

    /// <summary>
    /// Queues a change of a node's liveness or a group's size. Outside the publishing phase nothing is queued, because
    /// the next comparison finds the change.
    /// </summary>
    public void Add(Announcement announcement)
    {
        Invariant.That(announcement.Topic is Topics.Liveness or Topics.Groups);
        if (announcement.Topic == Topics.Groups) _sizes.OnChanged(announcement);
        if (_phase == Phase.Publishing) _due.Enqueue(announcement);
        // Drop an overlong queue. The next comparison finds the latest event for each node and group again.
        if (_due.Count > _mostDue) Invalidate();
        Invariant.That(_due.Count <= _mostDue);
    }

    /// <summary>Records a published event. Every member does this, because it may be the next coordinator.</summary>
    public void OnWritten(StateEntry entry)
    {
        if (IsEventOf(Topics.Groups, entry)) _sizes.OnPublished(entry.Value);
        else if (IsEventOf(Topics.Membership, entry)) _published = ViewOf(entry.Value);
        else if (IsEventOf(Topics.Liveness, entry)) _judgements[Announcement.KeyOf(entry.Value)] = entry.Value;
        // The names of removed nodes must not pile up.
        if (_judgements.Count > node.Configuration.AllNodes.Count + Topics.MaxEvents) _judgements.Clear();
    }

    /// <summary>Handles the completion of a submitted command. After the barrier, it starts the comparison.</summary>
    /// <param name="view">The current view; null without quorum.</param>
    public void OnDone(StateOutcome outcome, View? view)
    {
        Invariant.That(_underWay > 0 && (_phase != Phase.Asking || _underWay == 1));
        _underWay--;
        // An unknown outcome means that this node has fetched a snapshot, and its copy of the topics is updated later.
        if (outcome == StateOutcome.Unknown) Invalidate();
        else if (_phase == Phase.Asking) Compare(view);
    }

    /// <summary>
    /// Runs after each step of the event service. It records a new view and, on the coordinator, submits the barrier or
    /// the queued events.
    /// </summary>
    /// <param name="view">The current view; null without quorum.</param>
    /// <param name="date">In seconds since 1970.</param>
    public void Advance(View? view, long date, Effects effects)
    {
        Invariant.That(_phase == Phase.Publishing || _due.Count == 0);
        Invariant.That(_phase == Phase.Unsure || view?.Coordinator == node.Self);
        if (!topics.IsOpen(Topics.Groups)) _sizes.Clear();
        if (!topics.IsOpen(Topics.Liveness)) _judgements.Clear();
        if (!topics.IsOpen(Topics.Membership))
        {
            _views.Clear();
            _published = ViewId.None;
        }
        else if (view is not null && (_views is not [.., var last] || last.Id != view.Id))
        {
            Remember(view);
        }

        // If the topic of the members' incarnations was just opened, it lacks the present members.
        if (!_numbersIncarnations && topics.IsOpen(Topics.Lives)) Invalidate();
        _numbersIncarnations = topics.IsOpen(Topics.Lives);
        if (view is null || view.Coordinator != node.Self) return;
        if (_phase == Phase.Unsure && _underWay == 0 && IsWanted(topics))
        {
            _phase = Phase.Asking;
            Submit(StateCommand.Nothing, view, effects);
        }

        while (_underWay < Window && _due.TryDequeue(out var announcement))
            Submit(announcement.ToCommand(date), view, effects);
    }

    private static bool IsEventOf(string topic, StateEntry entry) =>
        entry.Key.Contains(StateTopic.Separator) && Topics.TopicOf(entry.Key).SequenceEqual(Topics.KeyOf(topic));

    /// <summary>Parses a line that begins with "view=EPOCH.FOUNDER". Returns no view for any other line.</summary>
    private static ViewId ViewOf(string line)
    {
        if (line.Split('=', '.', ' ') is not ["view", var first, var second, ..]) return ViewId.None;
        if (!ulong.TryParse(first, CultureInfo.InvariantCulture, out var epoch)) return ViewId.None;
        if (!byte.TryParse(second, CultureInfo.InvariantCulture, out var founder)) return ViewId.None;
        return new ViewId(epoch, new NodeId(founder));
    }

    private void Remember(View view)
    {
        Invariant.That(_views is not [.., var last] || last.Id.CompareTo(view.Id) < 0);
        var members = string.Join(',', view.Members.Select(member => node.Configuration.NameOf(member.Node)));
        var remotes = "";
        foreach (var remote in view.Remotes)
            remotes += (remotes == "" ? " remotes=" : ",") + node.Configuration.NameOf(remote);
        _views.Add((view.Id, new(Topics.Membership, "view", $"view={view.Id} members={members}{remotes}")));
        if (_views.Count > MaxViews) _views.RemoveAt(0);
        Invalidate();
    }

    /// <summary>Compares the topics with what this node knows, and queues every event that they lack.</summary>
    private void Compare(View? view)
    {
        Invariant.That(_due.Count == 0 && _underWay == 0 && view is not null);
        _phase = Phase.Publishing;
        if (_numbersIncarnations) CompareIncarnations(view);
        var published = ViewOf(topics.LastTextOf(Topics.Membership) ?? "");
        foreach (var (id, announcement) in _views)
            if (id.CompareTo(published) > 0 && id.CompareTo(_published) > 0)
                _due.Enqueue(announcement);
        foreach (var announcement in _sizes.Unpublished(LastLinesOf(Topics.Groups))) _due.Enqueue(announcement);
        if (topics.IsOpen(Topics.Liveness)) CompareNodes(LastLinesOf(Topics.Liveness));
        _mostDue = _due.Count + 2 * Topics.MaxEvents;
    }

    /// <summary>
    /// Queues the members' incarnations if they differ from the last published ones. Earlier views are not published
    /// retroactively: each half of a pair has quorum, and only the log shows which of them could act.
    /// </summary>
    private void CompareIncarnations(View view)
    {
        Invariant.That(view.Coordinator == node.Self);
        // Sort by number, not by age, because a view that only changes the coordinator is not a new membership.
        var incarnations =
            from member in view.Members
            orderby member.Node.Index
            select $"{node.Configuration.NameOf(member.Node)}:{member.Incarnation}";
        var line = $"lives={string.Join(',', incarnations)}";
        if (topics.LastTextOf(Topics.Lives) != line) _due.Enqueue(new(Topics.Lives, "lives", line));
    }

    /// <summary>Queues the liveness of each node whose condition differs from the last published one.</summary>
    private void CompareNodes(SortedDictionary<string, string> announced)
    {
        Invariant.That(_phase == Phase.Publishing);
        foreach (var each in node.Configuration.AllNodes)
        {
            var announcement = nodes.JudgementOf(each);
            var key = Announcement.KeyOf(announcement.Text);
            // If nothing was published about the node, only a bad condition is worth an event.
            var wasPublished = _judgements.TryGetValue(key, out var line) || announced.TryGetValue(key, out line);
            var isNew = wasPublished
                ? line != announcement.Text
                : nodes.ConditionOf(each) is not (PeerCondition.Alive or PeerCondition.Unknown);
            if (isNew) _due.Enqueue(announcement);
        }
    }

    /// <summary>Returns the topic's newest line for each key (see <see cref="Announcement.KeyOf"/>).</summary>
    private SortedDictionary<string, string> LastLinesOf(string topic)
    {
        Invariant.That(_underWay == 0); // Otherwise the topic could lack an event that this node has submitted.
        var lines = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var published in topics.EventsOf(topic)) lines[Announcement.KeyOf(published.Text)] = published.Text;
        return lines;
    }

    private void Submit(StateCommand command, View view, Effects effects)
    {
        Invariant.That(_phase != Phase.Unsure && _underWay < Window);
        _underWay++;
        effects.Raise(new ComponentCommand(command, this) { OnlyIn = view.Id });
    }
}
