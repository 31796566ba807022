using Ocf.Client;
using Ocf.Monitoring;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>Builds the OCF-MIB tables of resources, fencing and forecast outages from a snapshot.</summary>
internal static class ResourceTables
{
    /// <summary>The values of <c>ocfResourceState</c>. Their order determines their numbers in the MIB.</summary>
    private enum OverallState
    {
        Unknown,
        Stopped,
        Started,
        Promoted,
        Changing,
        Degraded,
        Failed,
    }

    private enum DeviceState
    {
        Unknown,
        Ok,
        Failed,
    }

    public static MibTable[] Build(Snapshot snapshot) =>
    [
        BuildResourceTable(snapshot.Status, ResourceHealthEvaluator.AreReportsComplete(snapshot.Status.Nodes)),
        BuildInstanceTable(snapshot.Status),
        BuildGroupTable(snapshot.Status), BuildDeviceTable(snapshot), BuildFenceTable(snapshot.Status),
        BuildOutageTable(snapshot),
    ];

    private static MibTable BuildResourceTable(ClusterStatus status, bool haveAllNodesReported) => MibTable
        .CreateBuilder(
            number: 8, "Resource", status.Resources, "The resources, as far as they run in the partition of this node.")
        .Key("Name", row => row.Id, "The id of the resource.")
        .Choice<OverallState>("State", row => Summarize(row, haveAllNodesReported),
            "The first that holds for any instance: failed, degraded, promoted, started, changing, unknown, stopped.")
        .Text("Nodes", row => string.Join(' ', row.RunsOn), "The nodes that report it running, separated by spaces.")
        .Text("Parent", row => row.Group == row.Id ? "" : row.Group, "Its resource group; empty without one.")
        .Text("Agent", row => row.Agent, "Its agent, such as ocf:heartbeat:IPaddr2.")
        .Truth("Enabled", row => !row.IsDisabled, "Whether it should run.")
        .Truth("Managed", row => row.IsManaged, "Whether the cluster starts and stops it.")
        .Number("MigrationThreshold", row => row.MigrationThreshold,
            "The fail count at which it leaves a node; zero for never.")
        .Text("Obstacle", row => row.Obstacle, "What keeps it from its target state; empty if nothing does.")
        .Build();

    private static OverallState Summarize(ResourceSummary resource, bool haveAllNodesReported)
    {
        bool AnyInstance(Func<ResourceState, bool> predicate) => resource.Instances.Any(each => predicate(each.State));
        if (AnyInstance(state => state is ResourceState.Failed or ResourceState.StopFailed)) return OverallState.Failed;
        if (resource.Instances.Any(each => each.IsDegraded)) return OverallState.Degraded;
        if (AnyInstance(state => state == ResourceState.Promoted)) return OverallState.Promoted;
        if (resource.RunsOn.Any()) return OverallState.Started;
        if (AnyInstance(state => state is not (ResourceState.Stopped or ResourceState.Unknown)))
            return OverallState.Changing;
        return !haveAllNodesReported || AnyInstance(state => state == ResourceState.Unknown)
            ? OverallState.Unknown
            : OverallState.Stopped;
    }

    private static MibTable BuildInstanceTable(ClusterStatus status) => MibTable
        .CreateBuilder(
            number: 9,
            "Instance",
            from each in status.Resources from instance in each.Instances select (each.Id, instance),
            "Each resource on each member, unless it is stopped there and has not failed.")
        .Key("Resource", row => row.Id, "The id of the resource.")
        .Key("Node", row => row.instance.Node, "The name of the node.")
        .Choice<ResourceState>("State", row => row.instance.State,
            "Its state there. Expected, departing and departed are the steps of a live migration.")
        .Number("FailCount", row => row.instance.FailCount, "Its fail count there.")
        .Truth("Degraded", row => row.instance.IsDegraded, "Whether it runs, but not as it should.")
        .Text("Reason", row => row.instance.Reason, "Why it is degraded, or why it last failed.")
        .Build();

