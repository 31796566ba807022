using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests;

/// <summary>No rule, and no change between rules, has two winners or loses a write.</summary>
public sealed class ElectorateTests
{
    private static readonly string[] Names =
    [
        "lowest", "highest", "list", "shrink", "shrink lowest", "ffsplit", "lms", "disk", "zones", "zones ffsplit",
        "zones highest", "plug-in", "plug-in ffsplit",
    ];

    private static readonly ComponentKind PlugIn = NodeQuorum.With("storage-side", new StorageSide());

    public static TheoryData<string> Rules => [.. Names];

    [Theory, MemberData(nameof(Rules))]
    public void No_split_of_up_to_six_nodes_has_two_winners(string rule)
    {
        for (var count = 1; count <= 6; count++)
            for (var votes = 0; votes <= 2; votes++)
            {
                var cluster = ClusterOf(count, rule);
                var first = cluster.Nodes[0] with { Votes = count == 1 ? 1 : votes };
                var model = new ElectorateModel(cluster with { Nodes = [first, .. cluster.Nodes.Skip(1)] }, 0);
                model.CheckEverySplit();
                Assert.True(model.Form(cluster.MemberNodes));
                model.CheckEverySplit();
            }
    }

    [Theory, MemberData(nameof(Rules))]
    [Slow]
    public void Nor_has_any_after_interrupted_changes_and_lost_disks(string rule) =>
        Assert.True(Enumerable.Range(0, 20).Sum(seed => Walk(seed, [rule])) > 0);

    [Fact, Slow]
    public void Nor_has_any_while_nodes_have_files_with_different_rules() =>
        Assert.True(Enumerable.Range(0, 150).Sum(seed => Walk(seed, [.. Names, "", ""])) > 0);

    [Theory, MemberData(nameof(Rules))]
    [Slow]
    public void Nor_has_any_after_small_views_in_which_few_members_catch_up(string rule)
    {
        var (random, model) = (new Random(1), new ElectorateModel(ClusterOf(4, rule), 1));
        for (var i = 0; i < 1000; i++)
        {
            var members = i % 50 == 0 ? Set(0, 1, 2, 3) : Set(random.Next(4), random.Next(4));
            if (model.Form(members, i % 5 == 0 ? int.MaxValue : random.Next(3))) model.CheckEverySplit();
        }

        Assert.True(model.SmallWinners > 0 || rule == "shrink");
    }

    [Theory, InlineData("list"), InlineData("shrink lowest"), InlineData("ffsplit"), InlineData("lms")]
    [Slow]
    public void Nor_has_any_after_interrupted_handovers(string rule) =>
        Assert.True(Enumerable.Range(0, 20).Sum(seed => Walk(seed, [rule], handsOver: true)) > 0);

    [Theory]
    [InlineData("lowest")]
    [InlineData("list")]
    [InlineData("ffsplit")]
    [InlineData("lms")]
    public void After_a_handover_only_the_heirs_win_and_need_no_witness(string rule)
    {
        var model = new ElectorateModel(ClusterOf(4, rule), 0);
        model.Form(Set(0, 1, 2, 3), heirs: Set(2, 3));
        Assert.False(model.Form(Set(0, 1)));
        model.WipeWitness();
        Assert.True(model.Form(Set(2, 3)));
    }

    [Theory]
    [InlineData("lowest", 4, "+01 -23")]
    [InlineData("highest", 4, "-01 +23")]
    [InlineData("lowest", 4, "+123 -23 -03 +12")]
    [InlineData("list", 4, "-02 +023 -23 +02")]
    [InlineData("shrink", 6, "+0123 +012 +01 -0 -2345 +02")]
    [InlineData("shrink lowest", 5, "+012 +12 -2 +1 -0234 +134 +34")]
    [InlineData("lms", 4, "+3 -012 +03 +0")]
    [InlineData("ffsplit", 4, "+23 -01 +12 -03 -1")]
    [InlineData("plug-in lowest", 4, "-03 +12 +0123 -23 +01")]
    public void Successive_views_win_and_lose_as_the_rule_says(string rule, int count, string views)
    {
        var model = new ElectorateModel(ClusterOf(count, rule), 0);
        model.Form(NodeSet.FirstNodes(count));
        Assert.Equal(views, string.Join(' ', views.Split(' ').Select(
            each => (model.Form(Set([.. each[1..].Select(digit => digit - '0')])) ? "+" : "-") + each[1..])));
    }

