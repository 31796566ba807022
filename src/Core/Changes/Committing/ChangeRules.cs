using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Validates a configuration change against the running cluster, and objects if the cluster could lose data or quorum.
/// An objection cannot be forced if the change could give quorum to two partitions at once, exceeds a limit, or can
/// never be carried out.
/// </summary>
/// <remarks>
/// <c>MemberNodes</c> of a configuration are all nodes that it allows to be members, whether they run or not. The nodes
/// of the current view are <c>context.PresentNodes</c>. On node sets, <c>a.Contains(b)</c> means that a has all of b.
/// </remarks>
/// <param name="context">The state of the running cluster.</param>
/// <param name="next">The configuration that the change would put in force.</param>
internal sealed class ChangeRules(ChangeContext context, ClusterConfiguration next)
{
    private readonly ClusterConfiguration _current = context.Configuration;

    /// <summary>Whether the members that the file removes will have left before it is committed.</summary>
    public bool MembersLeaveFirst { get; init; }

    /// <summary>
    /// The objection that the members would lose quorum. Normally the operator can force it, but not if the change adds
    /// members: a new member catches up only in a view with quorum, so the loss would be permanent. A cluster with
    /// quorum rules has no such risk, because its previous electorate stays in force while the new member catches up.
    /// </summary>
    public Objection QuorumLossObjection => new(
        $"the members would have no quorum by the new {(HasQuorumRules ? "rules or votes" : "votes")}; "
        + "first bring back the nodes that are away, or remove them",
        CanBeForced: HasQuorumRules || !AddsMembers);

    /// <summary>Whether quorum follows stored rules, such as a witness, and not just a plain majority.</summary>
    private bool HasQuorumRules => context.Quorum is not null;

    private bool AddsMembers => !_current.MemberNodes.Contains(next.MemberNodes);

    /// <summary>
    /// Returns an objection to changing the key without this node, or null. A node that is left with the old key
    /// reaches no member. If it may start alone, it then runs the cluster a second time.
    /// </summary>
    public static Objection? FindOldKeyObjection(ClusterConfiguration cluster, NodeId node) =>
        cluster.MemberNodes.Contains(node) && Authority.MayStartAlone(cluster)
            ? new Objection(
                $"'{cluster.NameOf(node)}' is away, and with the old key it would fence the others and run the "
                + "resources when it starts; first bring it back, or remove and wipe it")
            : null;

    /// <summary>
    /// Returns the resources that are new, or get another agent or other parameters. <c>Now</c> is null for a new one.
    /// </summary>
    public static IReadOnlyList<(Resource? Now, Resource Next)> FindRedefinedResources(
        ClusterConfiguration current, ClusterConfiguration next) =>
    [
        .. from resource in next.Resources
           let existing = FindMatchingResource(resource, current)
           where existing is null || !existing.HasSameDefinition(resource)
           select (existing, resource),
    ];

    /// <summary>
    /// Returns the index of the key that remains when the change drops one of the two running keys; else null.
    /// </summary>
    public static int? FindRemainingKeyIndex(ParsedFile current, ParsedFile next)
    {
        if (current.KeyFiles is not [var key, var previous]) return null;
        // The index is that in current.KeyFiles: 0 for the key in use, and 1 for the previous key.
        var keepsKey = next.KeyFiles.Contains(key);
        var keepsPrevious = next.KeyFiles.Contains(previous);
        if (keepsKey == keepsPrevious) return null;
        return keepsKey ? 0 : 1;
    }

    /// <summary>
    /// Creates the objection to removing a node that is still a member. No other objection goes away when it leaves.
    /// </summary>
    public static Objection CreateStillMemberObjection(string node) =>
        new($"'{node}' is a member; first run: ocf node leave {node}");

    /// <summary>Returns the objections that follow from the two configurations and the state of the cluster.</summary>
    public IReadOnlyList<Objection> FindObjections() => _current.Name != next.Name
        ? [new Objection($"the file is that of the cluster '{next.Name}', not '{_current.Name}'")]
        :
        [
            .. CheckNodeIdentities(), .. CheckRemovedNodes(), .. CheckQuorum(), .. CheckNodeLossTolerance(),
            .. CheckFencing(), .. CheckWatchdogs(), .. CheckProtocolLevels(), .. CheckUninformedMajority(),
            .. CheckGroupsOnOlderReleases(), .. CheckAlerts(), .. CheckFencingArming(), .. CheckConstraints(),
            .. CheckDlm(), .. TicketChangeRules.FindObjections(_current, next, context.Level),
        ];

