using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

/// <summary>
/// Between any two effects of a node its process dies, its power fails or its cable is pulled, while the
/// cluster comes up, loses a node and obeys an operator. Whatever the moment, nothing may ever be active on two nodes,
/// and afterwards everything must run again. Each build strikes after every write, agent call and message, but only
/// after a sample of the timers and heartbeats (<see cref="Sweep"/>).
/// </summary>
[Slow]
public sealed class CrashEverywhereTests
{
    /// <summary>A prime, so that the sample does not keep step with the heartbeats.</summary>
    private const int Stride = 23;

    public enum Blow
    {
        ProcessDies,
        PowerFails,
        CableIsPulled,
    }

    public static TheoryData<int, Blow> AllBlows => new(
        from victim in new[] { 0, 1 }
        from blow in Enum.GetValues<Blow>()
        select (victim, blow));

    [Theory]
    [MemberData(nameof(AllBlows))]
    public void Nothing_runs_twice_wherever_it_strikes_three_nodes(int victim, Blow blow) =>
        StrikeEverywhere(TestResources.Cluster(3, 2, 1), victim, blow);

    /// <summary>What moves alive may have come to its target before or after the blow.</summary>
    [Theory]
    [MemberData(nameof(AllBlows))]
    public void Nothing_runs_twice_wherever_it_strikes_a_live_migration(int victim, Blow blow)
    {
        var cluster = TestResources.Cluster(
            3, ClusterProperties.Default, resource => resource with { AllowsMigration = true }, group => group, 1, 1);
        StrikeEverywhere(cluster, victim, blow);
        StrikeEverywhere(cluster, victim, blow, movesLate: true);
    }

    [Fact]
    public void Nothing_runs_twice_wherever_the_coordinator_of_a_migrating_group_dies() => StrikeEverywhere(
        TestResources.Cluster(
            3, ClusterProperties.Default, each => each with { AllowsMigration = each.Index < 2 }, group => group, 3),
        victim: 0, Blow.ProcessDies);

    /// <summary>Two instances on three nodes, so that one has to move.</summary>
    [Theory]
    [InlineData(Blow.ProcessDies, 0, false)]
    [InlineData(Blow.ProcessDies, 1, false)]
    [InlineData(Blow.CableIsPulled, 1, false)]
    [InlineData(Blow.ProcessDies, 1, true)]
    [InlineData(Blow.PowerFails, 1, true)]
    public void No_clone_has_too_many_instances_or_primaries_wherever_the_coordinator_is_struck(
        Blow blow, int promoted, bool notifies)
    {
        var clone = new CloneOptions(2, promoted, false, false) { Notifies = notifies };
        var cluster = TestResources.Cluster(
            3, ClusterProperties.Default, each => each with { CloneOptions = clone },
            group => group with { Scores = [30, 20, 10] }, 1);
        // These agents set no promotion scores.
        LocationConstraint[] primaries =
        [
            .. cluster.Names.Where(_ => promoted > 0).Select((name, i) => new LocationConstraint(
                name, ["g0"], name, 300 - 100 * i, Role.Promoted, LocationConstraint.Always, [])),
        ];
        StrikeEverywhere(cluster with { Locations = primaries }, victim: 0, blow);
    }

    [Theory]
    [MemberData(nameof(AllBlows))]
    public void Nothing_runs_twice_wherever_it_strikes_two_nodes(int victim, Blow blow)
    {
        var plain = TestResources.Cluster(2, 2, 1);
        // Without a head start for one side both would shoot, and both would die.
        var device = plain.Fencing[0] with { Delays = [TimeSpan.Zero, TimeSpan.FromMilliseconds(500)] };
        var cluster = new ClusterConfiguration(
            plain.Name,
            plain.Nodes,
            new QuorumOptions(TwoNode: true),
            plain.Timing,
            plain.Properties,
            [device],
            plain.Groups);
        StrikeEverywhere(cluster, victim, blow);
    }

    /// <summary>Two instances of a group of two, which stands for a replica with its address as well.</summary>
    [Theory]
    [InlineData(Blow.ProcessDies)]
    [InlineData(Blow.CableIsPulled)]
    public void No_instance_of_a_unique_clone_runs_twice_wherever_the_coordinator_is_struck(Blow blow)
    {
        var owner = new UniqueClone(TestResources.Cluster(3, 2).Groups[0], 2, 1);
        var cluster = TestResources.Cluster(
            3, ClusterProperties.Default, each => each with { Instance = new CloneInstance(owner, each.Index / 2) },
            group => group with { Scores = [30, 20, 10] }, 2, 2);
        StrikeEverywhere(cluster, victim: 0, blow);
    }