    [Fact]
    public void Interrupted_attempts_are_bounded_and_the_next_whole_view_clears_them()
    {
        var (all, most) = (NodeSet.FirstNodes(6), 0);
        var model = new ElectorateModel(ClusterOf(6, "lowest"), 0);
        for (var i = 0; i < 200 && most < ElectorateHistory.MaxAttempts; i++)
        {
            model.GiveFile(all, ClusterOf(6, Names[i % Names.Length]));
            model.Form(all, events: 30);
            most = model.StoredAt(0).Count;
        }

        Assert.Equal(ElectorateHistory.MaxAttempts, most);
        model.GiveFile(all, ClusterOf(6, ""));
        model.Form(all);
        Assert.True(Assert.Single(model.StoredAt(5)).IsMajorityOnly);
    }

    [Fact]
    public void A_plug_in_decides_the_tie_of_running_nodes()
    {
        Composition.Check(ClusterOf(4, "plug-in"));
        var cluster = new MiniCluster(ClusterOf(4, "plug-in")).BootAll();
        cluster.RunSeconds(3);
        cluster.Isolate(1, 2);
        cluster.RunSeconds(5);
        Assert.Equal([false, true, true, false], cluster.Nodes.Select(node => node.IsQuorate));
        Assert.StartsWith(
            "has no quorum, because it loses the tie by the plug-in 'storage-side'",
            cluster.Nodes[0].Stack?.Quorum.Warnings.Single());
    }

    [Fact]
    public void A_plug_in_is_refused_where_it_or_the_rules_would_not_count()
    {
        Assert.NotNull(PlugIn.Refuses(ClusterOf(4, "zones")));
        Assert.NotNull(PlugIn.Refuses(ClusterOf(4, "lms")));
        var own = NodeQuorum.Majority with { Create = _ => new NodeQuorum(Set(0, 1), new TwoNodeRule(), false) };
        Assert.Throws<CompositionFault>(() => Composition.Check(ClusterOf(2, "lowest") with { Components = [own] }));
    }

    [Fact]
    public void A_cluster_without_rules_has_no_electorates()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(3);
        Assert.Equal([null], cluster.Views.Select(each => each.View.Electorates).Distinct());
    }

    private static int Walk(int seed, string[] rules, bool handsOver = false)
    {
        var (random, count) = (new Random(seed), 2 + seed % 5);
        var all = NodeSet.FirstNodes(count);
        var (model, last) = (new ElectorateModel(AnyFile(), seed), all);
        for (var i = 0; i < 25; i++)
        {
            var members = random.Next(5) switch { 0 => all, 1 => AnySet(), 2 => last + Any(), _ => last - Any() };
            var heirs = handsOver && !members.IsEmpty ? members & AnySet() : NodeSet.Empty;
            if (!members.IsEmpty && model.Form(members, random.Next(15 * members.Count), heirs))
                last = heirs.IsEmpty ? members : heirs;
            if (random.Next(4) == 0) model.GiveFile(random.Next(3) == 0 ? AnySet() : last, AnyFile());
            if (random.Next(12) == 0) model.WipeDisk(Any());
            if (random.Next(12) == 0) model.WipeWitness();
            model.CheckEverySplit();
        }

        return model.SmallWinners;

        NodeId Any() => new((byte)random.Next(count));
        NodeSet AnySet() => new((ulong)random.Next(1 << count));
        ClusterConfiguration AnyFile() => ClusterOf(count, rules[random.Next(rules.Length)]);
    }

    private static ClusterConfiguration ClusterOf(int count, string rules)
    {
        var cluster = TestConfiguration.Of(count, new QuorumOptions
        {
            AutoTieBreaker = Has("lowest") ? AutoTieBreakerOptions.Lowest
                : Has("highest") ? AutoTieBreakerOptions.Highest
                : Has("list") ? new AutoTieBreakerOptions(["n1", "n0"])
                : null,
            LastManStanding = Has("shrink") ? LastManStandingOptions.Default : null,
            Device = Has("ffsplit") || Has("lms")
                ? new QuorumDeviceOptions(new("arbiter"), Has("lms") ? DeviceAlgorithm.Lms : DeviceAlgorithm.FfSplit)
                : null,
            Disk = Has("disk") ? new QuorumDiskOptions(["/dev/quorum"]) : null,
        });
        string[] zones = ["a", "b/x", "b/y", "c", "b/y", "d"];
        return cluster with
        {
            Nodes = [.. cluster.Nodes.Select((node, i) => node with { Zone = Has("zones") ? zones[i] : "" })],
            Components = Has("plug-in") ? [PlugIn] : [],
        };

        bool Has(string rule) => rules.Split(' ').Contains(rule);
    }

    /// <summary>Carelessly says yes to both halves if each has a storage node.</summary>
    private sealed class StorageSide : ITieBreaker
    {
        public QuorumAnswer Decide(NodeSet half, NodeSet others) =>
            half.Overlaps(Set(1, 2)) ? QuorumAnswer.Yes : QuorumAnswer.No;
    }
}
