using System.Globalization;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// Tracks the life-cycle stages (learner, voter, removed) of the other nodes, as stored in the replicated state (paper
/// 4.7). It probes learners and answers removed nodes. When a change has ended it settles the change's entries: it
/// rewrites them to reflect whether the revision was committed.
/// </summary>
/// <remarks>
/// This folder follows each node from learner to voter to removed. <c>NodeStageTracker</c> tracks the other nodes, and
/// <c>LocalStageTracker</c> tracks this one. <c>LearnerConnectivityCheck</c> tests a new node before it votes,
/// <c>Tombstones</c> records removed nodes, and <c>ResourceStartHold</c> delays starts while a removed node may still
/// run resources.
/// </remarks>
internal sealed class NodeStageTracker(ChangeContext context, RevisionFollower follower)
{
    // The stage entries of the other nodes, by key.
    private readonly SortedList<string, Known> _entries = new(StringComparer.Ordinal);

    // What the network was last told: the learners and removed nodes to reach, and the old keys of the removed ones.
    private NodeContact[] _outsiders = [];
    private RemovedNodeKey[] _removedNodeKeys = [];
    private bool _acceptsStrangers;

    // By member: the incarnation that has stored its own removal as it left.
    private readonly ulong[] _removalStoredByIncarnation = new ulong[NodeSet.Capacity];

    // Whether a write that settles an entry is in progress.
    private bool _isSettling;

    // Whether the timer has fired since the last call of Advance.
    private bool _hasTimerFired;
    private long _timerId;

    /// <summary>The node whose removal is under way, if any.</summary>
    public NodeId? NodeBeingRemoved { get; set; }

    /// <summary>The entries of the removed nodes, each with its position in the log.</summary>
    public IEnumerable<(StageEntry Entry, ulong Position)> Tombstones =>
        from each in _entries.Values
        where each.Entry.Stage == NodeStage.Removed || each.Entry is { Stage: NodeStage.Learner, WasRemoved: true }
        where !context.Configuration.AllNodes.Contains(each.Entry.Node.Id)
        select (each.Entry, each.Position);

    /// <summary>
    /// The revision that last added this node; zero for a founder, or if the state does not record it.
    /// </summary>
    public ulong AddedInRevision { get; private set; }

    public StageEntry? FindEntry(NodeId node) => FindTrackedEntry(node)?.Entry;

    /// <summary>
    /// Sets whether the network also delivers packets from nodes that neither the cluster file nor a stage entry names.
    /// </summary>
    public void AcceptStrangers(bool accepts, Effects effects)
    {
        if (accepts == _acceptsStrangers) return;
        _acceptsStrangers = accepts;
        UpdateReachableOutsiders(effects);
    }

    /// <summary>The members with which that learner has had a round trip.</summary>
    public NodeSet GetReachedMembers(NodeId learner) => FindTrackedEntry(learner)?.ReachedMembers ?? NodeSet.Empty;

    /// <summary>
    /// Returns the command that makes a node a learner. It also clears the attributes under the node's name, which a
    /// removal by an earlier release may have left behind.
    /// </summary>
    public StateCommand CreateInviteCommand(NodeId node, ClusterConfiguration next)
    {
        var previous = FindTrackedEntry(node)?.Entry;
        var wasRemoved = previous is { Stage: NodeStage.Removed } or { WasRemoved: true };
        var entry = new StageEntry(
            NodeStage.Learner, NodeContact.FromConfiguration(node, next.Nodes[node.Index]), context.Revision + 1,
            context.Self,
            wasRemoved, previous?.Revision ?? 0, previous?.KeyFile ?? "", previous?.Tombstone ?? TombstoneState.Open,
            previous?.RetiredKey ?? default);
        return StateCommand.Of(EntryCodec.CreateWriteAction(entry.Key, entry), CreateClearAttributesAction(entry));
    }

