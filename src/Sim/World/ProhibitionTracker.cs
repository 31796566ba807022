using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks the committed tickets, bans and disables, independently of any node's local copy, so that checkers can tell
/// whether an action is forbidden. A log entry counts from the moment the first node applies it.
/// </summary>
/// <remarks>
/// The class has two inputs. <see cref="OnRaised"/> follows the replicated log, and records the prohibitions in it.
/// <see cref="OnSent"/> and <see cref="OnReceived"/> follow the coordinators' requests for actions.
/// <see cref="RecordActionStart"/> combines both when an agent begins an action. A decision is an operator's lasting
/// setting, such as a ban. The term of a log entry is the id of the view in which it was written.
/// </remarks>
internal sealed class ProhibitionTracker(World world)
{
    private const string GroupKeyPrefix = ClusterEntry.Decisions + "group/";

    // By ticket: the commit that withdrew it, or null if it is granted.
    private readonly Dictionary<string, Commit?> _ticketRevocations = [];

    // The bans and disables in force, by group and banned node. A disable has no node. Until is the end date of a
    // ban's lifetime, or zero if it has none.
    private readonly Dictionary<(string Group, NodeId? Node), (Commit Commit, long Until)> _bansAndDisables = [];

    // The newest request that each node has received to activate or deactivate a resource.
    private readonly Dictionary<(NodeId Node, string Resource, bool Activates), ActionRequest> _receivedRequests = [];

    // All requests that coordinators have sent.
    private readonly Dictionary<(ViewId View, long Id, NodeId To), ActionRequest> _sentRequests = [];

    // The bans on promoting a group on some nodes, each with the attribute that stores it.
    private readonly List<(AttributeName Name, ResourceGroup Group, NodeSet Nodes, Commit Commit)> _promotionBans = [];

    // For each entry that exists according to the log: the commit that wrote it last.
    private readonly SortedDictionary<string, Commit> _lastWriteByKey = new(StringComparer.Ordinal);

    // The terms of all log entries that have been applied so far.
    private readonly HashSet<ulong> _seenTerms = [];

    // The changes of the log entry that a node is applying. They wait here for the event with that entry's position.
    private IReadOnlyList<ClusterEntry> _pendingChanges = [];

    // The complete list of entries that a node has reported last, and the highest revision of any recorded entry.
    private IReadOnlyList<ClusterEntry> _lastWholeState = [];
    private ulong _highestRevision;

    // The nodes that are in standby or locked according to the log.
    private NodeSet _committedStandby;

    // The term of the last commit if its node was alone in its view, and otherwise null.
    private ulong? _singleNodeTerm;

    /// <summary>Whether the configuration has tickets, or a ban or disable has been committed in this run.</summary>
    public bool HasAnyProhibition { get => field || world.Configuration.Tickets.Count > 0; private set; }

    public CommittedAttributes Attributes { get; } = new(world);

    public AbandonedCommits AbandonedCommits { get; } = new(world);

    public Commit LastCommit { get; private set; }

    /// <summary>When the <c>disable</c> of the group was committed; null if it is not disabled.</summary>
    public long? GetDisableTime(ResourceGroup group)
    {
        if (!_bansAndDisables.TryGetValue((group.Id, null), out var disable)) return null;
        if (world.Operators.ConfirmedCommands.IsUndoPending(OperatorAction.Enable, group.Index)) return null;
        return disable.Commit.Time;
    }

    /// <summary>The nodes with a committed standby that no operator has taken back since.</summary>
    public NodeSet CommittedStandbyNodes => _committedStandby & world.Exemptions.Commands.Standby;

    /// <summary>The nodes that the bans in force cover. A ban that a recovery has abandoned is not in force.</summary>
    public NodeSet GetNodesBannedFromPromotion(int resource)
    {
        var nodes = NodeSet.Empty;
        foreach (var ban in _promotionBans)
            if (ban.Group.Has(world.Configuration.Resources[resource].Id) && !AbandonedCommits.IsAbandoned(ban.Commit))
                nodes |= ban.Nodes;
        return nodes;
    }

