using Ocf.Cli;
using Ocf.Client;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>Parts of a status as alice, the coordinator, reports it.</summary>
internal static class StatusSamples
{
    public static readonly DateTimeOffset Now = new(2026, 11, 23, 8, 0, 0, TimeSpan.Zero);

    public static readonly StatusDetails Details = StatusDetails.Empty with
    {
        Cluster = "demo", Node = "alice", Version = "0.2.0", IsQuorate = true, IsCoordinator = true,
        View = new View(new ViewId(7, default), [new(new NodeId(0), 3, 1), new(new NodeId(1), 1, 7)], [7, 7], 2),
    };

    public static NodeSummary Online(string name, int number) =>
        new(name, true, true, false, false) { Number = number };

    public static NodeSummary Offline(string name, int number) =>
        Online(name, number) with { IsMember = false, HasReported = false };

    public static ResourceSummary Primitive(string id, string agent, params InstanceSummary[] instances) =>
        new(id, id, false, true, "", instances) { Agent = $"ocf:heartbeat:{agent}" };

    public static InstanceSummary On(string node, ResourceState state = ResourceState.Started) =>
        new(node, state, 0, "");

    public static FenceLine Fencing(string target, string device, string outcome, string text) =>
        new(target, "alice", "", device, 1, outcome, text);

    /// <summary>As bob answers while no other member has reported.</summary>
    public static ClusterStatus OfBobAlone(ClusterStatus status) => status with
    {
        Nodes = [.. status.Nodes.Select(node => node with { HasReported = node.Name == "bob" })],
        Details = status.Details with { Node = "bob", IsCoordinator = false },
    };

    public static string Text(ClusterStatus status)
    {
        var text = new StringWriter();
        new StatusText(text).Write(status, Now);
        return text.ToString();
    }
}