    /// <summary>Returns the commands to write before a revision that removes nodes.</summary>
    public IEnumerable<StateCommand> GetPreparatoryCommands(ClusterConfiguration next, ulong revision) =>
        from node in context.Configuration.AllNodes - next.AllNodes
        let contact = NodeContact.FromConfiguration(node, context.Configuration.Nodes[node.Index])
        where context.Level >= FeatureLevel.Stages
        let hasStoredRemoval = _removalStoredByIncarnation[node.Index] > 0
            && _removalStoredByIncarnation[node.Index] == context.View?.LastLifeOf(node)
        let entry = new StageEntry(
            NodeStage.Removed, contact, revision, context.Self, Revision: FindTrackedEntry(node)?.Entry.Revision ?? 0,
            KeyFile: follower.RunningFile?.KeyFiles.FirstOrDefault() ?? "",
            Tombstone: hasStoredRemoval ? TombstoneState.Acknowledged : TombstoneState.Open)
        select StateCommand.Of(EntryCodec.CreateWriteAction(entry.Key, entry));

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ClusterEntriesChanged changed:
                OnEntriesChanged(changed, effects);
                break;
            case OutsiderHeard heard when FindTrackedEntry(heard.Node) is { } tracked:
                OnOutsiderMessage(tracked, heard.Message, effects);
                break;
            case StageWanted when !context.IsRemote && !IsBeingRemoved(input.From):
                effects.Send(input.From, CreateStageReport(NodeStage.Voter, context.Configuration.NameOf(input.From)));
                break;
            case StageStored when context.View is { } view && view.Contains(input.From):
                _removalStoredByIncarnation[input.From.Index] = view.IncarnationOf(input.From);
                break;
            case ComponentCommandDone done when done.Purpose == this:
                _isSettling = false;
                break;
            case ChangeTimer timer when timer.Id == _timerId:
                OnTimer(effects);
                break;
        }
    }

    /// <summary>
    /// Keeps the timer running while any entry is unsettled, and settles at most one entry each time it fires.
    /// </summary>
    /// <param name="isChanging">A change is under way at this node, and may have written entries.</param>
    public void Advance(bool isChanging, Effects effects)
    {
        var hasTimerFired = _hasTimerFired;
        _hasTimerFired = false;
        if (_timerId != 0 || !context.IsStateCurrent || _entries.Values.All(each => each.Entry.Awaits == 0)) return;
        _timerId = context.NextId();
        effects.After(context.Configuration.Timing.Heartbeat, new ChangeTimer(_timerId));
        if (!hasTimerFired || isChanging || _isSettling || follower.NewestRevision != context.Revision) return;
        if (_entries.Values.FirstOrDefault(each => MustSettle(each.Entry)) is { } unsettled)
            SettleEntry(unsettled, effects);
    }

    private void OnTimer(Effects effects)
    {
        _timerId = 0;
        _hasTimerFired = true;
        foreach (var each in _entries.Values) ProbeLearner(each, effects);
    }

    private Known? FindTrackedEntry(NodeId node) => _entries.GetValueOrDefault(StageEntry.KeyOf(node));

    /// <summary>
    /// Whether the node is off and being removed. Such a node is not invited back, because its return would delay the
    /// removal. Always false without quorum, because the members may then need it.
    /// </summary>
    private bool IsBeingRemoved(NodeId node) => context.IsQuorate && context.KnownOff.Contains(node)
        && (node == NodeBeingRemoved || FindTrackedEntry(node)?.Entry is { Stage: NodeStage.Removed, Awaits: > 0 });

    /// <summary>
    /// Whether the entry is unsettled and this node must settle it. That falls to the member that wrote the entry (its
    /// sponsor), or to the coordinator while that member is away.
    /// </summary>
    private bool MustSettle(StageEntry entry) => entry.Awaits > 0
        && context.Self == (context.PresentNodes.Contains(entry.Sponsor) ? entry.Sponsor : context.View?.Coordinator);

    private void OnEntriesChanged(ClusterEntriesChanged changed, Effects effects)
    {
        if (changed.IsWhole) _entries.Clear();
        List<Known> written = [];
        foreach (var (key, value, position) in changed.Entries)
        {
            if (!key.StartsWith(StageEntry.Prefix, StringComparison.Ordinal)) continue;
            _entries.Remove(key);
            if (EntryCodec.Read<StageEntry>(value) is not { } entry || entry.Key != key) continue;
            if (entry.Node.Id == context.Self)
            {
                AddedInRevision = entry.Stage == NodeStage.Learner ? entry.Awaits : GetAddingRevision(entry);
                continue;
            }

            var tracked = new Known(entry, position);
            _entries[key] = tracked;
            written.Add(tracked);
        }

        NodeContact[] outsiders =
            [.. from each in _entries.Values where each.Entry.Stage != NodeStage.Voter select each.Entry.Node];
        RemovedNodeKey[] keys =
        [
            .. from each in _entries.Values
               where !each.Entry.RetiredKey.Bytes.IsEmpty
               select new RemovedNodeKey(each.Entry.Node.Id, each.Entry.RetiredKey),
        ];
        if (!outsiders.SequenceEqual(_outsiders) || !keys.SequenceEqual(_removedNodeKeys))
        {
            _outsiders = outsiders;
            _removedNodeKeys = keys;
            UpdateReachableOutsiders(effects);
        }

        foreach (var each in written) ProbeLearner(each, effects);
    }

    /// <summary>
    /// Returns the revision that added the node, or zero if it is removed. The entry of an unsettled removal still
    /// holds that revision.
    /// </summary>
    private static ulong GetAddingRevision(StageEntry entry) =>
        entry is { Stage: NodeStage.Removed, Awaits: 0 } ? 0 : entry.Revision;

    private void UpdateReachableOutsiders(Effects effects) => effects.Ask(
        new ReachOutsiders(
            context.NextId(), _outsiders) { AcceptsStrangers = _acceptsStrangers, Keys = _removedNodeKeys });

    /// <summary>Sends a stage report to the node if it is a learner that is not configured yet.</summary>
    private void ProbeLearner(Known tracked, Effects effects)
    {
        if (context.IsStateCurrent && tracked.Entry is { Stage: NodeStage.Learner, Node.Id: var node }
            && !context.Configuration.AllNodes.Contains(node)) SendStageReport(tracked, effects);
    }

    /// <summary>
    /// Handles a message from a node outside the configuration: answers a removed node's heartbeat, or records a
    /// learner's round trips.
    /// </summary>
    private void OnOutsiderMessage(Known tracked, Message message, Effects effects)
    {
        if (tracked.Entry.Stage == NodeStage.Removed && message is Heartbeat) SendStageReport(tracked, effects);
        if (message is not LearnerReport report || report.Position != tracked.Position) return;
        var isFirstAnswer = tracked.ReachedMembers is null;
        tracked.ReachedMembers = report.Members | (tracked.ReachedMembers ?? NodeSet.Empty);
        if (isFirstAnswer) ProbeLearner(tracked, effects);
    }

    private void SendStageReport(Known tracked, Effects effects) => effects.Send(
        tracked.Entry.Node.Id,
        CreateStageReport(
            tracked.Entry.Stage, tracked.Entry.Node.Name, tracked.Position, tracked.ReachedMembers is not null) with
        {
            RemovedBy = tracked.Entry is { Stage: NodeStage.Removed, Awaits: 0 } ? tracked.Entry.Revision : 0,
            Generation = context.GenerationNumber,
        });

    private StageReport CreateStageReport(NodeStage stage, string name, ulong position = 0, bool isHeard = false) =>
        new(stage, name, context.Cluster?.Id ?? 0, context.Revision, position, isHeard);

    /// <summary>
    /// Rewrites an entry to reflect whether its revision was committed. The write is conditional on no newer revision,
    /// because one that is still on its way into the log must not be counted as failed.
    /// </summary>
    private void SettleEntry(Known tracked, Effects effects)
    {
        var entry = tracked.Entry;
        var cluster = context.Configuration;
        var stage = cluster.AllNodes.Contains(entry.Node.Id) ? NodeStage.Voter : NodeStage.Removed;
        var isCommitted = (stage == NodeStage.Removed) == (entry.Stage == NodeStage.Removed);
        var settled = new StageEntry(stage, entry.Node, Revision: isCommitted ? entry.Awaits : entry.Revision);
        if (stage == NodeStage.Removed)
            settled = settled with
            {
                KeyFile = entry.KeyFile, Tombstone = entry.Tombstone, RetiredKey = entry.RetiredKey,
            };
        // A new node whose addition has failed leaves no entry behind.
        var isFailedAddition = stage == NodeStage.Removed && entry is { Stage: NodeStage.Learner, WasRemoved: false };
        var actions = new List<StateAction>
        {
            isFailedAddition
                ? new(StateActionKind.Remove, entry.Key)
                : EntryCodec.CreateWriteAction(entry.Key, settled),
        };
        if (cluster.FindNode(entry.Node.Name) is null) actions.Add(CreateClearAttributesAction(entry));
        var nextRevisionKey = ConfigurationChanges.KeyOf(Math.Max(entry.Awaits, context.Revision + 1));
        _isSettling = true;
        var command = new StateCommand([new(entry.Key, tracked.Position), new(nextRevisionKey, Revision: 0)], actions);
        effects.Raise(context.RestrictToCurrentView(command, this));
    }

    /// <summary>
    /// Returns the action that clears the node's permanent attributes. Transient attributes end with their boot anyway.
    /// </summary>
    private StateAction CreateClearAttributesAction(StageEntry entry) => new(
        StateActionKind.Renew, AttributeName.PermanentKeyOf(entry.Node.Name),
        context.Revision.ToString(CultureInfo.InvariantCulture));

    /// <summary>A stage entry with the log position at which it was written.</summary>
    private sealed record Known(StageEntry Entry, ulong Position)
    {
        /// <summary>The members with which a learner has had a round trip; null until it has answered.</summary>
        public NodeSet? ReachedMembers { get; set; }
    }
}