    private static MibTable BuildGroupTable(ClusterStatus status) => MibTable
        .CreateBuilder(
            number: 10,
            "ResourceGroup",
            // A resource outside any group has its own id as its group.
            status.Resources.Where(each => each.Group != each.Id).GroupBy(each => each.Group),
            "The resource groups.")
        .Key("Name", row => row.Key, "The id of the group.")
        .Number("Size", row => row.Count(), "The number of its resources.")
        .Text("Nodes", row =>
            string.Join(' ', row.First().RunsOn.Where(node => row.All(member => member.RunsOn.Contains(node)))),
            "The nodes that report all its resources running, separated by spaces.")
        .Build();

    private static MibTable BuildDeviceTable(Snapshot snapshot)
    {
        DeviceCheck? FindCheck(string id) => snapshot.Inventory?.DeviceChecks.FirstOrDefault(each => each.Device == id);
        static DeviceState GetState(DeviceSummary device) =>
            device.IsUsable switch { true => DeviceState.Ok, false => DeviceState.Failed, null => DeviceState.Unknown };

        return MibTable.CreateBuilder(number: 11, "Device", snapshot.Status.Details.Devices, "The fence devices.")
            .Key("Name", row => row.Id, "The id of the device.")
            .Choice<DeviceState>("State", row => GetState(row), "Failed if any member cannot rely on it.")
            .Text("Agent", row => row.Agent, "Its fence agent.")
            .Text("Targets", row => string.Join(' ', row.Targets), "The nodes that it can fence, separated by spaces.")
            .Gauge("CheckAgeSeconds", row => FindCheck(row.Id)?.AgeSeconds, "The time since any member checked it.")
            .Text("Problem", row => row.Problem, "Which members cannot rely on it, and why.")
            .Build();
    }

    private static MibTable BuildFenceTable(ClusterStatus status)
    {
        // A row is indexed by its time in whole seconds (At is in milliseconds) and its target. Several attempts may
        // share both, so Index() numbers them, and that ordinal is the third part of the index.
        var rows = status.Details.Fencing.Reverse().GroupBy(line => (line.At / 1000, line.Target))
            .SelectMany(attempts => attempts.Index());
        return MibTable.CreateBuilder(
            number: 12, "Fence", rows, "The last attempts at fencing, and those that this node has pending.")
            .Index("Second", row => row.Item.At / 1000, "ocfFenceTime in seconds since 1970; zero without one.")
            .Key("Target", row => row.Item.Target, "The node to be fenced.")
            .Index("Ordinal", row => row.Index + 1, "Distinguishes the attempts within one second.")
            .Text("Outcome", row => row.Item.Outcome, "One of pending, confirmed, failed and unknown.")
            .Time("Time", row => row.Item.At == 0 ? null : row.Item.At, "When the last device answered.")
            .Text("Device", row => row.Item.Device, "The devices that were used.")
            .Text("Executor", row => row.Item.Executor, "The node that ran the fence agent.")
            .Text("Reason", row => row.Item.Why, "Why the target was to be fenced.")
            .Text("Result", row => row.Item.Text, "The details of the outcome.")
            .Build();
    }

    private static MibTable BuildOutageTable(Snapshot snapshot)
    {
        var rows =
            from node in snapshot.Survival
            from outage in node.Outages
            from service in outage.Down.Concat(outage.WithoutPrimary)
            select (node.Node, service, outage);
        return MibTable.CreateBuilder(
            number: 13, "Outage", rows, "The services that would be lost if a node failed now; 200 per node.")
            .Key("Node", row => row.Node, "The node that would fail.")
            .Key("Service", row => row.service, "The resource, resource group or clone that would be lost.")
            .Truth("PrimaryOnly", row => row.outage.WithoutPrimary.Contains(row.service),
                "Whether it would still run, but without a promoted instance.")
            .Choice<OutageCause>("Cause", row => row.outage.Cause, "What would prevent its recovery.")
            .Text("Reason", row => row.outage.Reason, "The details of the cause.")
            .Text("Remedy", row => row.outage.Remedy, "How to prevent the outage.")
            .Build();
    }
}