    /// <summary>
    /// Follows the log through a node's events. A node raises the changes of an entry first, and then its position.
    /// </summary>
    public void OnRaised(NodeId node, Event raised)
    {
        // IsWhole marks a complete list of the state, instead of the changes of one log entry.
        if (raised is ClusterEntriesChanged changed && !world.Configuration.RemoteNodes.Contains(node))
        {
            if (changed.IsWhole) _lastWholeState = changed.Entries;
            else _pendingChanges = changed.Entries;
        }

        // Commits are recorded at the event that gives the position.
        if (raised is not StateApplied { At: var logPosition } applied) return;

        // A recovery makes a snapshot of the survivor's whole log, which commits the entries at its end
        // (scenario a-recovery-commits-the-end-of-the-log).
        if (applied.IsFetched) _pendingChanges = [.. _lastWholeState.Where(each => each.Revision > _highestRevision)];
        var isNewTerm = _seenTerms.Add(logPosition.Term);
        var isFirstEntryOfView = isNewTerm && logPosition.Term == world.Truth.Beliefs.ViewOf(node)?.Id.Packed;

        // Normally an entry is a new commit only if its position is beyond the last commit. Otherwise this node is just
        // applying what another node applied before. Two exceptions follow.
        var isBeyondLastCommit = logPosition.Position > LastCommit.At.Position;

        // First exception: a node that is alone applies an entry before it is on disk, and sends nothing until then. If
        // it crashes in between, a later term continues without that entry and reuses its position (see the scenario
        // a-takeover-that-a-crash-undoes-commits-nothing).
        var undoesLoneEntry = _singleNodeTerm is { } loneTerm && logPosition.Term > loneTerm && !isBeyondLastCommit;
        if (undoesLoneEntry) AbandonedCommits.ForgetGapsAfter(logPosition.Position);

        // Second exception: the survivor of a second recovery may not know of the first recovery. Its log then forks,
        // and continues at positions that were already used (see the scenario
        // a-second-recovery-commits-attributes-at-lower-positions).
        var mayHaveForked = isFirstEntryOfView && world.Exemptions.Quorums.RecoveryCount > 1;
        if (isBeyondLastCommit || undoesLoneEntry || mayHaveForked)
        {
            // A jump in the positions, forward or back, means that a recovery may have abandoned some commits.
            var skipsPositions = logPosition.Position > LastCommit.At.Position + 1;
            if (skipsPositions || (mayHaveForked && !isBeyondLastCommit))
                AbandonedCommits.RecordGap(logPosition.Position);
            LastCommit = new Commit(logPosition, world.Simulation.Now);
            for (var i = 0; i < _pendingChanges.Count; i++) ApplyEntry(_pendingChanges[i], LastCommit);
            if (applied.IsFetched) CommitDeletionsOfSnapshot();
            _singleNodeTerm = world.Truth.Beliefs.ViewOf(node)?.Nodes.Count == 1 ? logPosition.Term : null;
        }

        _pendingChanges = [];
    }

    /// <summary>
    /// Commits the deletion of each entry that the snapshot of a recovery lacks, because a snapshot does not list
    /// deletions (scenario <c>a-recovery-commits-the-end-of-a-promotion-ban</c>). An entry whose write the recovery has
    /// abandoned was never deleted, and stays on record for the exemptions.
    /// </summary>
    private void CommitDeletionsOfSnapshot()
    {
        var remainingKeys = _lastWholeState.Select(entry => entry.Key).ToHashSet();
        var deletedKeys = _lastWriteByKey
            .Where(each => !remainingKeys.Contains(each.Key) && !AbandonedCommits.IsAbandoned(each.Value))
            .Select(each => each.Key);
        foreach (var key in deletedKeys.ToList())
            ApplyEntry(new ClusterEntry(key, Value: null, Revision: 0), LastCommit);
    }

    /// <summary>Records a coordinator's request for an action, with what it believed when it first sent it.</summary>
    public void OnSent(NodeId from, NodeId to, RunAction request)
    {
        world.Truth.Demotions.OnSent(to, request);
        if (!IsTrackedAction(request.Action)) return;
        var beliefs = world.Truth.Beliefs;
        var members = beliefs.ViewOf(from)?.Nodes ?? NodeSet.Empty;
        _sentRequests.TryAdd((request.View, request.ActionId, to), new ActionRequest(
            from, request.View, request.Token, world.Simulation.Now, members, beliefs.IsQuorate(from),
            world.Nodes[from.Index].Stack?.Context.Configuration, beliefs.ViewOf(from)?.Remotes ?? NodeSet.Empty));
    }

