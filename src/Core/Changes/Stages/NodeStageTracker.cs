using System.Globalization;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// Tracks the life-cycle stages (learner, voter, removed) of the other nodes, as stored in the replicated state (paper
/// 4.7). It sends learners and removed nodes reports of their stage, and updates a node's entry once the addition or
/// removal of that node has succeeded or failed.
/// </summary>
/// <remarks>
/// Each added or removed node has a <see cref="StageEntry"/>. For example, revision 7 removes n3:
/// <list type="number">
/// <item>A member writes n3's entry with the stage Removed and <c>Awaits</c> = 7. The entry is now "unsettled".</item>
/// <item>That member tries to commit revision 7.</item>
/// <item>This class "settles" the entry by setting <c>Awaits</c> to zero. If revision 7 was committed, the entry stays
/// Removed, with <c>Revision</c> = 7, and is called n3's "tombstone". Otherwise n3 becomes a voter again.</item>
/// </list>
/// An "outsider" is a learner or removed node: the configuration lacks it, but an entry has its address. A "stranger"
/// has no entry either.
/// <para>
/// This folder follows each node from learner to voter to removed. <c>NodeStageTracker</c> tracks the other nodes, and
/// <c>LocalStageTracker</c> tracks this one. <c>LearnerConnectivityCheck</c> tests a new node before it votes,
/// <c>Tombstones</c> records removed nodes, and <c>ResourceStartHold</c> delays starts while a removed node may still
/// run resources.
/// </para>
/// </remarks>
internal sealed class NodeStageTracker(ChangeContext context, RevisionFollower follower)
{
    // The stage entries of the other nodes, by key.
    private readonly SortedList<string, Known> _entries = new(StringComparer.Ordinal);

    // What the network was last told: the learners and removed nodes to reach, and the old keys of the removed ones.
    private NodeContact[] _outsiders = [];
    private RemovedNodeKey[] _removedNodeKeys = [];
    private bool _acceptsStrangers;

    // By node index: the incarnation that reported, as it left, that it has stored its own removal; zero for none.
    private readonly ulong[] _removalStoredByIncarnation = new ulong[NodeSet.Capacity];

    // Whether a write that settles an entry is in progress.
    private bool _isSettling;

    // Whether the timer has fired since the last call of Advance.
    private bool _hasTimerFired;
    private long _timerId;

    /// <summary>The node whose removal is under way, if any.</summary>
    public NodeId? NodeBeingRemoved { get; set; }

    /// <summary>
    /// The entries of the removed nodes, each with its position in the log. A removed node that is being added again
    /// counts until it is in the configuration.
    /// </summary>
    public IEnumerable<(StageEntry Entry, ulong Position)> Tombstones =>
        from each in _entries.Values
        where each.Entry.Stage == NodeStage.Removed || each.Entry is { Stage: NodeStage.Learner, WasRemoved: true }
        where !context.Configuration.AllNodes.Contains(each.Entry.Node.Id)
        select (each.Entry, each.Position);

    /// <summary>The entries of all other nodes, each with its position in the log.</summary>
    public IEnumerable<(StageEntry Entry, ulong Position)> Entries =>
        _entries.Values.Select(each => (each.Entry, each.Position));

    /// <summary>
    /// The revision that last added this node; zero for a founder, or if the state does not record it.
    /// </summary>
    public ulong AddedInRevision { get; private set; }

    private IReadOnlyList<string> KeyFilesInUse => follower.RunningFile?.KeyFiles ?? [];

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

    /// <summary>Returns the members with which the learner has exchanged messages in both directions.</summary>
    public NodeSet GetReachedMembers(NodeId learner) => FindTrackedEntry(learner)?.ReachedMembers ?? NodeSet.Empty;

    /// <summary>
    /// Returns the command that makes a node a learner. It also clears the attributes under the node's name, which a
    /// removal by an earlier release may have left behind.
    /// </summary>
    public StateCommand CreateInviteCommand(NodeId node, ClusterConfiguration next)
    {
        var previous = FindTrackedEntry(node)?.Entry;
        var wasRemoved = previous is { Stage: NodeStage.Removed } or { WasRemoved: true };
        // The tombstone's fields are carried over, because the node is a removed one again if the addition fails.
        var entry = new StageEntry(
            NodeStage.Learner,
            NodeContact.FromConfiguration(node, next.Nodes[node.Index]),
            Awaits: context.Revision + 1,
            Sponsor: context.Self,
            WasRemoved: wasRemoved,
            Revision: previous?.Revision ?? 0,
            Keys: previous?.Keys ?? [],
            Tombstone: previous?.Tombstone ?? TombstoneState.Open);
        return StateCommand.Of(EntryCodec.CreateWriteAction(entry.Key, entry), CreateClearAttributesAction(entry));
    }

