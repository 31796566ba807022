using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Builds the status from the components of a node, at one moment. Every output format of the status starts here.
/// </summary>
/// <remarks>
/// <para>
/// An instance serves one reading. A <i>finding</i> is a problem that a component reports. An <i>obstacle</i> says why
/// a resource group does not run as requested. A <i>wait</i> says what the cluster is waiting for, with a remedy.
/// </para>
/// This folder produces the status of a cluster. <c>StatusRequestHandler</c> serves the requests, and
/// <c>StatusBuilder</c> reads the components. <c>NodeFindings</c> collects the findings of this node, and
/// <c>FindingsExchange</c> fetches those of the others. The subfolders derive health, conditions and remedies.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class StatusBuilder
{
    private readonly HostFacts _host;
    private readonly ClusterConfiguration _cluster;
    private readonly NodeFindings _findings;
    private readonly IManager _manager;
    private readonly IInstantiation _executor;

    // The current view; null if this node has none.
    private readonly View? _view;

    // The nodes of the view, including the remote nodes.
    private readonly NodeSet _members;

    // The nodes of the view that have reported the state of their resources.
    private readonly NodeSet _reportedNodes;
    private NodeSet? _sparedNodes;

    /// <param name="cluster">The configuration that the manager has applied.</param>
    /// <param name="reported">The nodes for which the manager has a current report.</param>
    internal StatusBuilder(HostFacts host, ClusterConfiguration cluster, NodeSet reported)
    {
        _host = host;
        _cluster = cluster;
        _findings = new NodeFindings(host);
        _manager = Stack.Of<IManager>();
        _executor = Stack.Of<IInstantiation>();
        _view = Stack.Context.IsRemote ? Stack.Of<RemoteAttachment>().View : Stack.Of<IMembership>().View;
        _members = _view is null ? NodeSet.Empty : _view.Nodes | _view.Remotes;
        _reportedNodes = reported & _members;
    }

    private Stack Stack => _host.Stack;

    private NodeId Self => Stack.Context.Self;

    private DetachedNodes Detached => (Stack.Of<IFencing>() as Fencer)?.Detached ?? DetachedNodes.None;

    /// <summary>
    /// The detached nodes that the cluster leaves alone. Any other detached node is to be fenced, and so is unclean.
    /// Without the reports of all members, this node cannot tell them apart.
    /// </summary>
    private NodeSet SparedNodes => _sparedNodes ??=
        !Detached.Nodes.IsEmpty && _manager is IPlanningManager { Overview.CurrentSituation: { } situation }
            ? FencingNeed.FindLosses(situation).Spared
            : Detached.Nodes;

    /// <summary>
    /// Reads the status for an observer, such as the simulator, that looks at the node between two of its steps. No
    /// member is queried, so only a coordinator knows the state of all members.
    /// </summary>
    public static StatusTold Read(HostFacts host, Instant now) =>
        CreateForObserver(host).Read(new GetStatus { IsDetailed = true }, now);

    /// <summary>
    /// Judges health for an observer. The forecast of what a failure would cause is left out, and so are the findings
    /// of other members. Both could only make the verdict worse.
    /// </summary>
    internal static HealthVerdict EvaluateHealth(HostFacts host, Instant now)
    {
        var status = Read(host, now);
        var facts = CreateForObserver(host).ReadFacts(reports: [], NodeSet.Empty);
        return new(new ClusterSnapshot(status, facts), forecast: []);
    }

    /// <summary>Returns the waits in an observer's status, for the simulator's operator.</summary>
    internal static IReadOnlyList<AdvisedWait> ReadWaits(HostFacts host) => [.. CreateForObserver(host).FindWaits()];

    /// <summary>Collects the facts besides the status that a client needs to judge health.</summary>
    /// <param name="reports">The reports of the other members.</param>
    /// <param name="silent">The members whose reports have not arrived in time.</param>
    internal HealthFacts ReadFacts(IReadOnlyList<FindingsExchange.Report> reports, NodeSet silent)
    {
        var targetCalculator = new ServiceTargetCalculator(_cluster);
        var schedule = default(ClusterSchedule);

        // Tickets and placement are known only if all members have reported, and this node can plan.
        if (_reportedNodes == _members
            && _manager is IPlanningManager { Overview: { CurrentSituation: { } situation } overview })
        {
            targetCalculator.RecordMissingTickets(situation.Tickets,
                [.. Stack.Components.OfType<ITicketStates>().SelectMany(component => component.Tickets)]);
            schedule = overview.Plan.Executor?.Schedule;
        }

        Finding[] peerFindings =
            [.. _findings.FindImpairedPeers(_members), .. reports.SelectMany(each => each.Findings)];
        return new HealthFacts(
            IsFencingDisabled: !_cluster.Properties.FencingEnabled,
            Silent: silent.Select(_cluster.NameOf),
            Warnings: [.. peerFindings.Select(LegacyFindingConverter.ToSentence)],
            Targets: [.. targetCalculator.ListTargets(schedule)],
            Disabled: [.. _cluster.Groups
                .SelectMany(group => ServiceTargetCalculator.ListDisabledIds(group, _manager.Decisions))],
            Databases: ReadDatabases(),
            Findings: [.. _findings.LocalFindings, .. _findings.UnsupportedCalls, .. peerFindings],
            Members:
                [FindingsExchange.ReadLocalFacts(Stack, _view),
                    .. reports.Select(each => each.Facts).OfType<MemberFacts>()],
            Fenced: ((Stack.Of<IFencing>() as Fencer)?.Fenced ?? NodeSet.Empty) - _members,
            // A device that leaves the power on fences a node by cutting off its storage.
            StorageDevices: [.. _cluster.Fencing.Where(each => each.LeavesPower).Select(each => each.Id)],
            EndOfMaintenance: _cluster.Properties.MaintenanceMode ? _cluster.Properties.EndMaintenanceCommand : "",
            Notices:
            [
                .. _findings.Notices.Concat(reports.SelectMany(each => each.Notices)).DistinctBy(each => each.Sentence),
            ]);
    }

    internal DatabaseSummary[] ReadDatabases()
    {
        if (_manager is not IPlanningManager { Overview: var overview }) return [];
        return
        [
            .. from resource in _cluster.Resources
               where resource.IsDatabase
               select DatabaseCopies.Create(
                   resource, overview.PartialSituation, node => GetStateOn(node, resource.Index))
                   .Summarize(),
        ];

        ResourceState GetStateOn(NodeId node, int resource) =>
            (_reportedNodes + Self).Contains(node) ? ReadInstance(node, resource).State : ResourceState.Unknown;
    }

    /// <summary>
    /// Builds the answer to a request. <c>request.Only</c> lists the ids of the selected resources, and is empty to
    /// select all. A request for selected resources gets no obstacles.
    /// </summary>
    internal StatusTold Read(GetStatus request, Instant now) => new(
        _cluster.AllNodes.Select(Summarize),
        [.. SelectGroups(request.Only)
            .SelectMany(group => Summarize(group, includesObstacle: request.Only.Count == 0))],
        ReadRequestedDetails(request, now));

    private StatusDetails? ReadRequestedDetails(GetStatus request, Instant now)
    {
        if (!request.IsDetailed) return null;
        return request.Only.Count == 0 ? ReadFullDetails(request.Explain, now) : ReadBasicDetails();
    }

    private static StatusBuilder CreateForObserver(HostFacts host)
    {
        var cluster = host.Stack.Context.Configuration;
        var knowsAll = host.Stack.Of<IManager>() is { IsCoordinator: true, KnowsAll: true };
        return new StatusBuilder(host, cluster, knowsAll ? cluster.AllNodes : NodeSet.Empty);
    }

    /// <summary>Returns the groups that these ids select, in configuration order. An empty list selects all.</summary>
    private IEnumerable<ResourceGroup> SelectGroups(IReadOnlyList<string> ids)
    {
        if (ids.Count == 0) return _cluster.Groups;

        // An id names a unique clone or bundle, or else a group or one of its resources. FindGroupWith may return -1.
        var instanceIndexes = ids.SelectMany(_cluster.InstancesOf).Select(group => group.Index);
        var indexes = instanceIndexes.Union(ids.Select(_cluster.FindGroupWith)).Where(index => index >= 0);
        return indexes.Order().Select(index => _cluster.Groups[index]);
    }

    private NodeSummary Summarize(NodeId node) => new(
        _cluster.NameOf(node), _members.Contains(node), _reportedNodes.Contains(node), _manager.Standby.Contains(node),
        _manager.Maintenance.Contains(node), node.Index, _cluster.RemoteNodes.Contains(node),
        IsUnclean: _view is not null && !(_members | Stack.Of<IFencing>().KnownOff | SparedNodes).Contains(node),
        IsPending: _view is null && node == Self, IsDetached: (Detached.Nodes - _members).Contains(node));

    private IEnumerable<ResourceSummary> Summarize(ResourceGroup group, bool includesObstacle)
    {
        var isComplete = _view is not null && _reportedNodes == _members && _manager.KnowsAll;
        var obstacle = includesObstacle && isComplete ? _manager.WhyNotAsWanted(group.Index) : "";
        var clone = SummarizeClone(group);
        // Disabling a resource also disables the later resources of its group, so the enabled ones come first.
        var enabledCount = _manager.IsDisabled(group.Index) ? 0 : _manager.Decisions.CountEnabledMembers(group);
        foreach (var (position, resource) in group.Members.Index())
        {
            var instances = new List<InstanceSummary>();
            foreach (var node in _reportedNodes + Self)
            {
                var instance = ReadInstance(node, resource.Index);
                // An instance that is stopped and has never failed is not listed.
                if (instance is not { State: ResourceState.Stopped, FailCount: 0 }) instances.Add(instance);
            }
            // A detached node has no daemon, but has reported what it left running.
            foreach (var node in (Detached.NodesWithKnownResources & _cluster.AllNodes) - _members)
                if (Detached.IsActiveOn(node, resource.Id))
                    instances.Add(
                        new(_cluster.NameOf(node), Detached.StateOf(node, resource.Id), FailCount: 0, Reason: ""));
            yield return new ResourceSummary(
                resource.Id, group.Id, IsDisabled: position >= enabledCount, _manager.IsManaged(group.Index), obstacle,
                instances, resource.Agent, resource.MigrationThreshold, clone);
        }
    }

    /// <summary>Describes the anonymous clone, unique clone or bundle of the group; null if it is in none.</summary>
    private static CloneSummary? SummarizeClone(ResourceGroup group)
    {
        if (group.CloneOptions is { } options) return new($"{group.Id}-clone", IsUnique: false, options.IsPromotable);
        if (group.Instance is not { Owner: var owner }) return null;
        return new CloneSummary(owner.IsBundle ? owner.Id : $"{owner.Id}-clone", IsUnique: true, group.IsPromotable);
    }

    /// <summary>
    /// Returns the state of a resource on a node. This node's own state comes from its executor, so it is known even
    /// without a view, or while a slow disk delays its report.
    /// </summary>
    private InstanceSummary ReadInstance(NodeId node, int resource)
    {
        var name = _cluster.NameOf(node);
        if (node == Self)
            return new(
                name, _executor.StateOf(resource), _executor.FailCountOf(resource), _executor.ReasonOf(resource),
                _executor.IsDegraded(resource), _executor.FailedActionOf(resource), _executor.FailedAt(resource));
        var status = _manager.StatusOf(node, resource);
        return new(
            name, status.State, status.FailCount, status.Reason ?? "", status.IsDegraded, status.Failed,
            status.FailedAt);
    }

    /// <summary>Returns the details that identify this node, and give its view and quorum.</summary>
    private StatusDetails ReadBasicDetails() => StatusDetails.Empty with
    {
        Cluster = _cluster.Name, Node = _cluster.NameOf(Self), Version = _host.Machine.Version, View = _view,
        IsQuorate = Stack.Context.IsRemote ? _view is not null : Stack.Of<IQuorum>().IsQuorate,
        HasLeft = _manager is IPlanningManager { HasLeft: true },
    };

    /// <summary>Returns all details, including the placement of one resource or group if it is named.</summary>
    private StatusDetails ReadFullDetails(string explainedId, Instant now)
    {
        var name = _cluster.NameOf(Self);
        var fencer = Stack.Of<IFencing>();
        var pending = fencer.Pending.Select(
            node => new FenceLine(
                _cluster.NameOf(node), name, Executor: "", Device: "", Attempt: 0, FenceLine.Pending, fencer.Reason));
        // For the group to be explained, find why it does or does not run on each node.
        var explainedGroup = _cluster.FindGroupWith(explainedId);
        var placementVerdicts = explainedGroup >= 0 ? _manager.WeighPlaces(explainedGroup) : [];
        var attributes = Stack.Components.OfType<IAttributes>().FirstOrDefault()?.All.Changes ?? [];
        return ReadBasicDetails() with
        {
            Revision = _cluster.Agreed.Number, IsCoordinator = _manager.IsCoordinator, IsStable = _manager.IsStable,
            Fencing = [.. pending, .. FenceHistory.Of(Stack).Reverse()],
            Devices = [.. Stack.Of<IFenceDevices>().Health.Select(health => Summarize(health, now))],
            Bans = [.. ListBans(), .. ListPromotionBans(attributes)],
            Moves = [.. ListMoves()],
            Places = [.. placementVerdicts.Select(
                each => new PlaceSummary(_cluster.NameOf(each.Node), each.Text, each.Score))],
            Components = [.. Stack.Status.Select(Summarize)],
            Missing = _host.Machine.Missing,
            Mismatches = [.. _findings.Mismatches.Select(each => each.Text)],
            Concerns = [.. _findings.MachineConcerns.Concat(_findings.UnsupportedCalls).Select(each => each.Text)],
            Waits = [.. FindWaits().Take(WaitSummary.MaxListed).Select(each => each.Summary)],
            ChangedAt = _host.Machine.LastChange.At, ChangedBy = _host.Machine.LastChange.By,
        };
    }

    /// <summary>Returns what the cluster is waiting for, as far as this node can tell.</summary>
    private IEnumerable<AdvisedWait> FindWaits()
    {
        if (_view is null) return [];
        var declaredLostNodes = (_manager as IPlanningManager)?.DeclaredLostNodes ?? NodeSet.Empty;
        var changes = Stack.Components.OfType<IChangeStatus>().FirstOrDefault();
        var nodesAcceptingRecovery = changes?.NodesAcceptingRecovery ?? NodeSet.Empty;
        var waitFinder =
            new Waits(_cluster, Self, _members, declaredLostNodes, _manager.Decisions, nodesAcceptingRecovery);

        // With quorum and complete reports, the waits follow from the plan.
        if (_reportedNodes == _members
            && _manager is IPlanningManager { Overview: { CurrentSituation: { } situation } overview })
            return waitFinder.FindWaits(situation, overview, () => FenceHistory.Of(Stack));

        // Otherwise only a wait for quorum can be reported. There is none if all configured members are present, and a
        // remote node does not judge quorum.
        if (Stack.Context.IsRemote || _members.Contains(_cluster.MemberNodes)) return [];
        if (changes is { IsOwnRemovalUnconfirmed: true }) return [waitFinder.DescribeOwnRemovalWait()];
        var quorum = Stack.Of<IQuorum>();
        // Advise nothing if the cluster has a second, diverged history (a rival). Another recovery would split the
        // cluster further, and the node's warning about that history has its own remedy.
        if (quorum is { IsQuorate: true } or NodeQuorum { HasRivalHistory: true }) return [];
        var knownOff = Stack.Of<IFencing>().KnownOff;
        var unconfirmedRemovals = (changes?.AwaitedRemovals ?? NodeSet.Empty) - _members - knownOff;
        if (!unconfirmedRemovals.IsEmpty) return [waitFinder.DescribeRemovalWait(unconfirmedRemovals)];
        var waitsForAll = quorum is NodeQuorum { IsWaiting: true };
        return [waitFinder.DescribeQuorumWait(knownOff, waitsForAll)];
    }

    private DeviceSummary Summarize(DeviceHealth health, Instant now) => new(
        health.Device.Id, health.Device.Agent,
        health.AnsweredAt is { } at ? (now - at).Ticks / TimeSpan.TicksPerSecond : null, health.Problem,
        health.Device.Targets.Select(_cluster.NameOf));

    private StatusSection Summarize(StatusSection section)
    {
        List<StatusValue> values = [.. section.Values.Take(StatusSection.MaxValues).Select(ConvertDateToAge)];
        List<string> warnings = [.. section.Warnings.Take(StatusSection.MaxWarnings - 1)];
        var omittedCount = section.Values.Count + section.Warnings.Count - values.Count - warnings.Count;
        if (omittedCount > 0)
            warnings.Add($"has {omittedCount} more values and warnings of {section.Component} than a status can show");
        return new StatusSection(section.Component, values, warnings);
    }

    /// <summary>
    /// Converts a value that holds a date into its age. The age is never negative, even if another machine's clock is
    /// ahead.
    /// </summary>
    private StatusValue ConvertDateToAge(StatusValue value) =>
        value.Since is { } text && Scheduling.DateConditionSyntax.ParseDateTime(text) is { } since
            ? new StatusValue(value.Name, Math.Max(0, _host.Date - since))
            : value;

    /// <summary>Lists the operators' bans, and the negative location scores of the configuration.</summary>
    private IEnumerable<LocationSummary> ListBans()
    {
        foreach (var group in _cluster.Groups)
        {
            // WordOn returns the operators' overrides for a group.
            var bannedNodes = _manager.Decisions.WordOn(group.Id).Banned;
            foreach (var node in _cluster.AllNodes)
            {
                var id = group.Id;
                var name = _cluster.NameOf(node);
                if (bannedNodes.Contains(node))
                    yield return new($"cli-ban-{id}-on-{name}", id, name, Score.MinusInfinity, GetExpiry(id, node));
            }

            // The group's own negative scores, which the sign -1 selects.
            foreach (var ban in ConfiguredLocations.List(_cluster, group, sign: -1)) yield return ban;
        }

        // The negative scores of the cluster's location constraints.
        foreach (var ban in ConfiguredLocations.List(_cluster, sign: -1)) yield return ban;
    }

    private IEnumerable<LocationSummary> ListPromotionBans(IEnumerable<AttributeValue> attributes) =>
        from ban in attributes.Select(each => PromotionBan.Parse(each.Name, each.Value)).OfType<PromotionBan>()
        where _cluster.FindGroup(ban.Group) >= 0
        from node in _cluster.AllNodes.Select(_cluster.NameOf)
        where ban.BansNode(node)
        select new LocationSummary(ban.Id, ban.Group, node, Score.MinusInfinity, IsPromotedOnly: true);

    private IEnumerable<LocationSummary> ListMoves()
    {
        foreach (var group in _cluster.Groups)
            if (_manager.Decisions.PreferredNode(group) is { } node)
                yield return new(
                    $"cli-prefer-{group.Id}",
                    group.Id,
                    _cluster.NameOf(node),
                    Score.Infinity,
                    GetExpiry(group.Id, bannedNode: null));
    }

    /// <summary>
    /// Returns the date at which an operator's ban of the group from that node expires. If the node is null, returns
    /// the date at which the group's move expires. Zero means never.
    /// </summary>
    private long GetExpiry(string group, NodeId? bannedNode) => _manager.Decisions.Lifetimes
        .Where(each => each.Group == group && each.Banned == bannedNode)
        .Select(each => (_manager as IPlanningManager)?.Countdowns.GetEndDate(each) ?? each.Until).FirstOrDefault();
}