    public void OnReceived(NodeId from, NodeId to, RunAction request)
    {
        OnSent(from, to, request); // A request from the coordinator to itself does not pass through the network.
        var key = (to, request.Resource, IsActivation(request.Action));
        // Token is the request's fencing token, so a delayed older request does not replace a newer one.
        if (IsTrackedAction(request.Action) && request.Token > _receivedRequests.GetValueOrDefault(key).Token)
            _receivedRequests[key] = _sentRequests[(request.View, request.ActionId, to)];
    }

    /// <summary>
    /// Matches an action that begins with the request that caused it, and returns both together with the prohibitions
    /// that the action violates.
    /// </summary>
    public StartedAction RecordActionStart(NodeId node, AgentCall call)
    {
        var key = (node, call.Definition.Id, IsActivation(call.Action));
        var request = _receivedRequests.GetValueOrDefault(key);

        // A node also stops and demotes resources without a request. So a request to deactivate explains only one
        // action, and is erased now. Its token stays, so that a duplicate of the request is not recorded again.
        if (!IsActivation(call.Action)) _receivedRequests[key] = new ActionRequest { Token = request.Token };
        var targetNode = call is { Action: AgentAction.MigrateTo, Peer: { } peer } ? peer : node;
        var mayBeForbidden =
            IsActivation(call.Action) && (HasAnyProhibition || world.Configuration.Locations.Count > 0);
        return new StartedAction(
            targetNode, call.Resource, call.Action, request,
            mayBeForbidden ? [.. FindViolatedProhibitions(call, targetNode, request)] : []);
    }

    private static bool IsTrackedAction(AgentAction action) =>
        IsActivation(action) || action is AgentAction.Stop or AgentAction.Demote;

    private static bool IsActivation(AgentAction action) =>
        action is AgentAction.Start or AgentAction.Promote or AgentAction.MigrateTo or AgentAction.MigrateFrom;

    /// <summary>
    /// Lists the prohibitions that an action violates. A pending command that lifts one counts already, because a
    /// coordinator obeys a command before it is committed.
    /// </summary>
    private IEnumerable<Prohibition> FindViolatedProhibitions(AgentCall call, NodeId targetNode, ActionRequest request)
    {
        var cluster = world.Configuration;
        var commands = world.Operators.ConfirmedCommands;
        var id = cluster.Resources[call.Resource].Id;

        // Tickets that are not granted.
        var group = cluster.Groups[cluster.FindGroupWith(id)];
        foreach (var ticket in cluster.Tickets)
        {
            var appliesToResource = ticket.Resource == group.Id || ticket.Resource == id;
            // A ticket that arbiters lease is not granted through the log, so it is not checked here.
            if (!appliesToResource || cluster.FindArbitratedTicket(ticket.Ticket) is not null) continue;
            var isKnownToCoordinator = request.Configuration?.Tickets.Any(known => known.Id == ticket.Id) == true;
            var coversAction = ticket.Role != Role.Promoted || call.Action == AgentAction.Promote;

            // The value null means granted. A ticket that was never granted has no entry at all, and counts as revoked
            // by a default commit at the beginning of the run.
            var revocation = _ticketRevocations.GetValueOrDefault(ticket.Ticket, default(Commit));
            if (isKnownToCoordinator && coversAction && revocation is { } revoked)
                yield return CreateProhibition($"the ticket {ticket.Ticket} is not granted", isTicket: true, revoked);
        }

        // A disable of the group.
        if (_bansAndDisables.TryGetValue((group.Id, null), out var disable)
            && !commands.IsUndoPending(OperatorAction.Enable, group.Index))
            yield return CreateProhibition($"{group.Id} is disabled", isTicket: false, disable.Commit);

        // An operator's ban from the target node, unless its lifetime may have ended.
        var isBanned = _bansAndDisables.TryGetValue((group.Id, targetNode), out var ban)
            && (ban.Until == 0 || !world.Truth.Lifetimes.MayHaveExpired(group.Index, ban.Until));
        if (isBanned && !commands.IsUndoPending(OperatorAction.Unmove, group.Index))
            yield return CreateProhibition($"{group.Id} is banned there", isTicket: false, ban.Commit) with
            {
                MayBeReplaced = commands.MayEndBan(group.Index, targetNode),
            };

        // Bans on promotion.
        foreach (var (_, bannedGroup, nodes, commit) in _promotionBans)
            if (call.Action == AgentAction.Promote && bannedGroup.Id == group.Id && nodes.Contains(targetNode))
                yield return CreateProhibition("its promotion is banned there", isTicket: false, commit);

        // Location rules in the coordinator's configuration that ban the node by its committed attributes. A rule
        // without a role (Unknown) applies to starts.
        foreach (var location in request.Configuration?.Locations ?? [])
        {
            foreach (var rule in location.Rules)
            {
                var coversStart =
                    location.Role is Role.Unknown or Role.Started && location.Resources.Contains(group.Id);
                if (coversStart && Attributes.FindBan(rule, targetNode) is { } ruleBan) yield return ruleBan;
            }
        }
    }