    /// <summary>
    /// Checks the file against a committed revision that this node has not applied yet, such as a removal. Other nodes
    /// may already run that revision.
    /// </summary>
    public IEnumerable<Objection> CheckAgainstUnappliedRevision(ulong number, ClusterConfiguration? unapplied)
    {
        if (unapplied is not null && VoteChange.CanSplit(unapplied, next))
            yield return new Objection(
                $"some nodes could have quorum by change {number} while others have it by this file; " +
                "wait until that change is in force, or roll it back first");
    }

    public IEnumerable<Objection> CheckSize(string packed) =>
        CheckSize(next, packed, context.Level, _current.Resources.Count);

    /// <summary>Checks the size limits of a file. An offline check without a cluster uses this too.</summary>
    /// <param name="file">The configuration in the file.</param>
    /// <param name="packed">The text of the file, in the packed form in which it is replicated.</param>
    /// <param name="level">The protocol level, which determines the longest text.</param>
    /// <param name="currentResourceCount">
    /// The current number of resources. A cluster that is above the limit may keep that many.
    /// </param>
    public static IEnumerable<Objection> CheckSize(
        ClusterConfiguration file, string packed, int level, int currentResourceCount)
    {
        if (file.Resources.Count > Math.Max(ChangeConfiguration.MaxResources, currentResourceCount))
            yield return new Objection(
                $"the file has {file.Resources.Count} resources, and {ChangeConfiguration.MaxResources} is the most");
        var maxLength = RevisionEntries.GetMaxTextLength(level);
        if (packed.Length > maxLength)
            yield return new Objection(
                $"the cluster file is too long: {packed.Length} bytes packed, and {maxLength} is the most"
                + (level < FeatureLevel.RevisionParts ? " until all nodes are upgraded" : ""));
    }

    /// <summary>Checks a change of keys. Any two nodes must have a key in common at every moment.</summary>
    /// <param name="nodesWithoutKey">
    /// If the change drops one of two keys: the nodes that have not proved that they hold the remaining key.
    /// </param>
    public IEnumerable<Objection> CheckKeys(ParsedFile running, ParsedFile file, NodeSet nodesWithoutKey)
    {
        // The file keeps none of the running keys, so nodes that have applied it could not talk to the others.
        if (running.KeyFiles is [var runningKey, ..] && !running.KeyFiles.Any(file.KeyFiles.Contains))
            return
            [
                new Objection(
                    $"while the key changes the nodes need both; add 'former-key-file: {runningKey}', or if this "
                    + $"file is from "
                    + $"before a rotation, set 'key-file: {runningKey}'"),
            ];
        if (FindRemainingKeyIndex(running, file) is not { } index) return [];
        var key = running.KeyFiles[index];
        return (nodesWithoutKey & next.AllNodes).Select(node => CreateMissingKeyObjection(node, key));
    }

    private Objection CreateMissingKeyObjection(NodeId node, string key)
    {
        if (context.PresentNodes.Contains(node))
            return new Objection(
                $"'{_current.NameOf(node)}' does not have the key in {key}, and would be fenced; copy the key there, "
                + "and start that node again");
        return FindOldKeyObjection(_current, node) ?? new Objection(
            $"'{_current.NameOf(node)}' is away and may not have the key in {key}; it could come back "
            + $"only with that "
            + "key and this file copied to it",
            CanBeForced: true);
    }

    private static Resource? FindMatchingResource(Resource resource, ClusterConfiguration cluster) =>
        cluster.FindResource(resource.Id, resource.Index) is >= 0 and var index ? cluster.Resources[index] : null;

    /// <summary>
    /// Objects to changes for which a group must be stopped, while nodes of an earlier release would not stop it. Such
    /// a change deletes the group, removes or redefines one of its resources, or ends its probing on some node.
    /// </summary>
    private IEnumerable<Objection> CheckGroupsOnOlderReleases()
    {
        if (context.Level >= FeatureLevel.Definitions) yield break;
        foreach (var group in _current.Groups)
        {
            if (next.FindGroup(group.Id) is >= 0 and var index)
            {
                var nextGroup = next.Groups[index];
                var newlyUnprobedNodes = next.UnprobedBy(nextGroup) - _current.UnprobedBy(group);
                var keepsProbes = !newlyUnprobedNodes.Overlaps(_current.AllNodes);
                var isUnaffected =
                    keepsProbes && group.Members.All(each => nextGroup.Has(each.Id) && KeepsDefinition(each));
                if (isUnaffected) continue;
            }

            yield return CreateUnstoppedGroupObjection(group.Id);
        }
    }

