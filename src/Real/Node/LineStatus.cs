using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>Translates the status into the frozen form that the released command line reads.</summary>
internal static class LineStatus
{
    public static NodeStatus Of(StatusTold status, RealNode node)
    {
        var details = status.Details ?? StatusDetails.Empty;
        // Other members' resources are listed only if exactly the members have reported theirs.
        var knowsAll = details.View is not null && status.Nodes.All(each => each.HasReported == each.IsMember);
        var otherMembers = Names(each => knowsAll && each.IsMember && each.Name != details.Node);
        string[] shown = [details.Node, .. otherMembers];
        var off = Names(each => details.View is not null && each.Condition == NodeCondition.Offline);
        return new NodeStatus(
            Format: NodeStatus.CurrentFormat,
            Cluster: details.Cluster,
            Node: details.Node,
            Nodes: [.. status.Nodes.Select(each => new ConfiguredNode(each.Name, each.Number, each.IsRemote))],
            Incarnation: details.View?.WithRemotes().IncarnationOf(node.Self) ?? 0,
            UptimeMilliseconds: node.Clock.Now.Ticks / TimeSpan.TicksPerMillisecond,
            View: details.View is { } view ? Of(view, NameOfNode) : null,
            Quorate: details.IsQuorate,
            Coordinator: details.IsCoordinator,
            Stable: details.IsStable,
            KnowsAll: knowsAll,
            Standby: Names(each => each.IsStandby),
            Fencing: FencingOf(details, off),
            Resources: [.. from resource in status.Resources from name in shown select Of(resource, name)],
            Groups: [.. status.Resources.DistinctBy(each => each.Group).Select(GroupOf)],
            Missing: details.Missing,
            Counters: CountersOf(node))
        {
            Strangers = details.Mismatches,
            Maintenance = Names(each => each.IsInMaintenance),
            Bans = [.. details.Bans.Select(Of)],
            Moves = [.. details.Moves.Select(Of)],
            Sections = details.Components,
            Places = [.. details.Places.Select(each => new PlaceStatus(each.Node, each.Text, each.Score))],
        };

        string[] Names(Func<NodeSummary, bool> isMeant) => [.. status.Nodes.Where(isMeant).Select(each => each.Name)];

        string NameOfNode(NodeId id) => Names(each => each.Number == id.Index).FirstOrDefault("");
    }

    private static ViewStatus Of(View view, Func<NodeId, string> nameOf) => new(
        view.Id.Epoch, nameOf(view.Id.Founder),
        [.. view.Members.Select(each => new MemberStatus(nameOf(each.Node), each.Incarnation, each.Born))],
        view.LastSeen, view.Level)
    {
        Remotes = view.Remotes.Select(nameOf),
    };

    private static LocalResourceStatus Of(ResourceSummary resource, string node)
    {
        // A resource without an instance on the node is reported as stopped there.
        var one = resource.Instances.FirstOrDefault(
            each => each.Node == node, new(node, ResourceState.Stopped, FailCount: 0, Reason: ""));
        return new LocalResourceStatus(
            resource.Id, resource.Group == resource.Id ? "" : resource.Group, resource.Agent, node,
            one.State.ToString().ToLowerInvariant(), one.FailCount, one.Reason)
        {
            MigrationThreshold = resource.MigrationThreshold, Degraded = one.IsDegraded, Failed = one.Failed,
        };
    }

    private static GroupStatus GroupOf(ResourceSummary first) => new(first.Group, first.IsDisabled, first.Obstacle)
    {
        Unmanaged = !first.IsManaged,
        InClone = first.InClone is { } clone ? new(clone.Id, clone.IsUnique, clone.IsPromotable) : null,
    };

    private static LocationStatus Of(LocationSummary each) => new(each.Id, each.Resource, each.Node, each.Score)
    {
        Until = each.Until == 0 ? null : DateTimeOffset.FromUnixTimeSeconds(each.Until),
        PromotedOnly = each.IsPromotedOnly,
    };

    private static FencingStatus FencingOf(StatusDetails details, string[] knownOff)
    {
        // The details list the pending operations first. The legacy history has the others in reverse order.
        var pending = details.Fencing.TakeWhile(each => each.Outcome == FenceLine.Pending).ToList();
        var history = details.Fencing.Skip(pending.Count).Reverse().Select(each => new FencingEntryStatus(
            each.Target, each.Coordinator, each.Executor, each.Device, each.Attempt, each.Outcome, each.Text));
        var devices = details.Devices.Select(one =>
            new FenceDeviceStatus(one.Id, one.Agent, one.AnsweredSecondsAgo, one.Problem) { Targets = one.Targets });
        var reason = pending.FirstOrDefault()?.Text ?? "";
        return new FencingStatus(knownOff, pending.ConvertAll(each => each.Target), reason, [.. history])
        {
            Devices = [.. devices],
        };
    }

    private static NodeCounters CountersOf(RealNode node)
    {
        var network = node.Network.Counters;
        var faults = Enum.GetValues<FrameFault>().Where(fault => network[fault] > 0)
            .ToDictionary(fault => fault.ToString().ToLowerInvariant(), fault => network[fault]);
        return new NodeCounters(
            node.Steps, network.Sent, network.Received, network.Unsent, network.Sessions, node.Pump.Refused,
            node.Clock.WorstLateness.TotalMilliseconds, node.Pump.IsRealtime, faults);
    }
}