    private Prohibition CreateProhibition(string reason, bool isTicket, Commit commit) =>
        new(reason, isTicket, commit.View,
            commit.Time) { IsDiscardedByOperator = AbandonedCommits.IsAbandoned(commit) };

    /// <summary>Records the prohibitions and attributes that one committed change sets or lifts.</summary>
    private void ApplyEntry(ClusterEntry entry, Commit commit)
    {
        _highestRevision = Math.Max(_highestRevision, entry.Revision);
        if (entry.Value is null) _lastWriteByKey.Remove(entry.Key);
        else _lastWriteByKey[entry.Key] = commit;
        if (AttributeName.Of(entry.Key) is { } attribute) Attributes.RecordWrite(attribute, entry.Value, commit);

        // The entry "head" holds the operators' decisions about nodes, of which Emptied is the nodes that are in
        // standby or locked. Tickets and promotion bans are stored as attributes.
        if (entry.Key == ClusterEntry.Decisions + "head")
            _committedStandby = Decode(entry.Value).Emptied;
        else if (entry.Key.StartsWith(GroupKeyPrefix, StringComparison.Ordinal))
            ApplyDecisions(entry.Key[GroupKeyPrefix.Length..], entry.Value, commit);
        else if (AttributeName.Of(entry.Key) is { } name && name == AttributeName.Ticket(name.Owner))
            _ticketRevocations[name.Owner] = entry.Value == AttributeName.Granted ? null : commit;
        else if (AttributeName.Of(entry.Key) is { Scope: PromotionBan.Scope } ban)
            ApplyPromotionBan(ban, entry.Value, commit);
    }

    private void ApplyPromotionBan(AttributeName name, string? value, Commit commit)
    {
        var cluster = world.Configuration;
        _promotionBans.RemoveAll(each => each.Name == name);
        if (PromotionBan.Parse(name, value) is not { } ban) return;
        var nodes = cluster.AllNodes.Where(node => ban.BansNode(cluster.NameOf(node)));
        _promotionBans.Add((name, cluster.Groups[cluster.FindGroup(ban.Group)], nodes, commit));
        HasAnyProhibition = true;
    }

    /// <summary>
    /// Decodes the operators' decisions in a log entry. A null value is a deleted entry, which has none.
    /// </summary>
    private static OperatorState Decode(string? value)
    {
        var reader = new WireReader(Convert.FromBase64String(value ?? ""));
        return value is null ? OperatorState.Initial : OperatorState.Decode(ref reader);
    }

    /// <summary>Records the disable and the bans from the log entry with the operators' decisions on a group.</summary>
    private void ApplyDecisions(string group, string? value, Commit commit)
    {
        var state = Decode(value);
        var groupOverride = state.WordOn(group);
        var isDisabled = groupOverride.IsWanted == false; // IsWanted is null if no operator has set it.
        SetDecision(node: null, isDisabled, until: 0);
        foreach (var node in world.Configuration.AllNodes)
            SetDecision(node, groupOverride.Banned.Contains(node),
                state.Lifetimes.FirstOrDefault(each => each.Banned == node).Until);

        void SetDecision(NodeId? node, bool isForbidden, long until)
        {
            // A decision that has not changed keeps the commit that introduced it.
            var existed = _bansAndDisables.Remove((group, node), out var old);
            var isUnchanged = existed && old.Until == until;
            if (isForbidden) _bansAndDisables.Add((group, node), isUnchanged ? old : (commit, until));
            HasAnyProhibition |= isForbidden;
        }
    }
}
