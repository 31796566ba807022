using Ocf.Monitor;
using Ocf.Monitoring;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>Variations of a sample.</summary>
internal static class SampleFaults
{
    public static ResourceSummary Database(ResourceState first) => new(
        "db", "db", false, true, "", [new("node1", first, 0, ""), new("node2", ResourceState.Started, 0, "")],
        "ocf:pacemaker:Stateful", 0, new CloneSummary("db-clone", false, true));

    public static Snapshot Having(this Snapshot s, params ResourceSummary[] resources) =>
        s.EditInventory(each => each with { Clones = [new("db", 3, 1)] }) with
        {
            Status = s.Status with { Resources = resources },
        };

    public static Snapshot HavingCopies(this Snapshot s, params CopySummary[] copies) =>
        s with { Status = s.Status with { Facts = s.Status.Facts with { Databases = [new("db", "sync", copies)] } } };

    public static Snapshot HavingInstance(this Snapshot s, InstanceSummary instance) =>
        s.Having(s.Status.Resources[0] with { Instances = [instance] });

    public static Snapshot HavingNetworkDown(this Snapshot s) => s with
    {
        Peers =
        [
            s.Peers[0] with
            {
                Networks =
                [
                    new("front", NetworkCondition.Up, TimeSpan.Zero, 0, TimeSpan.Zero, false),
                    new("back", NetworkCondition.Down, null, 20, TimeSpan.Zero, false),
                ],
            },
            s.Peers[1] with { Condition = PeerCondition.Dead, RoundTrip = null },
        ],
    };

    public static Snapshot HavingRisk(this Snapshot s) => s with
    {
        Survival =
        [
            new("node1", SurvivalVerdict.Outage, "",
                [new(OutageCause.Ban, "", "", 1, ["res1"], []), new(OutageCause.Ban, "", "", 1, [], ["db"])]),
            .. s.Survival.Skip(1),
        ],
    };

    public static Snapshot LosingLastNode(this Snapshot s, bool isUnclean = false) =>
        s.EditLastNode(node => node with { IsMember = false, HasReported = false, IsUnclean = isUnclean })
            .EditQuorum(q => q with { Nodes = [.. q.Nodes.SkipLast(1), q.Nodes[^1] with { IsMember = false }] });

    public static Snapshot EditLastNode(this Snapshot s, Func<NodeSummary, NodeSummary> edit) =>
        s with { Status = s.Status with { Nodes = [.. s.Status.Nodes.SkipLast(1), edit(s.Status.Nodes[^1])] } };

    public static Snapshot EditDevice(this Snapshot s, Func<DeviceSummary, DeviceSummary> edit) =>
        s.WithDetails(details => details with { Devices = [edit(details.Devices[0])] });

    public static Snapshot EditInventory(this Snapshot s, Func<Inventory, Inventory> edit) =>
        s with { Inventory = edit(Assert.IsType<Inventory>(s.Inventory)) };

    public static Snapshot EditQuorum(this Snapshot s, Func<QuorumReport, QuorumReport> edit) =>
        s with { Quorum = edit(Assert.IsType<QuorumReport>(s.Quorum)) };

    public static Snapshot EditCounters(this Snapshot s, Func<NodeCounters, NodeCounters> edit) =>
        s with { Counters = edit(Assert.IsType<NodeCounters>(s.Counters)) };
}