    private static Objection CreateUnstoppedGroupObjection(string groupId) => new(
        $"a node of an earlier release would not stop '{groupId}' for this change; finish the upgrade, or force "
        + $"the change after: ocf resource disable {groupId}", CanBeForced: true);

    /// <summary>Whether the next configuration has the resource, with the same agent and parameters.</summary>
    private bool KeepsDefinition(Resource resource) =>
        FindMatchingResource(resource, next) is { } matching && matching.HasSameDefinition(resource);

    private IEnumerable<Objection> CheckAlerts()
    {
        if (context.Level < FeatureLevel.Alerts && next.Alerts.Count > 0 && _current.Alerts.Count == 0)
            yield return new Objection($"alerts need protocol level {FeatureLevel.Alerts}; first upgrade all nodes");
    }

    private IEnumerable<Objection> CheckConstraints() =>
        ConstraintConflict.FindAddedByChange(_current, next).Take(ChangeDecided.MaxListed)
            .Select(each => new Objection(each.Explain(), CanBeForced: !each.IsCertain));

    /// <summary>Objects if a node's number, spelling or kind would change, or another would get its number.</summary>
    private IEnumerable<Objection> CheckNodeIdentities()
    {
        foreach (var node in next.AllNodes)
        {
            var name = next.NameOf(node);
            // A NodeId is the node's number. FindNode ignores the case of the name.
            var currentNumber = _current.FindNode(name);
            var keepsNumber = currentNumber == node;
            if (currentNumber is { } existing && !keepsNumber)
                yield return new Objection(
                    $"'{name}' would get another number; write 'number: {existing.Index}' into its settings");
            else if (keepsNumber && _current.RemoteNodes.Contains(node) != next.RemoteNodes.Contains(node))
                yield return new Objection($"'remote' of '{name}' cannot change; remove the node, and add it anew");
            else if (keepsNumber && _current.NameOf(node) != name)
                yield return new Objection(
                    $"the name of a node cannot change its case; write '{_current.NameOf(node)}'");
            else if (_current.AllNodes.Contains(node) && _current.NameOf(node) != name)
                yield return new Objection(
                    $"'{name}' would get the number {node.Index} of '{_current.NameOf(node)}'; give it its "
                    + $"own 'number'");
        }
    }

    private IEnumerable<Objection> CheckRemovedNodes()
    {
        foreach (var node in _current.AllNodes)
        {
            var name = _current.NameOf(node);
            var isRemoved = next.FindNode(name) is null;
            var isPresent = context.PresentNodes.Contains(node);
            if (!isRemoved || (isPresent && MembersLeaveFirst)) continue;
            if (isPresent)
                yield return CreateStillMemberObjection(name);
            else if (!context.KnownOff.Contains(node))
                yield return new Objection(
                    $"'{name}' is not known to be off and may still run resources, which would then run twice; " +
                    $"switch it off, and run: ocf fence confirm {name}",
                    CanBeForced: !_current.Properties.FencingEnabled);
        }
    }

    private IEnumerable<Objection> CheckQuorum()
    {
        if (VoteChange.CanSplit(_current, next))
        {
            yield return new Objection(
                "some nodes could have quorum by the old votes while others have it by the new ones; " +
                "change fewer nodes or votes at a time");
        }
        else if (PairRules.ChangeInvolvesPair(_current, next))
        {
            if (FindPairObjection() is { } objection) yield return objection;
        }
        else if (context.IsQuorate
            && QuorumForecast.WouldChangeCostQuorum(_current, next, context.Quorum, context.PresentNodes))
        {
            yield return QuorumLossObjection;
        }
    }

    /// <summary>
    /// Checks a change to, from or within a pair (<c>two-node</c>), where one node alone can have quorum. Returns null
    /// if the change is safe.
    /// </summary>
    private Objection? FindPairObjection()
    {
        var changesQuorumOptions = _current.Quorum != next.Quorum;
        if (changesQuorumOptions)
        {
            // An absent node would keep the old options, by which it may have quorum alone. From protocol level
            // PairTransitions on, a node that the change removes need not be present.
            var requiredMembers = context.Level < FeatureLevel.PairTransitions
                ? _current.MemberNodes
                : _current.MemberNodes & next.MemberNodes;
            return context.PresentNodes.Contains(requiredMembers)
                ? null
                : new Objection("'two-node' changes only while all nodes are members");
        }

        // A single node of a pair is not a majority. If it removed a node alone, it could not later prove to its absent
        // peer that the removed node is off.
        var removesNodes = !next.AllNodes.Contains(_current.AllNodes);
        var areBothPresent = context.PresentNodes.Contains(_current.MemberNodes);
        return removesNodes && !areBothPresent
            ? new Objection("with 'two-node' a node is removed only while both members are there")
            : null;
    }

