using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Translates a node's status response (<see cref="StatusTold"/>) into a <see cref="NodeStatus"/>, the frozen form that
/// the command line of earlier releases reads.
/// </summary>
internal static class LegacyStatusTranslator
{
    public static NodeStatus Translate(StatusTold status, RealNode node)
    {
        var details = status.Details ?? StatusDetails.Empty;
        // The legacy form lists either the resources of all members, or only those of this node. It lists all if this
        // node has a view, every member has reported its resources, and no node outside the view has.
        var hasView = details.View is not null;
        var knowsAll = hasView && status.Nodes.All(summary => summary.HasReported == summary.IsMember);
        var otherMembers = NamesWhere(summary => knowsAll && summary.IsMember && summary.Name != details.Node);
        string[] listedNodes = [details.Node, .. otherMembers];
        var knownOff = NamesWhere(summary => hasView && summary.Condition == NodeCondition.Offline);
        return new NodeStatus(
            Format: NodeStatus.CurrentFormat,
            Cluster: details.Cluster,
            Node: details.Node,
            Nodes: [.. status.Nodes
                .Select(summary => new ConfiguredNode(summary.Name, summary.Number, summary.IsRemote))],
            Incarnation: details.View?.WithRemotes().IncarnationOf(node.Self) ?? 0,
            UptimeMilliseconds: node.Clock.Now.Ticks / TimeSpan.TicksPerMillisecond,
            View: details.View is { } view ? Translate(view, NameOfNode) : null,
            Quorate: details.IsQuorate,
            Coordinator: details.IsCoordinator,
            Stable: details.IsStable,
            KnowsAll: knowsAll,
            Standby: NamesWhere(summary => summary.IsStandby),
            Fencing: TranslateFencing(details, knownOff),
            Resources: [.. from resource in status.Resources from name in listedNodes select Translate(resource, name)],
            Groups: [.. status.Resources.DistinctBy(resource => resource.Group).Select(TranslateGroup)],
            Missing: details.Missing,
            Counters: ReadCounters(node))
        {
            Strangers = details.Mismatches,
            Maintenance = NamesWhere(summary => summary.IsInMaintenance),
            Bans = [.. details.Bans.Select(Translate)],
            Moves = [.. details.Moves.Select(Translate)],
            Sections = details.Components,
            Places = [.. details.Places.Select(place => new PlaceStatus(place.Node, place.Text, place.Score))],
        };

        string[] NamesWhere(Func<NodeSummary, bool> predicate) =>
            [.. status.Nodes.Where(predicate).Select(summary => summary.Name)];

        string NameOfNode(NodeId id) => NamesWhere(summary => summary.Number == id.Index).FirstOrDefault("");
    }

    private static ViewStatus Translate(View view, Func<NodeId, string> nameOf) => new(
        view.Id.Epoch, nameOf(view.Id.Founder),
        [.. view.Members.Select(member => new MemberStatus(nameOf(member.Node), member.Incarnation, member.Born))],
        view.LastSeen, view.Level)
    {
        Remotes = view.Remotes.Select(nameOf),
    };

    private static LocalResourceStatus Translate(ResourceSummary resource, string node)
    {
        // A resource without an instance on the node is reported as stopped there.
        var instance = resource.Instances.FirstOrDefault(
            each => each.Node == node, new(node, ResourceState.Stopped, FailCount: 0, Reason: ""));
        // The legacy form has an empty group for a resource that stands alone, which is a group of its own name.
        return new LocalResourceStatus(
            resource.Id, resource.Group == resource.Id ? "" : resource.Group, resource.Agent, node,
            instance.State.ToString().ToLowerInvariant(), instance.FailCount, instance.Reason)
        {
            MigrationThreshold = resource.MigrationThreshold, Degraded = instance.IsDegraded, Failed = instance.Failed,
        };
    }

    /// <summary>Builds a group's status from its first resource, which carries the values of the group.</summary>
    private static GroupStatus TranslateGroup(ResourceSummary first) =>
        new(first.Group, first.IsDisabled, first.Obstacle)
        {
            Unmanaged = !first.IsManaged,
            InClone = first.InClone is { } clone ? new(clone.Id, clone.IsUnique, clone.IsPromotable) : null,
        };

    private static LocationStatus Translate(LocationSummary location) =>
        new(location.Id, location.Resource, location.Node, location.Score)
        {
            Until = location.Until == 0 ? null : DateTimeOffset.FromUnixTimeSeconds(location.Until),
            PromotedOnly = location.IsPromotedOnly,
        };

    private static FencingStatus TranslateFencing(StatusDetails details, string[] knownOff)
    {
        // The details list the pending operations first. The legacy history has the others in reverse order.
        var pending = details.Fencing.TakeWhile(each => each.Outcome == FenceLine.Pending).ToList();
        var history = details.Fencing.Skip(pending.Count).Reverse().Select(each => new FencingEntryStatus(
            each.Target, each.Coordinator, each.Executor, each.Device, each.Attempt, each.Outcome, each.Text));
        var devices = details.Devices.Select(device =>
            new FenceDeviceStatus(
                device.Id, device.Agent, device.AnsweredSecondsAgo, device.Problem) { Targets = device.Targets });
        var reason = pending.FirstOrDefault()?.Text ?? "";
        return new FencingStatus(knownOff, pending.ConvertAll(each => each.Target), reason, [.. history])
        {
            Devices = [.. devices],
        };
    }

    private static NodeCounters ReadCounters(RealNode node)
    {
        var network = node.Network.Counters;
        var faults = Enum.GetValues<FrameFault>().Where(fault => network[fault] > 0)
            .ToDictionary(fault => fault.ToString().ToLowerInvariant(), fault => network[fault]);
        return new NodeCounters(
            node.Steps, network.Sent, network.Received, network.Unsent, network.Sessions, node.Pump.DroppedMessages,
            node.Clock.WorstLateness.TotalMilliseconds, node.Pump.IsRealtime, faults);
    }
}
