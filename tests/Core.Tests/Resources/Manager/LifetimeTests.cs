using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>A move or a ban with a lifetime ends by itself. The clocks of these nodes begin at zero.</summary>
public sealed class LifetimeTests
{
    private readonly ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(
        3, Ocf.Configuration.ClusterProperties.Default, each => each, group => group with { Scores = [30, 20, 10] },
        1));

    [Fact]
    public void A_node_that_has_restarted_shows_one_end_at_each_time()
    {
        var (countdowns, ban) = (new LifetimeCountdowns(), new Lifetime("web", null, 4600, 3600, 1, 1));
        var shown = Enumerable.Range(5, 30).Select(tenths =>
        {
            countdowns.Update([ban], default(Instant) + TimeSpan.FromMilliseconds(100 * tenths), 1010 + tenths / 10);
            return countdowns.GetEndDate(ban);
        });
        Assert.Equal([4610], shown.Distinct());
    }

    [Fact]
    public void Each_ban_ends_at_its_own_time()
    {
        Give(OperatorAction.Ban, 0, until: 30);
        Give(OperatorAction.Ban, 1, until: 20);
        Assert.Equal(Set(2), _cluster.Run(15).Agents.ActiveOn(0));
        Assert.Equal(Set(1), _cluster.Run(3).Agents.ActiveOn(0));
        Assert.Equal(Set(0), _cluster.Run(10).Agents.ActiveOn(0));
        Assert.All(_cluster.World.Nodes, node => Assert.Empty(ResourceCluster.Manager(node).Decisions.Overrides));
    }

    [Theory]
    [InlineData(OperatorAction.Move, 1)]
    [InlineData(OperatorAction.Ban, 0)]
    public void The_same_order_without_a_lifetime_stays(OperatorAction action, int node)
    {
        Give(action, node, until: 10);
        Give(action, node, until: 0);
        Assert.Equal(Set(1), _cluster.Run(20).Agents.ActiveOn(0));
    }

    [Fact]
    public void A_lifetime_outlives_all_nodes()
    {
        Give(OperatorAction.Move, 2, until: 20);
        _cluster.Run(2);
        foreach (var node in _cluster.World.Nodes) node.PowerOff();
        _cluster.Run(1).World.BootAll();
        Assert.Equal(Set(2), _cluster.Run(10).Agents.ActiveOn(0));
        Assert.Equal(Set(0), _cluster.Run(5).Agents.ActiveOn(0));
    }

    [Theory]
    [InlineData(0, 3600)]
    [InlineData(1, 3600)]
    public void No_wall_clock_shortens_or_prolongs_a_lifetime(int node, long ahead)
    {
        _cluster[node].DateOffset = ahead;
        MoveFor(20);
        _cluster.Run(5)[0].DateOffset += 100;
        Assert.Equal(Set(2), _cluster.Run(14).Agents.ActiveOn(0));
        Assert.Equal(Set(0), _cluster.Run(4).Agents.ActiveOn(0));
    }

    [Fact]
    public void After_a_blackout_the_count_goes_on_from_its_last_record()
    {
        MoveFor(40);
        _cluster.Run(25);
        foreach (var node in _cluster.World.Nodes) node.PowerOff();
        _cluster.Run(1).World.BootAll();
        Assert.Equal(Set(2), _cluster.Run(14).Agents.ActiveOn(0));
        Assert.Equal(Set(0), _cluster.Run(10).Agents.ActiveOn(0));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void Every_member_reports_a_wrong_clock_until_it_is_set(int wrong)
    {
        _cluster[wrong].DateOffset = 3600;
        foreach (var node in _cluster.World.Nodes) node.Raise(new ClockComparisonWanted());
        var managers = _cluster.Run(4).World.Nodes.Select(ResourceCluster.Manager).ToList();
        Assert.All(managers, each => Assert.Contains($"n{wrong} is 3600 s ahead", Assert.Single(each.Warnings)));
        _cluster[wrong].DateOffset = 3;
        _cluster.Run(33);
        Assert.All(managers, each => Assert.Empty(each.Warnings));
    }

    /// <summary>Every member would keep such a date, and fail at it in each of its incarnations.</summary>
    [Theory]
    [InlineData(long.MinValue, false)]
    [InlineData(long.MaxValue, false)]
    [InlineData(1_800_000_000, true)]
    public void Only_a_date_is_read_as_the_end(long until, bool isRead)
    {
        var writer = new WireWriter();
        Codec.Encode(new OperatorRequest(default, 1, OperatorAction.Ban, default, "g0"), writer);
        writer.UInt(8 << 3);
        writer.UInt(unchecked((ulong)until));
        Assert.Equal(isRead, Composition.Codec.DecodeMessage(writer.Written) is not null);
    }

    /// <summary>A node fails at a message that is too long, and each view begins with this one.</summary>
    [Fact, Slow]
    public void The_decisions_never_outgrow_a_datagram()
    {
        var cluster = new ResourceCluster(TestResources.Cluster(
            3, Ocf.Configuration.ClusterProperties.Default, each => each,
            group => group with { Id = group.Id.PadRight(63, 'x'), Started = false }, [.. Enumerable.Repeat(1, 210)]));
        cluster.World.BootAll().RunSeconds(4);
        for (var i = 0; i < 3 * 210; i++)
        {
            var ban = new OperatorCommand(OperatorAction.Ban, new NodeId((byte)(i % 3)), i / 3) { Until = 1L << 31 };
            cluster[i % 3].Raise(ban with { IsToBeCarriedOut = false });
            if (i % 180 == 0) cluster.Run(1);
        }

        var writer = new WireWriter();
        Codec.Encode(new OperatorStateChosen(default, cluster.Run(2).Coordinator().Decisions), writer);
        Assert.InRange(writer.Length, 45_000, WireWriter.MaxLength - 5_000);
        cluster[1].Raise(new OperatorCommand(OperatorAction.Ban, new NodeId(1), 209) { Until = 1L << 31 });
        Assert.Contains("'ocf resource clear'", cluster[1].Raised.OfType<OperatorAnswer>().Last().Why);
    }

    private void MoveFor(int seconds) => _cluster[1].Raise(new OrderGiven(
        OperatorAction.Move, "n2", "g0", TimeSpan.FromSeconds(5), true, Lifetime: TimeSpan.FromSeconds(seconds)));

    private void Give(OperatorAction action, int node, long until) =>
        _cluster[1].Raise(new OperatorCommand(action, new NodeId((byte)node), 0) { Until = until });
}