    /// <summary>The victim is the coordinator, or the remote node. One group prefers each of them.</summary>
    [Theory]
    [InlineData(0, Blow.ProcessDies)]
    [InlineData(0, Blow.CableIsPulled)]
    [InlineData(2, Blow.ProcessDies)]
    [InlineData(2, Blow.CableIsPulled)]
    public void Nothing_runs_twice_wherever_it_strikes_a_cluster_with_a_remote_node(int victim, Blow blow)
    {
        var cluster = TestResources.Cluster(
            4, ClusterProperties.Default, each => each,
            group => group with { Scores = [20 * group.Index, 0, 10, 0] }, 1, 1);
        var nodes = cluster.Nodes.Select((node, i) => i == 2 ? node with { Votes = 0, IsRemote = true } : node);
        StrikeEverywhere(cluster with { Nodes = [.. nodes] }, victim, blow);
    }

    private static void StrikeEverywhere(
        ClusterConfiguration configuration, int victim, Blow blow, bool movesLate = false)
    {
        var (effects, deeds) = Story(configuration, victim, long.MaxValue, blow, movesLate);
        Assert.InRange(effects, 100, 10_000);
        for (var at = 1L; at < effects; at++)
            if (Sweep.IsWhole || at % Stride == 0 || deeds.Contains(at))
                Story(configuration, victim, at, blow, movesLate);
    }

    /// <returns>How many effects the victim has when nothing strikes it, and which of them are no routine.</returns>
    private static (long Effects, List<long> Deeds) Story(
        ClusterConfiguration configuration, int victim, long at, Blow blow, bool movesLate)
    {
        var cluster = new ResourceCluster(configuration);
        cluster.Agents.MovesLate = movesLate;
        var node = cluster[victim];
        var last = cluster.World.Nodes[^1];
        node.StrikeAfterEffect(at, () => Strike(cluster, node, blow));
        cluster.World.BootAll();
        cluster.Run(3);
        cluster.Command(1, OperatorAction.Standby, 0);
        cluster.World.Run(TimeSpan.FromMilliseconds(500));
        if (last.Id != node.Id) last.Crash();
        cluster.Run(3);
        var effects = node.Effects;
        cluster.Command(1, OperatorAction.Unstandby, 0);
        BootAll(cluster);
        cluster.Run(30);
        BootAll(cluster);
        cluster.Run(8).AssertAllRun();
        if (configuration.Groups[0].CloneOptions is { Notifies: true }) AssertToldBeforePromotions(cluster.Agents);
        return (effects, node.Deeds);
    }

    /// <summary>A database prepares for its promotion when it is told, whichever coordinator goes on with it.</summary>
    private static void AssertToldBeforePromotions(AgentWorld agents)
    {
        var told = NodeSet.Empty;
        foreach (var (node, call) in agents.Calls)
        {
            if (call is { Action: AgentAction.Notify, News: { IsBefore: true, Action: AgentAction.Promote } })
                told += node;
            if (call.Action == AgentAction.Promote) Assert.True(told.Contains(node), $"{node} was not told");
            if (call.Action.ChangesInstance()) told -= node;
        }
    }

    private static void Strike(ResourceCluster cluster, MiniNode node, Blow blow)
    {
        switch (blow)
        {
            case Blow.ProcessDies:
                node.Crash();
                cluster.World.At(TimeSpan.FromMilliseconds(400), () => BootIfOff(node));
                break;
            case Blow.PowerFails:
                node.PowerOff();
                cluster.World.At(TimeSpan.FromMilliseconds(1700), () => BootIfOff(node));
                break;
            default:
                cluster.World.Isolate(node.Id.Index);
                cluster.World.At(TimeSpan.FromMilliseconds(2200), cluster.World.Heal);
                break;
        }
    }

    private static void BootAll(ResourceCluster cluster)
    {
        foreach (var node in cluster.World.Nodes) BootIfOff(node);
    }

    private static void BootIfOff(MiniNode node)
    {
        if (!node.IsOn) node.Boot();
    }
}