    /// <summary>Objects to newly used settings that need a higher protocol level than the cluster has.</summary>
    private IEnumerable<Objection> CheckProtocolLevels()
    {
        if (context.Level < FeatureLevel.Identity && next.Properties.IsFounded && !_current.Properties.IsFounded)
            yield return new Objection(
                $"'initial-cluster-state' needs protocol level {FeatureLevel.Identity}; first upgrade all nodes");
        if (context.Level < FeatureLevel.KeepAlives && next.Timing.FastDetection is not null
            && _current.Timing.FastDetection is null)
            yield return new Objection(
                $"'fast-detection' needs protocol level {FeatureLevel.KeepAlives}; first upgrade all nodes");
        if (context.Level < FeatureLevel.Electorates && Electorate.IsNeededBy(next) && !Electorate.IsNeededBy(_current))
            yield return new Objection(
                $"these quorum rules need protocol level {FeatureLevel.Electorates}; first upgrade all nodes");
    }

    /// <summary>
    /// Objects to a change of votes that would give a majority to "uninformed" nodes. These nodes may not have learnt
    /// that quorum rules have replaced the plain majority. With a majority of the new votes they would consider
    /// themselves quorate, while the members have quorum by the rules.
    /// </summary>
    private IEnumerable<Objection> CheckUninformedMajority()
    {
        if (context.Quorum?.UninformedNodes is not { } uninformed) yield break;
        var changesVotes = VoteChange.IsBetween(_current, next);
        if (changesVotes && new Votes(next.Nodes).IsMajority(uninformed))
            yield return new Objection(
                $"{string.Join(", ", (uninformed & next.MemberNodes).Select(next.NameOf))} may not know the quorum "
                + "rules in force, and would have a majority of the new votes; first bring back or remove one of them");
    }

    private IEnumerable<Objection> CheckFencing()
    {
        if (!next.Properties.FencingEnabled)
        {
            if (_current.Properties.FencingEnabled)
                yield return new Objection(
                    "without fencing a resource can run on two nodes at once", CanBeForced: true);
            yield break;
        }

        foreach (var node in next.AllNodes)
        {
            var alreadyLacksDevice = _current.AllNodes.Contains(node) && !HasFencingDevice(_current, node);
            if (!HasFencingDevice(next, node) && !alreadyLacksDevice)
                yield return new Objection(
                    $"no device could fence '{next.NameOf(node)}', so nothing that it runs could be recovered",
                    CanBeForced: true);
        }
    }

    /// <summary>Checks a change that arms or disarms fencing, which absent nodes would miss.</summary>
    private IEnumerable<Objection> CheckFencingArming()
    {
        var disarms = next.Properties.IsFencingDisarmed;
        if (disarms == _current.Properties.IsFencingDisarmed) yield break;
        if (disarms && context.Level < FeatureLevel.Disarming)
            yield return new Objection(
                $"to disarm fencing needs protocol level {FeatureLevel.Disarming}; first upgrade all nodes");
        foreach (var name in (_current.AllNodes - context.PresentNodes - context.KnownOff).Select(_current.NameOf))
            yield return new Objection(
                $"'{name}' is away and {(disarms ? "would stay armed" : "would have to be fenced")}; wait until it is "
                + $"back, or run: ocf fence {name}; if that fails, switch it off and run: ocf fence confirm {name}",
                CanBeForced: true);
    }

    /// <summary>
    /// Objects to changes that would block the kernel's distributed lock manager (DLM). The DLM resource is looked up
    /// in the current configuration: if the change deletes it, it still runs until it is stopped, without recovery.
    /// </summary>
    private IEnumerable<Objection> CheckDlm()
    {
        if (KernelDlm.ExplainWeakFencing(next) is { } reason && KernelDlm.ExplainWeakFencing(_current) is null)
            yield return new Objection(reason);
        if (_current.Resources.FirstOrDefault(KernelDlm.IsController) is not { } dlm) yield break;
        string? blockingEvent = null;
        if (context.GetSettingsRequiringRestart(next).Count > 0) blockingEvent = "the restart of all nodes";
        else if (next.Properties.IsFencingDisarmed && !_current.Properties.IsFencingDisarmed)
            blockingEvent = "an outage of the network";
        if (blockingEvent is not null)
            yield return new Objection(
                $"after {blockingEvent} the kernel's DLM would block until its nodes are fenced; force the "
                + $"change after: "
                + $"ocf resource disable {dlm.Id}", CanBeForced: true);
    }

