using Ocf.Client;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Monitor;
using Ocf.Monitoring;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>Snapshots and changes of the cluster "sample", as node1 sees it.</summary>
internal static class Samples
{
    private const string Reason = "no free node has a better score";

    public static readonly DateTimeOffset Now = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly long Earlier = Now.AddMinutes(-5).ToUnixTimeMilliseconds();
    private static readonly ViewId View = new(7, new NodeId(0));

    /// <summary>A healthy cluster with a row in every table. res1 runs on node1, res2 on node2, and so on.</summary>
    public static Snapshot Snapshot(int nodes = 3, int resources = 3)
    {
        string[] names = [.. Enumerable.Range(1, nodes).Select(number => $"node{number}")];
        var status = new ClusterStatus(
            View.Packed, true,
            [.. names.Select((name, i) => new NodeSummary(name, true, true, false, false) { Number = i })],
            [.. Enumerable.Range(0, resources).Select(i => Resource($"res{i + 1}", names[i % nodes]))]);
        return new Snapshot(status with { Details = Details(names) }, Now)
        {
            Peers = [.. names.Skip(1).Select(Peer)],
            Quorum = new QuorumReport(
                names[0], true, false, "majority",
                [.. names.Select(name => new VoterReport(name, 1, true, false, LossEffect.KeepsQuorum))], [], null, []),
            Inventory = Inventory(names),
            Actions =
            [
                .. status.Resources.Select(
                    each => new ActionSummary(Earlier + 2000, each.Id, "start", each.RunsOn.First(), Reason)),
            ],
            Survival = [.. names.Select(name => new NodeSurvival(name, SurvivalVerdict.Survives, "", []))],
            Counters = new NodeCounters(4096, 8 << 20, 12, 34, 1, 3, 56, 0, 2, 0, 78, 1, 5, 0),
        };
    }

    public static ResourceSummary Resource(string id, string node, ResourceState state = ResourceState.Started) =>
        new(id, id, false, true, "", [new InstanceSummary(node, state, 0, "")], "ocf:heartbeat:Dummy", 3, null);

    public static Change Change(ChangeKind kind, string node = "node2", string subject = "", string state = "") => new(
        kind, node, subject, state, $"{kind.Name()} {node} {subject} {state}".TrimEnd(), Now.ToUnixTimeMilliseconds(),
        Incarnation: 1, NodeSequence: 1, View.Packed, IsQuorate: kind != ChangeKind.QuorumLost, NodeNumber: 1,
        Operation: kind != ChangeKind.OperationEnded ? null : new OperationResult(
            AgentAction.Start, TimeSpan.Zero, AgentOutcome.Exited, 0, 0, TimeSpan.FromMilliseconds(25), ""),
        Fencing: kind switch
        {
            ChangeKind.FenceRequested => Fencing(node, FenceLine.Pending),
            ChangeKind.FenceConfirmed => Fencing(node, "confirmed"),
            ChangeKind.FenceFailed => Fencing(node, "failed"),
            _ => null,
        });

    private static FenceLine Fencing(string target, string outcome) =>
        new(target, "node1", "node1", "pdu", 1, outcome, "the device has answered", "it was lost", Earlier + 1000);

    private static PeerEvidence Peer(string name) => new(
        name, PeerCondition.Alive, TimeSpan.FromMilliseconds(40), 0, 0, false, false, false, false, false, false,
        TimeSpan.FromMicroseconds(250), false, []);

    private static StatusDetails Details(string[] names) => StatusDetails.Empty with
    {
        Cluster = "sample", Node = names[0], Version = "1.0.0", Revision = 1,
        View = new View(View, [.. names.Select((_, i) => new Ocf.Nodes.Member(new NodeId((byte)i), 1, 1))], []),
        IsQuorate = true, IsCoordinator = true, IsStable = true,
        Fencing = [Fencing(names[^1], "confirmed")],
        Devices = [new DeviceSummary("pdu", "fence_dummy", 30, "", names)],
    };

    private static Inventory Inventory(string[] names) => new(
        1, Earlier - 60_000,
        [
            new(5 << 8, Earlier - 59_000, true, names), new(6 << 8, Earlier, true, [.. names.SkipLast(1)]),
            new(View.Packed, Earlier + 60_000, true, names),
        ],
        [new("workers", names.Length, null, [.. names.Select(name => new GroupMemberSummary(name, 1, 4242))])],
        [new("files", 1, 1, 1)],
        [new("0.1.1", false, 5)],
        [new("quorum", "majority", false), new("view-count", "sample", true)],
        [new("pdu", 30, true)],
        [new(ChangeKind.ViewInstalled, 3), new(ChangeKind.FenceConfirmed, 1)],
        new LatencySummary(
            10, TimeSpan.FromMilliseconds(20), TimeSpan.FromMilliseconds(2),
            [new(TimeSpan.FromMilliseconds(1), 4), new(TimeSpan.FromMilliseconds(10), 10)]),
        IsFencingEnabled: true, IsInMaintenance: false, Clones: []);
}
