using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>Paper 4.4.5: what agents and operators say of nodes is known to all nodes.</summary>
public sealed class NodeAttributesTests
{
    private static readonly AttributeName OfFirst = new(AttributeName.Transient, "n0", "a");

    [Fact]
    public void What_one_node_says_all_know()
    {
        var cluster = Formed();
        var call = Set(cluster.Nodes[0], OfFirst, "1");
        cluster.Run(TimeSpan.FromMilliseconds(100));
        Assert.Equal(StateOutcome.Done, OutcomeOf(cluster.Nodes[0], call));
        Assert.All(cluster.Nodes, node => Assert.Equal("1", Find(node, OfFirst)));
        Set(cluster.Nodes[2], OfFirst, null);
        cluster.Run(TimeSpan.FromMilliseconds(100));
        Assert.All(cluster.Nodes, node => Assert.Null(Find(node, OfFirst)));
    }

    [Fact]
    public void What_a_node_without_quorum_says_of_itself_is_told_later_and_the_last_word_counts()
    {
        var cluster = Formed();
        cluster.Isolate(0);
        cluster.RunSeconds(4);
        var calls = new[] { "1", "2", "3" }.Select(value => Set(cluster.Nodes[0], OfFirst, value)).ToArray();
        Assert.All(calls, call => Assert.Equal(StateOutcome.Unavailable, OutcomeOf(cluster.Nodes[0], call)));
        cluster.Heal();
        cluster.RunSeconds(10);
        Assert.All(cluster.Nodes, node => Assert.Equal("3", Find(node, OfFirst)));
    }

    [Fact]
    public void A_member_that_missed_a_grant_does_not_take_the_revocation_for_done()
    {
        var cluster = Formed();
        var ticket = AttributeName.Ticket("site");
        cluster.Isolate(2);
        cluster.RunSeconds(4);
        Set(cluster.Nodes[0], ticket, AttributeName.Granted);
        cluster.RunSeconds(1);
        cluster.Heal();
        while (cluster.Nodes[2].View?.Nodes.Count != 3) cluster.Run(TimeSpan.FromMicroseconds(100));
        var call = Set(cluster.Nodes[2], ticket, null);
        cluster.RunSeconds(5);
        Assert.Equal(AttributeName.Granted, Find(cluster.Nodes[0], ticket));
        Assert.NotEqual(StateOutcome.Done, OutcomeOf(cluster.Nodes[2], call));
    }

    [Fact]
    public void A_node_that_missed_a_change_of_its_own_attribute_does_not_drop_a_write()
    {
        var cluster = Formed();
        Set(cluster.Nodes[0], OfFirst, "-INFINITY");
        cluster.RunSeconds(1);
        cluster.Isolate(0);
        cluster.RunSeconds(4);
        Set(cluster.Nodes[1], OfFirst, "100");
        cluster.RunSeconds(1);
        Assert.Equal("100", Find(cluster.Nodes[2], OfFirst));
        Set(cluster.Nodes[0], OfFirst, "-INFINITY");
        cluster.Heal();
        cluster.RunSeconds(10);
        Assert.All(cluster.Nodes, node => Assert.Equal("-INFINITY", Find(node, OfFirst)));
    }

    /// <summary>A former primary must not undo the mark that its data is outdated.</summary>
    [Theory]
    [InlineData(0, true)]
    [InlineData(4, true)]
    [InlineData(0, false)]
    [InlineData(4, false)]
    public void A_late_permanent_write_yields_to_one_made_meanwhile(int isolatedSeconds, bool isOverwritten)
    {
        var cluster = Formed();
        var status = OfFirst with { Scope = AttributeName.Permanent };
        cluster.Isolate(0);
        cluster.RunSeconds(isolatedSeconds);
        Set(cluster.Nodes[0], status, "STREAMING");
        Set(cluster.Nodes[0], status, "LATEST");
        cluster.RunSeconds(4);
        if (isOverwritten) Set(cluster.Nodes[1], status, "DISCONNECT");
        cluster.RunSeconds(1);
        cluster.Heal();
        cluster.RunSeconds(10);
        Assert.All(cluster.Nodes, node => Assert.Equal(isOverwritten ? "DISCONNECT" : "LATEST", Find(node, status)));
    }