    private IEnumerable<Objection> CheckWatchdogs()
    {
        foreach (var node in (_current.AllNodes & next.AllNodes) - context.KnownOff)
        {
            // An ArmedBoot records the watchdog settings of one boot. Only the settings matter here, so the boot id is
            // left empty.
            var currentWatchdog = ArmedBoot.Create(boot: "", _current.FindWatchdog(node));
            var nextWatchdog = ArmedBoot.Create(boot: "", next.FindWatchdog(node));
            if (currentWatchdog == nextWatchdog) continue;
            // LastLifeOf is the node's newest incarnation in any view, or zero. A node that never ran armed nothing.
            var hasEverRun = context.View?.LastLifeOf(node) > 0;
            if (hasEverRun && CheckWatchdog(node, currentWatchdog, nextWatchdog) is { } objection)
                yield return objection;
        }
    }

    /// <summary>
    /// Checks a change of one node's watchdog. From protocol level <c>ArmedWatchdogs</c> on, each node reports the
    /// watchdog that it has really armed. Below that level, a node that fences another relies on the watchdog in its
    /// own cluster file, so the rules are stricter.
    /// </summary>
    private Objection? CheckWatchdog(NodeId node, ArmedBoot currentWatchdog, ArmedBoot nextWatchdog)
    {
        var name = _current.NameOf(node);
        var isPresent = context.PresentNodes.Contains(node);
        // Terms holds a watchdog's timeout, and whether it is a poison pill. Its default value means no watchdog.
        var currentTerms = currentWatchdog.Terms;
        var nextTerms = nextWatchdog.Terms;
        var hasWatchdog = currentTerms != default;
        var willHaveWatchdog = nextTerms != default;
        if (context.Level >= FeatureLevel.ArmedWatchdogs)
        {
            // In a two-node cluster, an absent peer does not learn of the change. If that peer may start alone, it
            // would treat this node as reset after the timeout of the old watchdog.
            var isPeerAbsent = !context.PresentNodes.Contains(_current.MemberNodes);
            var mayAbsentPeerRelyOnOldWatchdog =
                isPresent && hasWatchdog && PairRules.MayStartAlone(_current) && isPeerAbsent;
            return mayAbsentPeerRelyOnOldWatchdog
                ? new Objection($"'{name}' would be reset, because its peer may rely on its present watchdog; "
                    + "first bring the peer back", CanBeForced: true)
                : null;
        }
        if (isPresent)
            return new Objection(
                $"until all nodes are upgraded, a change of its watchdog can reset '{name}', or let it count as reset "
                + "while it runs; finish the upgrade", CanBeForced: true);
        // An absent node still runs its old watchdog, but the others would wait for the timeout in the new file. That
        // is safe if the new file has no watchdog, or if the old one is of the same kind and fires no later.
        var isSameKind = hasWatchdog && currentTerms.HasPill == nextTerms.HasPill;
        var isOldWatchdogSufficient = !willHaveWatchdog || (isSameKind && currentTerms.Timeout <= nextTerms.Timeout);
        return isOldWatchdogSufficient
            ? null
            : new Objection(
                $"'{name}' is away and has not armed this watchdog, so its resources could run twice; bring it back, "
                + $"or switch it off and run: ocf fence confirm {name}");
    }

    private IEnumerable<Objection> CheckNodeLossTolerance()
    {
        // A cluster of one node must be able to grow.
        if (_current.MemberNodes.Count > 1 && CanSurviveNodeLoss(_current) && !CanSurviveNodeLoss(next))
            yield return new Objection(
                "no side of any split would have quorum, so the loss of one node would stop the others; " +
                "add a node or an arbiter, or set 'two-node: true' under 'quorum' in a pair without zones",
                CanBeForced: true);
    }

    /// <summary>Whether there is a member whose loss leaves the others with quorum.</summary>
    private static bool CanSurviveNodeLoss(ClusterConfiguration configuration)
    {
        var members = configuration.MemberNodes;
        var electorate = Electorate.FromConfiguration(configuration, members);
        foreach (var node in members)
        {
            var verdict = electorate.Decide(members - node, configuration);
            // If a witness decides, the remaining members can win its vote.
            if (!verdict.IsLost || verdict.Rule == DecidingRule.Witness) return true;
        }

        return PairRules.HalfHasQuorum(configuration) || members.Count == 1;
    }

    private static bool HasFencingDevice(ClusterConfiguration configuration, NodeId node) =>
        configuration.Fencing.Any(device => device.Targets.Contains(node));
}
