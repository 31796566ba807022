using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>Why a service would be lost. It omits the service's id, so that equal diagnoses can be merged.</summary>
internal sealed record Diagnosis(OutageCause Cause, string Reason, string Remedy)
{
    /// <summary>The placeholder for the service's id in a remedy.</summary>
    public const string Service = "RESOURCE";
}

/// <summary>
/// Explains the losses that a forecast has found; it does not decide what is lost. Among several causes it names the
/// first that a recovery would run into. Among several nodes it names one that a command would make available.
/// </summary>
/// <param name="after">The stable situation after the failure.</param>
/// <param name="isLost">By group: whether it is lost.</param>
internal sealed class OutageCauses(Situation after, NodeId failed, bool[] isLost, Readiness readiness)
{
    private const string Service = Diagnosis.Service;
    private const int MaxBansListed = 3;

    private Explanations Why => field ??= Explanations.Of(after);

    private ClusterConfiguration Cluster => after.Configuration;

    private NodeSet Absent => Cluster.AllNodes - after.Members - failed;

    /// <summary>Returns the cause that prevents every recovery; null if there is none.</summary>
    public Diagnosis? OfAll(NodeSet survivors)
    {
        var properties = Cluster.Properties;
        var hasQuorum = after.Quorum.WouldWin(Cluster, survivors);
        var actsAnyway = properties is { NoQuorumPolicy: NoQuorumPolicy.Ignore, FencingEnabled: false }
            && survivors.Overlaps(Cluster.MemberNodes);
        if (!hasQuorum && !actsAnyway) return OfQuorum(survivors);
        if (properties.MaintenanceMode)
            return new(
                OutageCause.Maintenance, "the cluster is in maintenance mode",
                $"run '{properties.EndOfMaintenance}'");
        return properties.FencingEnabled && !after.KnownOff.Contains(failed) ? OfFencing(survivors) : null;
    }

    /// <summary>Returns why the group is lost.</summary>
    /// <param name="isDown">False if the group runs, and only lacks a primary.</param>
    public Diagnosis Of(ResourceGroup group, bool isDown)
    {
        if (!after.IsManaged[group.Index])
            return new(OutageCause.Maintenance, "it is unmanaged", group.IsUnderMaintenance
                ? $"run 'ocf resource update {Service} meta maintenance=false'"
                : $"run 'ocf resource manage {Service}'");
        if (ScopeRules.IsLost(group, after))
            return new(
                OutageCause.ZoneQuorum, $"the zone {group.QuorumScope} would lose its quorum",
                "start the absent nodes of that zone, or add one");
        if (after.MissingTicket(group, forPromotion: !isDown) is { } ticket)
            return new(
                OutageCause.Ticket, $"this cluster does not hold the ticket {ticket}",
                $"if no other site holds it, run 'ocf ticket grant {ticket}'");
        if (NeededBy(group, Cluster).FirstOrDefault(each => IsCauseFor(each, group)) is { } needed)
            return new(OutageCause.Dependency, $"it depends on {needed.Id}", $"keep {needed.Id} available");
        return (isDown ? null : OfReplicas(group)) ?? OfPlacement(group);
    }

    /// <summary>Returns the groups that the group depends on through a mandatory colocation or order.</summary>
    public static IEnumerable<ResourceGroup> NeededBy(ResourceGroup group, ClusterConfiguration cluster)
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

    private Diagnosis OfQuorum(NodeSet survivors)
    {
        var absent = Cluster.MemberNodes - survivors - failed;
        var remedy = absent.IsEmpty ? "add a node or an arbiter" : BringBack(absent);
        if (!survivors.Overlaps(Cluster.MemberNodes))
            return new(OutageCause.Quorum, "no member would be left", absent.IsEmpty ? "add a node" : remedy);
        // The default forecast knows of no failure of the witness. If it wins, only the witness's vote is missing.
        var lacksOnlyWitness =
            Cluster.Quorum.Witness is not null && default(Nodes.QuorumForecast).WouldWin(Cluster, survivors);
        return lacksOnlyWitness
            ? new(
                OutageCause.Quorum, "the others would need the arbiter or quorum disk, and cannot get its vote",
                "repair it; 'ocf quorum' shows its state")
            : new(OutageCause.Quorum, "the others would have no quorum", remedy);
    }

    private Diagnosis OfFencing(NodeSet survivors)
    {
        var name = Cluster.NameOf(failed);
        var executors = survivors & Cluster.MemberNodes;
        var broken = Cluster.LevelsOf(failed).SelectMany(level => level.Devices)
            .Where(each => readiness.UsersOf(each, executors) != executors).Select(each => each.Id).Distinct().ToList();
        return broken.Count == 0
            ? new(OutageCause.Fencing, $"no fence device can confirm that {name} is off", $"add one for {name}")
            : new(
                OutageCause.Fencing,
                $"{name} could not be fenced, because the other members cannot rely on {string.Join(", ", broken)}",
                "repair the device, then run 'ocf fence device test' on each member");
    }

    /// <summary>
    /// Whether the loss of a needed group explains this group's loss. It does not if the two need each other.
    /// </summary>
    private bool IsCauseFor(ResourceGroup needed, ResourceGroup group) =>
        (isLost[needed.Index] || after.Table.RunningOn(needed.Members[0].Index).IsEmpty)
        && !NeededBy(needed, Cluster).Any(each => each.Index == group.Index);

