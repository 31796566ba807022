using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>Why a service would be lost. It omits the service's id, so that equal diagnoses can be merged.</summary>
internal sealed record Diagnosis(OutageCause Cause, string Reason, string Remedy)
{
    /// <summary>The placeholder for the service's id in a remedy.</summary>
    public const string ServicePlaceholder = "RESOURCE";
}

/// <summary>
/// Explains why a forecast has found groups "lost": down, or without a primary, after a node fails. It does not decide
/// what is lost. Among several causes it names the first that a recovery would run into. Among several unavailable
/// nodes it prefers to name one that an operator's command would make available.
/// </summary>
/// <param name="afterFailure">The stable situation after the failure.</param>
/// <param name="isLost">By group: whether it is lost.</param>
internal sealed class OutageDiagnoser(
    Situation afterFailure, NodeId failedNode, bool[] isLost, RecoveryReadiness readiness)
{
    private const string ServicePlaceholder = Diagnosis.ServicePlaceholder;
    private const int MaxBansListed = 3;

    private ScheduleExplainer Explainer => field ??= ScheduleExplainer.Explain(afterFailure);

    private ClusterConfiguration Cluster => afterFailure.Configuration;

    /// <summary>The nodes that were already missing before the failure, or that the forecast has removed.</summary>
    private NodeSet AbsentNodes => Cluster.AllNodes - afterFailure.Members - failedNode;

    /// <summary>Returns the cause that prevents every recovery; null if there is none.</summary>
    public Diagnosis? DiagnoseCluster(NodeSet survivors)
    {
        var properties = Cluster.Properties;
        var hasQuorum = afterFailure.Quorum.WouldHaveQuorum(Cluster, survivors);
        var actsWithoutQuorum = properties is { NoQuorumPolicy: NoQuorumPolicy.Ignore, FencingEnabled: false }
            && survivors.Overlaps(Cluster.MemberNodes);
        if (!hasQuorum && !actsWithoutQuorum) return DiagnoseQuorum(survivors);
        if (properties.MaintenanceMode)
            return new(
                OutageCause.Maintenance, "the cluster is in maintenance mode",
                $"run '{properties.EndMaintenanceCommand}'");
        var cannotBeFenced = properties.FencingEnabled && !afterFailure.KnownOff.Contains(failedNode);
        return cannotBeFenced ? DiagnoseFencing(survivors) : null;
    }

    /// <summary>Returns why the group is lost.</summary>
    /// <param name="isDown">False if the group runs, and only lacks a primary.</param>
    public Diagnosis DiagnoseGroup(ResourceGroup group, bool isDown)
    {
        if (!afterFailure.IsManaged[group.Index])
            return new(OutageCause.Maintenance, "it is unmanaged", group.IsUnderMaintenance
                ? $"run 'ocf resource update {ServicePlaceholder} meta maintenance=false'"
                : $"run 'ocf resource manage {ServicePlaceholder}'");
        if (QuorumScopeRules.HasLostZoneQuorum(group, afterFailure))
            return new(
                OutageCause.ZoneQuorum, $"the zone {group.QuorumScope} would lose its quorum",
                "start the absent nodes of that zone, or add one");
        if (afterFailure.FindMissingTicket(group, forPromotion: !isDown) is { } ticket)
            return new(
                OutageCause.Ticket, $"this cluster does not hold the ticket {ticket}",
                $"if no other site holds it, run 'ocf ticket grant {ticket}'");
        if (GetDependencies(group, Cluster).FirstOrDefault(each => ExplainsLossOf(each, group)) is { } neededGroup)
            return new(OutageCause.Dependency, $"it depends on {neededGroup.Id}", $"keep {neededGroup.Id} available");
        // A group that runs, and only lacks a primary, may have no instance that can be promoted.
        var replicaDiagnosis = isDown ? null : DiagnoseReplicas(group);
        return replicaDiagnosis ?? DiagnosePlacement(group);
    }

    /// <summary>Returns the groups that the group depends on through a mandatory colocation or order.</summary>
    public static IEnumerable<ResourceGroup> GetDependencies(ResourceGroup group, ClusterConfiguration cluster)
    {
        var colocatedWith = cluster.Colocations
            .Where(colocation => colocation.Score >= Score.Infinity && group.Has(colocation.Dependent))
            .Select(colocation => colocation.Primary);
        var orderedAfter = cluster.Orders
            .Where(order => order.Kind == OrderKind.Mandatory && group.Has(order.Then))
            .Select(order => order.First);
        return colocatedWith.Concat(orderedAfter)
            .Select(cluster.FindGroupWith).Where(index => index >= 0).Select(index => cluster.Groups[index]);
    }

    private Diagnosis DiagnoseQuorum(NodeSet survivors)
    {
        var absent = Cluster.MemberNodes - survivors - failedNode;
        var remedy = absent.IsEmpty ? "add a node or an arbiter" : DescribeHowToBringBack(absent);
        if (!survivors.Overlaps(Cluster.MemberNodes))
            return new(OutageCause.Quorum, "no member would be left", absent.IsEmpty ? "add a node" : remedy);
        // A default QuorumForecast assumes that the witness works. If the survivors would have quorum by that forecast,
        // then only the witness's vote is missing.
        var lacksOnlyWitness =
            Cluster.Quorum.Witness is not null && default(Nodes.QuorumForecast).WouldHaveQuorum(Cluster, survivors);
        return lacksOnlyWitness
            ? new(
                OutageCause.Quorum, "the others would need the arbiter or quorum disk, and cannot get its vote",
                "repair it; 'ocf quorum' shows its state")
            : new(OutageCause.Quorum, "the others would have no quorum", remedy);
    }

    private Diagnosis DiagnoseFencing(NodeSet survivors)
    {
        var name = Cluster.NameOf(failedNode);
        var executors = survivors & Cluster.MemberNodes;
        // A device is unreliable if at least one of the surviving members cannot use it.
        var unreliableDevices = Cluster.LevelsOf(failedNode).SelectMany(level => level.Devices)
            .Where(device => readiness.SelectDeviceUsers(device, executors) != executors).Select(device => device.Id)
            .Distinct().ToList();
        return unreliableDevices.Count == 0
            ? new(OutageCause.Fencing, $"no fence device can confirm that {name} is off", $"add one for {name}")
            : new(
                OutageCause.Fencing,
                $"{name} could not be fenced, because the other members cannot rely on "
                + $"{string.Join(", ", unreliableDevices)}",
                "repair the device, then run 'ocf fence device test' on each member");
    }

    /// <summary>
    /// Whether a needed group explains this group's loss, because it is lost too or does not run. It does not if the
    /// two need each other, since each would then be named as the cause of the other.
    /// </summary>
    private bool ExplainsLossOf(ResourceGroup neededGroup, ResourceGroup group) =>
        (isLost[neededGroup.Index] || afterFailure.Table.RunningOn(neededGroup.Members[0].Index).IsEmpty)
        && !GetDependencies(neededGroup, Cluster).Any(each => each.Index == group.Index);

    /// <summary>Returns a diagnosis if no running instance of the group could be promoted; otherwise null.</summary>
    private Diagnosis? DiagnoseReplicas(ResourceGroup group)
    {
        // Check every running instance of the clone. A group is represented by its first resource.
        foreach (var resource in group.SiblingsIn(Cluster.Groups).Append(group).Select(each => each.Members[0].Index))
        foreach (var node in afterFailure.Table.RunningOn(resource))
            // A negative score forbids the promotion.
            if (afterFailure.GetPromotionScore(resource, node) >= 0)
                return null;
        return new(
            OutageCause.NoReplica, "no other instance has a promotion score that lets it take over",
            "bring a replica up to date, or lift its promotion ban");
    }

    /// <summary>
    /// Explains why no node takes the group. It first checks the members on which the configuration allows the group,
    /// for an operator's command or a fault that keeps the group away. Then it reports the scheduler's own reasons.
    /// </summary>
    private Diagnosis DiagnosePlacement(ResourceGroup group)
    {
        // The nodes from which the configuration alone does not ban the group, whether or not they are available.
        var allowed = NodeSet.Empty;
        foreach (var node in Cluster.AllNodes - failedNode)
        {
            var isBannedByConfiguration = Explainer.Schedule.GetBanReasonIfAvailable(group, node).IsConfigured;
            if (!isBannedByConfiguration) allowed += node;
        }

        foreach (var node in allowed & afterFailure.Members)
            if ((DiagnoseOperatorCommands(group, node) ?? DiagnoseNodeFaults(group, node)) is { } found)
                return found;
        var remedyPrefix = allowed.Overlaps(AbsentNodes) ? $"{DescribeHowToBringBack(allowed & AbsentNodes)}, or " : "";
        // No command or fault explains the loss, so look at why the scheduler keeps the group from each member.
        var bans = afterFailure.Members.Select(node => Explainer.Schedule.GetBanReason(group, node).Kind);
        if (bans.Contains(ReasonKind.InstanceLimit))
            return new(
                OutageCause.Capacity, "the other nodes have as many instances as one node may",
                $"{remedyPrefix}raise clone-node-max or replicas-per-host");
        if (bans.Contains(ReasonKind.Capacity))
            return new(OutageCause.Capacity, "no other node has room for it", $"{remedyPrefix}add capacity");
        // Some member has no ban at all, so only the constraints between resources can keep the group from it.
        if (bans.Contains(ReasonKind.None))
            return new(
                OutageCause.Constraint, "its constraints cannot be met on the other nodes",
                $"{remedyPrefix}relax them; see 'ocf why {ServicePlaceholder}'");
        var reasons =
            Explainer.ExplainBans(group, afterFailure.Members).Take(MaxBansListed)
                .Prepend("no other member may run it");
        return new(OutageCause.Constraint, string.Join("; ", reasons), $"{remedyPrefix}allow it on another node");
    }

    private Diagnosis? DiagnoseOperatorCommands(ResourceGroup group, NodeId node)
    {
        var name = Cluster.NameOf(node);
        if (Explainer.Schedule.GetBanReasonIfAvailable(group, node).Kind == ReasonKind.OperatorBan)
            return new(
                OutageCause.Ban,
                $"it is banned from {FormatNodes(afterFailure.Banned[group.Index] & afterFailure.Members)}",
                $"run 'ocf resource unmove {ServicePlaceholder}'");
        return Explainer.Schedule.Input.Nodes[node.Index].Ban switch
        {
            ReasonKind.Locked => new(OutageCause.Standby, $"{name} is locked", $"run 'ocf node unlock {name}'"),
            ReasonKind.Standby => new(OutageCause.Standby, $"{name} is in standby", $"run 'ocf node unstandby {name}'"),
            ReasonKind.Maintenance =>
                new(OutageCause.Maintenance, $"{name} is in maintenance", $"run 'ocf node unmaintenance {name}'"),
            _ => null,
        };
    }

    private Diagnosis? DiagnoseNodeFaults(ResourceGroup group, NodeId node)
    {
        var name = Cluster.NameOf(node);
        foreach (var (index, id) in group.Members.Select(each => (each.Index, each.Id)))
        {
            var status = afterFailure.Table[node, index];
            // The resource is banned from the node because its agent has answered "not installed".
            if (status is { Ban: not ResourceBan.None, Failed.ExitCode: AgentVerdict.NotInstalled })
                return new(
                    OutageCause.MissingAgent, $"the agent of {id}, or a program that it needs, is missing on {name}",
                    $"install it, then run 'ocf resource refresh {id}'");
            // The node refuses to start resources until it has a watchdog lease and has been unfenced.
            if (readiness.WouldRefuse(new PlannedAction(index, node, AgentAction.Start)))
                return new(
                    OutageCause.Fencing,
                    $"{name} {(readiness.WithoutLease.Contains(node) ? "cannot use its watchdog" : "is not unfenced")}",
                    $"see the warnings of 'ocf status' on {name}");
            var isBannedByFailures =
                Explainer.Schedule.GetBanReasonIfAvailable(group, node) == new Reason(ReasonKind.Failures, id);
            // Demands is the on-fail policy that the resource's failure has triggered.
            var isHeldByFailure =
                status.Demands is OnFail.Stop or OnFail.Block || status.State == ResourceState.StopFailed;
            if (isBannedByFailures || isHeldByFailure) return CreateFailureDiagnosis(id, $"{id} has failed on {name}");
        }

        // The last possible fault: another resource has failed there with on-fail=standby.
        if (Explainer.Schedule.GetBanReason(group, node).Kind != ReasonKind.StandbyByFailure) return null;
        var culprit =
            Cluster.Resources.First(each => afterFailure.Table[node, each.Index].Demands == OnFail.Standby).Id;
        return CreateFailureDiagnosis(culprit, $"{name} is in standby after a failure of {culprit}");

        static Diagnosis CreateFailureDiagnosis(string id, string reason) =>
            new(OutageCause.Failures, reason, $"fix the cause, then run 'ocf resource cleanup {id}'");
    }

    /// <summary>
    /// Returns the advice to start the nodes. A node that a cluster recovery has declared lost must not start with its
    /// old data, so it is left out. If all of the nodes were declared lost, the advice is to replace them.
    /// </summary>
    private string DescribeHowToBringBack(NodeSet nodes) => readiness.DeclaredLost.Contains(nodes)
        ? $"replace {FormatNodes(nodes)}, with no data directory from before the recovery"
        : $"start {FormatNodes(nodes - readiness.DeclaredLost)}";

    private string FormatNodes(NodeSet nodes) => string.Join(", ", nodes.Select(Cluster.NameOf));
}