    [Fact]
    public void A_members_own_write_succeeds_although_another_overtakes_it()
    {
        var cluster = Formed();
        var status = new AttributeName(AttributeName.Permanent, "n2", "a");
        Set(cluster.Nodes[0], status, "other");
        var call = Set(cluster.Nodes[2], status, "own");
        cluster.RunSeconds(1);
        Assert.Equal(StateOutcome.Done, OutcomeOf(cluster.Nodes[2], call));
        Assert.All(cluster.Nodes, node => Assert.Equal("own", Find(node, status)));
    }

    /// <summary>The former primary of a database must not forbid the new one to be the primary.</summary>
    [Fact]
    public void What_a_lost_node_said_of_another_does_not_undo_what_was_said_since()
    {
        var cluster = Formed();
        var score = AttributeName.PromotionScore("n1", "db");
        Set(cluster.Nodes[1], score, "100");
        cluster.RunSeconds(1);
        cluster.Isolate(0);
        var call = Set(cluster.Nodes[0], score, "-INFINITY");
        cluster.RunSeconds(4);
        Assert.NotEqual(StateOutcome.Done, OutcomeOf(cluster.Nodes[0], call));
        Set(cluster.Nodes[1], score, "1000");
        cluster.RunSeconds(1);
        cluster.Heal();
        cluster.RunSeconds(10);
        Assert.All(cluster.Nodes, node => Assert.Equal("1000", Find(node, score)));
    }

    [Fact]
    public void A_delayed_change_waits_for_others_and_is_told_with_theirs()
    {
        var cluster = Formed();
        var delay = TimeSpan.FromSeconds(5);
        Set(cluster.Nodes[0], OfFirst, "1", delay);
        cluster.RunSeconds(3);
        Set(cluster.Nodes[1], OfFirst with { Owner = "n1" }, "1", delay);
        cluster.RunSeconds(1);
        Assert.Null(Find(cluster.Nodes[2], OfFirst));
        cluster.Run(TimeSpan.FromMilliseconds(1100));
        Assert.Equal("1", Find(cluster.Nodes[2], OfFirst));
        Assert.Equal("1", Find(cluster.Nodes[2], OfFirst with { Owner = "n1" }));
    }

    [Fact]
    public void A_boot_ends_what_was_said_until_then_and_a_new_process_does_not()
    {
        var cluster = Formed();
        var permanent = OfFirst with { Scope = AttributeName.Permanent };
        Set(cluster.Nodes[0], OfFirst, "1");
        Set(cluster.Nodes[0], permanent, "1");
        cluster.RunSeconds(1);
        Restart(cluster.Nodes[0].Machine);
        Assert.All(cluster.Nodes, node => Assert.Equal("1", Find(node, OfFirst)));
        Restart("the next boot");
        Assert.All(cluster.Nodes, node => Assert.Null(Find(node, OfFirst)));
        Assert.All(cluster.Nodes, node => Assert.Equal("1", Find(node, permanent)));

        void Restart(string machine)
        {
            cluster.Nodes[0].Crash();
            cluster.RunSeconds(5);
            cluster.Nodes[0].Machine = machine;
            cluster.Nodes[0].Boot();
            cluster.RunSeconds(5);
        }
    }

    [Theory]
    [InlineData("", "a")]
    [InlineData("n0", "a/b")]
    [InlineData("n0", "")]
    public void A_name_that_could_be_that_of_another_attribute_is_refused(string owner, string name)
    {
        var cluster = Formed();
        var call = Set(cluster.Nodes[0], new AttributeName(AttributeName.Permanent, owner, name), "1");
        Assert.Equal(StateOutcome.Invalid, OutcomeOf(cluster.Nodes[0], call));
    }

    private static ClientCall Set(MiniNode node, AttributeName name, string? value, TimeSpan delay = default) =>
        StateClients.Ask(node, call => new SetAttribute(name, value, delay) { Call = call });

    private static StateOutcome? OutcomeOf(MiniNode node, ClientCall call) =>
        node.Told<AttributeSet>(call).SingleOrDefault()?.Outcome;

    private static string? Find(MiniNode node, AttributeName name) => node.Stack?.Of<IAttributes>().Find(name);

    private static MiniCluster Formed()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(5);
        return cluster;
    }
}