    /// <summary>Returns a diagnosis if no running instance of the group could be promoted; otherwise null.</summary>
    private Diagnosis? OfReplicas(ResourceGroup group)
    {
        foreach (var resource in group.SiblingsIn(Cluster.Groups).Append(group).Select(each => each.Members[0].Index))
        foreach (var node in after.Table.RunningOn(resource))
            if (after.PromotionScoreOf(resource, node) >= 0)
                return null;
        return new(
            OutageCause.NoReplica, "no other instance has a promotion score that lets it take over",
            "bring a replica up to date, or lift its promotion ban");
    }

    /// <summary>
    /// Explains why no node takes the group. It looks first for a command or a fault on a member that the
    /// configuration allows, and then at the scheduler's own reasons.
    /// </summary>
    private Diagnosis OfPlacement(ResourceGroup group)
    {
        var allowed = NodeSet.Empty;
        foreach (var node in Cluster.AllNodes - failed)
            if (!Why.Schedule.OwnBanOn(group, node).IsConfigured)
                allowed += node;
        foreach (var node in allowed & after.Members)
            if ((OfCommands(group, node) ?? OfFaults(group, node)) is { } found)
                return found;
        var orStart = allowed.Overlaps(Absent) ? $"{BringBack(allowed & Absent)}, or " : "";
        var bans = after.Members.Select(node => Why.Schedule.BanOn(group, node).Kind);
        if (bans.Contains(ReasonKind.InstanceLimit))
            return new(
                OutageCause.Capacity, "the other nodes have as many instances as one node may",
                $"{orStart}raise clone-node-max or replicas-per-host");
        if (bans.Contains(ReasonKind.Capacity))
            return new(OutageCause.Capacity, "no other node has room for it", $"{orStart}add capacity");
        if (bans.Contains(ReasonKind.None))
            return new(
                OutageCause.Constraint, "its constraints cannot be met on the other nodes",
                $"{orStart}relax them; see 'ocf why {Service}'");
        var reasons = Why.BansOn(group, after.Members).Take(MaxBansListed).Prepend("no other member may run it");
        return new(OutageCause.Constraint, string.Join("; ", reasons), $"{orStart}allow it on another node");
    }

    private Diagnosis? OfCommands(ResourceGroup group, NodeId node)
    {
        var name = Cluster.NameOf(node);
        if (Why.Schedule.OwnBanOn(group, node).Kind == ReasonKind.OperatorBan)
            return new(
                OutageCause.Ban, $"it is banned from {Names(after.Banned[group.Index] & after.Members)}",
                $"run 'ocf resource unmove {Service}'");
        return Why.Schedule.Input.Nodes[node.Index].Ban switch
        {
            ReasonKind.Locked => new(OutageCause.Standby, $"{name} is locked", $"run 'ocf node unlock {name}'"),
            ReasonKind.Standby => new(OutageCause.Standby, $"{name} is in standby", $"run 'ocf node unstandby {name}'"),
            ReasonKind.Maintenance =>
                new(OutageCause.Maintenance, $"{name} is in maintenance", $"run 'ocf node unmaintenance {name}'"),
            _ => null,
        };
    }

    private Diagnosis? OfFaults(ResourceGroup group, NodeId node)
    {
        var name = Cluster.NameOf(node);
        foreach (var (index, id) in group.Members.Select(each => (each.Index, each.Id)))
        {
            var status = after.Table[node, index];
            if (status is { Ban: not ResourceBan.None, Failed.ExitCode: AgentVerdict.NotInstalled })
                return new(
                    OutageCause.MissingAgent, $"the agent of {id}, or a program that it needs, is missing on {name}",
                    $"install it, then run 'ocf resource refresh {id}'");
            if (readiness.Refuses(new PlannedAction(index, node, AgentAction.Start)))
                return new(
                    OutageCause.Fencing,
                    $"{name} {(readiness.WithoutLease.Contains(node) ? "cannot use its watchdog" : "is not unfenced")}",
                    $"see the warnings of 'ocf status' on {name}");
            if (Why.Schedule.OwnBanOn(group, node) == new Reason(ReasonKind.Failures, id)
                || status.Demands is OnFail.Stop or OnFail.Block || status.State == ResourceState.StopFailed)
                return Failure(id, $"{id} has failed on {name}");
        }

        if (Why.Schedule.BanOn(group, node).Kind != ReasonKind.StandbyByFailure) return null;
        var culprit = Cluster.Resources.First(each => after.Table[node, each.Index].Demands == OnFail.Standby).Id;
        return Failure(culprit, $"{name} is in standby after a failure of {culprit}");

        static Diagnosis Failure(string id, string reason) =>
            new(OutageCause.Failures, reason, $"fix the cause, then run 'ocf resource cleanup {id}'");
    }

    private string BringBack(NodeSet nodes) => readiness.GivenUp.Contains(nodes)
        ? $"replace {Names(nodes)}, with no data directory from before the recovery"
        : $"start {Names(nodes - readiness.GivenUp)}";

    private string Names(NodeSet nodes) => string.Join(", ", nodes.Select(Cluster.NameOf));
}