    /// <summary>
    /// Returns the commands that write an unsettled entry for each node that the revision removes, and that record the
    /// keys of the nodes that miss a change of keys. There are none if the protocol level has no stage entries.
    /// </summary>
    public IEnumerable<StateCommand> GetPreparatoryCommands(ParsedFile next, ulong revision)
    {
        if (context.Level < FeatureLevel.Stages) return [];
        var removedNodes = context.Configuration.AllNodes - next.Cluster.AllNodes;
        return removedNodes.Select(node => CreateRemovalEntry(node, revision))
            .Concat(CreateEntriesOfNodesLeftBehind(next))
            .Select(entry => StateCommand.Of(EntryCodec.CreateWriteAction(entry.Key, entry)));
    }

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
            case StageWanted when !context.IsRemote && !IsOffAndBeingRemoved(input.From):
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
        var isTimerRunning = _timerId != 0;
        if (isTimerRunning || !context.IsStateCurrent) return;
        var areAllSettled = _entries.Values.All(each => each.Entry.Awaits == 0);
        if (areAllSettled) return;
        _timerId = context.NextId();
        effects.After(context.Configuration.Timing.Heartbeat, new ChangeTimer(_timerId));
        // The configuration shows whether a change was committed only once that change has ended and is applied.
        var isOutcomeUnknown = isChanging || follower.NewestRevision != context.Revision;
        if (!hasTimerFired || isOutcomeUnknown || _isSettling) return;
        if (_entries.Values.FirstOrDefault(each => MustSettle(each.Entry)) is { } unsettled)
            SettleEntry(unsettled, effects);
    }

    /// <summary>Creates the unsettled entry for a node that the given revision is to remove.</summary>
    private StageEntry CreateRemovalEntry(NodeId node, ulong revision)
    {
        // The node knows of its removal if its newest incarnation has stored it.
        var storingIncarnation = _removalStoredByIncarnation[node.Index];
        var hasStoredRemoval = storingIncarnation > 0 && storingIncarnation == context.View?.LastLifeOf(node);
        var previous = FindTrackedEntry(node)?.Entry;
        var entry = new StageEntry(
            NodeStage.Removed,
            NodeContact.FromConfiguration(node, context.Configuration.Nodes[node.Index]),
            Awaits: revision,
            Sponsor: context.Self,
            WasRemoved: false,
            Revision: previous?.Revision ?? 0,
            Keys: previous?.Keys ?? [],
            Tombstone: hasStoredRemoval ? TombstoneState.Acknowledged : TombstoneState.Open);
        return entry.WithKeysInUse(KeyFilesInUse);
    }

    /// <summary>
    /// If the file drops a key, returns entries that record the keys of the nodes that are away. Such a node may never
    /// get the remaining key, and must still be told if it is removed later. A node that has already missed an earlier
    /// rotation has neither key.
    /// </summary>
    private IEnumerable<StageEntry> CreateEntriesOfNodesLeftBehind(ParsedFile next) =>
        from node in (context.Configuration.AllNodes & next.Cluster.AllNodes) - context.PresentNodes
        where context.Level >= FeatureLevel.Tombstones && !KeyFilesInUse.All(next.KeyFiles.Contains)
        let contact = NodeContact.FromConfiguration(node, context.Configuration.Nodes[node.Index])
        let entry = FindEntry(node) ?? StageEntry.Create(NodeStage.Voter, contact)
        where !entry.Keys.Any(key => key.IsRetired)
        select entry.WithKeysInUse(KeyFilesInUse);

    private void OnTimer(Effects effects)
    {
        _timerId = 0;
        _hasTimerFired = true;
        foreach (var each in _entries.Values) ProbeLearner(each, effects);
    }

    private Known? FindTrackedEntry(NodeId node) => _entries.GetValueOrDefault(StageEntry.KeyOf(node));

    /// <summary>
    /// Whether the node is off and being removed. If such a node starts and asks for its stage, it gets no answer,
    /// because "voter" would bring it back and delay the removal. Always false without quorum, because the members may
    /// then need the node's vote.
    /// </summary>
    private bool IsOffAndBeingRemoved(NodeId node) => context.IsQuorate && context.KnownOff.Contains(node)
        && (node == NodeBeingRemoved || FindTrackedEntry(node)?.Entry is { Stage: NodeStage.Removed, Awaits: > 0 });

    /// <summary>
    /// Whether the entry is unsettled and this node must settle it. That falls to the member that wrote the entry (its
    /// sponsor), or to the coordinator while that member is away.
    /// </summary>
    private bool MustSettle(StageEntry entry)
    {
        if (entry.Awaits == 0) return false;
        return context.PresentNodes.Contains(entry.Sponsor)
            ? context.Self == entry.Sponsor
            : context.Self == context.View?.Coordinator;
    }

    private void OnEntriesChanged(ClusterEntriesChanged changed, Effects effects)
    {
        if (changed.IsWhole) _entries.Clear();
        List<Known> writtenEntries = [];
        foreach (var (key, value, position) in changed.Entries)
        {
            if (!key.StartsWith(StageEntry.Prefix, StringComparison.Ordinal)) continue;
            _entries.Remove(key);
            // Skip an entry that was deleted, is unreadable, or is stored under another node's key.
            if (EntryCodec.Read<StageEntry>(value) is not { } entry || entry.Key != key) continue;
            if (entry.Node.Id == context.Self)
            {
                // An entry that still shows this node as a learner awaits the revision that adds it.
                AddedInRevision = entry.Stage == NodeStage.Learner ? entry.Awaits : GetAddingRevision(entry);
                continue;
            }

            var tracked = new Known(entry, position);
            _entries[key] = tracked;
            writtenEntries.Add(tracked);
        }

        NodeContact[] outsiders =
            [.. from each in _entries.Values where each.Entry.Stage != NodeStage.Voter select each.Entry.Node];
        RemovedNodeKey[] removedNodeKeys =
        [
            .. from each in _entries.Values
               where each.Entry.Stage != NodeStage.Voter
               from key in each.Entry.Keys
               where !key.Secret.Bytes.IsEmpty
               select new RemovedNodeKey(each.Entry.Node.Id, key.Secret),
        ];
        if (!outsiders.SequenceEqual(_outsiders) || !removedNodeKeys.SequenceEqual(_removedNodeKeys))
        {
            _outsiders = outsiders;
            _removedNodeKeys = removedNodeKeys;
            UpdateReachableOutsiders(effects);
        }

        foreach (var each in writtenEntries) ProbeLearner(each, effects);
    }

    /// <summary>
    /// Returns the revision that added the node, or zero if the node's removal is settled. <c>Revision</c> holds the
    /// adding revision until the removal is settled, and the removing revision afterwards.
    /// </summary>
    private static ulong GetAddingRevision(StageEntry entry) =>
        entry is { Stage: NodeStage.Removed, Awaits: 0 } ? 0 : entry.Revision;

    private void UpdateReachableOutsiders(Effects effects) => effects.Ask(
        new ReachOutsiders(
            context.NextId(), _outsiders) { AcceptsStrangers = _acceptsStrangers, Keys = _removedNodeKeys });

    /// <summary>
    /// Sends a stage report to the node if it is a learner that is not configured yet. The learner answers with a
    /// <c>LearnerReport</c>, which shows that messages pass in both directions.
    /// </summary>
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
        // A learner's report repeats the log position of its entry. Ignore a report about an earlier entry.
        if (message is not LearnerReport report || report.Position != tracked.Position) return;
        var isFirstAnswer = tracked.ReachedMembers is null;
        tracked.ReachedMembers = report.Members | (tracked.ReachedMembers ?? NodeSet.Empty);
        // Answer at once, so that the learner knows that the round trip is complete.
        if (isFirstAnswer) ProbeLearner(tracked, effects);
    }

    private void SendStageReport(Known tracked, Effects effects)
    {
        var entry = tracked.Entry;
        var hasAnswered = tracked.ReachedMembers is not null;
        var isSettledRemoval = entry is { Stage: NodeStage.Removed, Awaits: 0 };
        var report = CreateStageReport(entry.Stage, entry.Node.Name, tracked.Position, isHeard: hasAnswered) with
        {
            RemovedBy = isSettledRemoval ? entry.Revision : 0,
            Generation = context.GenerationNumber,
        };
        effects.Send(entry.Node.Id, report);
    }

    private StageReport CreateStageReport(NodeStage stage, string name, ulong position = 0, bool isHeard = false) =>
        new(stage, name, context.Cluster?.Id ?? 0, context.Revision, position, isHeard);

    /// <summary>
    /// Rewrites an entry to reflect whether its revision was committed. The write takes effect only if no newer
    /// revision exists by then, so that a revision that is still on its way into the log is not counted as failed.
    /// </summary>
    private void SettleEntry(Known tracked, Effects effects)
    {
        var entry = tracked.Entry;
        var cluster = context.Configuration;
        var isConfigured = cluster.AllNodes.Contains(entry.Node.Id);
        var stage = isConfigured ? NodeStage.Voter : NodeStage.Removed;
        // A removal was committed if the configuration lacks the node, and an addition if it has the node.
        var isRemoval = entry.Stage == NodeStage.Removed;
        var isCommitted = isRemoval ? !isConfigured : isConfigured;
        var settled = StageEntry.Create(stage, entry.Node) with
        {
            Revision = isCommitted ? entry.Awaits : entry.Revision,
            Keys = entry.Keys,
            Tombstone = stage == NodeStage.Removed ? entry.Tombstone : TombstoneState.Open,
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
        // Write only if the entry is unchanged and the next revision does not exist. In a condition, Revision is the
        // log position of the key's last write, and zero demands that the key is absent.
        var command = new StateCommand([new(entry.Key, tracked.Position), new(nextRevisionKey, Revision: 0)], actions);
        effects.Raise(context.RestrictToCurrentView(command, this));
    }

    /// <summary>
    /// Returns the action that clears the node's permanent attributes. <c>Renew</c> with a new value removes every
    /// entry below the key, and the revision number serves as that value. Transient attributes need no clearing,
    /// because they last only until the node reboots.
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
