using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Builds the status section of an exported CIB, for <see cref="ClusterDescription"/>. A CIB records operations and not
/// states, so each resource's state is written as the shortest history of operations that leads to it. Only tools read
/// the result; a running cluster does not plan from it.
/// </summary>
internal static class StatusExporter
{
    // OCF exit codes.
    private const int Success = 0;
    private const int GenericError = 1;
    private const int NotRunning = 7;
    private const int RunningPromoted = 8;

    // The call numbers only put the operations of a history in order.
    private static readonly OperationRecord StartOperation = CreateFinishedOperation("start", call: 2);
    private static readonly OperationRecord PromoteOperation = CreateFinishedOperation("promote", call: 3);
    private static readonly OperationRecord FailedMonitor =
        CreateFinishedOperation("monitor", call: 4, GenericError) with { IntervalMs = 10_000 };

    /// <summary>Builds one node's status record. A lost node stays a member, so that it appears as unclean.</summary>
    public static NodeRecord BuildNodeRecord(PlanningInput input, ResourceTable table, NodeId node, bool isLost)
    {
        var cluster = input.Model.Cluster;
        var nodeState = input.Nodes[node.Index];
        var name = cluster.NameOf(node);
        var joinState = nodeState.IsPresent || isLost ? "member" : "down";
        var attributes = new List<(string, string)>();
        var records = new List<ResourceRecord>();
        if (nodeState.MustBeEvacuated) attributes.Add(("standby", "on"));
        foreach (var resource in nodeState.IsPresent ? cluster.Resources : [])
        {
            var history = BuildHistory(input, resource.Index, node);
            if (history.Length == 0) continue;
            var status = table[node, resource.Index];
            var agent = SchedulerModel.SplitAgentName(resource.Agent);
            if (status.FailCount > 0)
                attributes.Add(($"fail-count-{resource.Id}", SchedulerModel.FormatNumber(status.FailCount)));
            // A resource without a recurring monitor has the interval zero.
            if (resource.Monitor > TimeSpan.Zero) history = ApplyRecurringMonitor(history, resource, status.State);
            records.Add(
                new ResourceRecord(resource.Id, agent.Class, agent.Provider, agent.Type, Container: null, history));
        }

        return new NodeRecord(
            Id: name,
            Name: name,
            InCluster: nodeState.IsPresent,
            ProcessOnline: nodeState.IsPresent,
            Join: joinState,
            Expected: joinState,
            IsRemote: false,
            Fenced: false,
            nodeState.IsUnderMaintenance,
            [SchedulerModel.CreateAttributeBlock(attributes), input.GetAttributes(node, withScores: true)], records);
    }

    /// <summary>Returns the shortest history of operations that leads to the resource's state on the node.</summary>
    private static OperationRecord[] BuildHistory(PlanningInput input, int resource, NodeId node)
    {
        var cluster = input.Model.Cluster;
        var copy = input[resource, node];
        return copy.State switch
        {
            CopyState.Unknown => [],
            CopyState.Stopped =>
                [CreateFinishedOperation("monitor", call: 1, NotRunning) with { Expected = NotRunning }],
            CopyState.Started => [StartOperation, .. ListIncomingMigrations()],
            CopyState.Promoted => [StartOperation, .. ListIncomingMigrations(), PromoteOperation],
            CopyState.Broken => [StartOperation, FailedMonitor],
            CopyState.BrokenPrimary => [StartOperation, PromoteOperation, FailedMonitor],
            CopyState.BrokenRole => [StartOperation, PromoteOperation, FailedMonitor with { OnFail = "demote" }],
            CopyState.Blocked => [StartOperation, FailedMonitor with { OnFail = "block" }],
            CopyState.StopFailed => [StartOperation, CreateFinishedOperation("stop", call: 3, GenericError)],
            // Leftover or Departed: the resource has migrated from this node to copy.Peer, or is doing so.
            _ => [StartOperation,
                CreateFinishedOperation("migrate_to", call: 3) with { MigrateTarget = cluster.NameOf(copy.Peer) }],
        };

        // After a migration, the source node has a "leftover" that still needs a stop. A CIB expresses a leftover by
        // recording the finished migration on the target. So list a migration for each leftover whose target is this
        // node.
        IEnumerable<OperationRecord> ListIncomingMigrations() =>
            from other in cluster.AllNodes.Select(each => each)
            where input[resource, other] is { State: CopyState.Leftover } leftover && leftover.Peer == node
            select CreateFinishedOperation("migrate_from", call: 3) with { MigrateSource = cluster.NameOf(other) };
    }

    /// <summary>
    /// Gives a final failed monitor the configured interval, or appends a successful monitor to the history of a
    /// running resource.
    /// </summary>
    private static OperationRecord[] ApplyRecurringMonitor(
        OperationRecord[] history, Resource resource, ResourceState state)
    {
        var last = history[^1];
        var isPromoted = state == ResourceState.Promoted;
        var interval = ClusterDescription.GetMonitorIntervalMs(resource, isPromoted);
        var code = isPromoted ? RunningPromoted : Success;
        var monitor = last with { Task = "monitor", IntervalMs = interval };
        // The only recurring operation that BuildHistory produces is FailedMonitor.
        var endsWithFailedMonitor = last.IntervalMs > 0;
        if (endsWithFailedMonitor) return [.. history[..^1], monitor];
        if (!state.IsRunning()) return history;
        return [.. history, monitor with { ExitCode = code, Expected = code, Call = last.Call + 1 }];
    }

    private static OperationRecord CreateFinishedOperation(string task, int call, int code = 0) =>
        new(
            task,
            task,
            IntervalMs: 0,
            code,
            Expected: 0,
            OperationStatus.Done,
            call,
            ChangedAt: 0,
            Digest: null,
            RestartDigest: null,
            RestartParameters: null,
            MigrateSource: null,
            MigrateTarget: null);
}
