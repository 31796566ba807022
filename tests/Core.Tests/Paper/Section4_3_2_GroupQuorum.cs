using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Tests.Groups;

namespace Ocf.Tests.Paper;

/// <summary>Paper 4.3.2: whether the members of a group may act for it.</summary>
public sealed class Section4_3_2_GroupQuorum
{
    /// <summary>The member is cut off from the others, and meets them again.</summary>
    [Theory]
    [InlineData(GroupQuorumRule.None, "")]
    [InlineData(GroupQuorumRule.Cluster, "yes no yes")]
    [InlineData(GroupQuorumRule.Majority, "no yes no yes")]
    [InlineData(GroupQuorumRule.LastView, "no yes no yes")]
    public void Members_are_told_whether_they_may_act(GroupQuorumRule rule, string told)
    {
        var cluster = Formed(3);
        var members = cluster.Nodes.Select(node => Join(node, cluster, rule)).ToArray();
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        cluster.Heal();
        cluster.RunSeconds(5);
        Assert.Equal(told, Told(cluster.Nodes[0], members[0]));
    }

    /// <summary>No member hears a message after a leave and still believes in the quorum that has left.</summary>
    [Theory]
    [InlineData(GroupQuorumRule.Majority)]
    [InlineData(GroupQuorumRule.LastView)]
    public void The_loss_of_quorum_is_told_before_the_next_message_of_the_same_batch(GroupQuorumRule rule)
    {
        var cluster = Formed(3);
        var (leaving, staying) = (cluster.Nodes[0], cluster.Nodes[1]);
        var (left, member) = (Join(leaving, cluster, rule), Join(staying, cluster, rule));
        leaving.Raise(new CallEnded(left));
        StateClients.Ask(leaving, call => new SayInGroup("g", 0, [default], false, false) { Call = call });
        cluster.RunSeconds(1);
        Assert.True(
            staying.Told<ClientAnswer>(member).ToArray()
                is [.., GroupChanged { Gone.Count: 1 }, GroupQuorumTold { IsQuorate: false }, GroupSaid]);
    }

    /// <summary>The votes of the nodes are weights.</summary>
    [Fact]
    public void One_node_with_most_votes_outweighs_two()
    {
        var usual = TestConfiguration.Of(3, new QuorumOptions());
        var cluster = new MiniCluster(new ClusterConfiguration(
            usual.Name, [new("n0", 3), new("n1"), new("n2")], usual.Quorum, usual.Timing, usual.Properties,
            usual.Fencing, [])).BootAll();
        cluster.RunSeconds(5);
        var members = cluster.Nodes.Select(node => Join(node, cluster, GroupQuorumRule.Majority)).ToArray();
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        Assert.Equal(("yes", "yes no"), (Told(cluster.Nodes[0], members[0]), Told(cluster.Nodes[1], members[1])));
    }

    /// <summary>A group can shrink step by step, and go on where the cluster has no quorum.</summary>
    [Fact]
    public void The_members_of_the_last_view_go_on_with_fewer()
    {
        var cluster = Formed(5);
        var members = cluster.Nodes.Select(node => Join(node, cluster, GroupQuorumRule.LastView)).ToArray();
        foreach (var lost in (int[])[4, 3, 2])
        {
            cluster.Nodes[lost].Crash();
            cluster.RunSeconds(4);
            Assert.EndsWith("yes", Told(cluster.Nodes[0], members[0]));
        }

        cluster.Nodes[0].Crash();
        cluster.RunSeconds(4);
        Assert.EndsWith("no", Told(cluster.Nodes[1], members[1]));
    }

    /// <summary>What needs quorum is refused where there is none.</summary>
    [Fact]
    public void A_message_can_need_quorum()
    {
        var cluster = Formed(3);
        foreach (var node in cluster.Nodes) Join(node, cluster, GroupQuorumRule.Majority);
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        Assert.Equal(
            [GroupOutcome.NoQuorum, GroupOutcome.Done], cluster.Nodes[..2].Select(node => Send(node, cluster)));
    }

    /// <summary>The message would have its place right behind the join, before any decision on quorum.</summary>
    [Fact]
    public void A_message_that_follows_the_first_join_at_once_has_no_quorum()
    {
        var cluster = Formed(3);
        var (node, rules) = (cluster.Nodes[1], new GroupRules(false, false, GroupQuorumRule.Majority));
        var member = StateClients.Ask(node, call => new JoinGroup("g", "", IsMember: true, rules) { Call = call });
        var said = member with { Number = member.Number + 1 };
        node.Raise(new SayInGroup("g", member.Number, [default], false, false, NeedsQuorum: true) { Call = said });
        Assert.Equal(GroupOutcome.NoQuorum, GroupSteps.Outcome(node, said, cluster));
    }

    /// <summary>Quorum is lost between two parts.</summary>
    [Fact]
    public void The_rest_of_a_long_message_needs_quorum_too()
    {
        var cluster = Formed(3);
        var part = new SayInGroup("g", 1, [default], false, IsPart: true, NeedsQuorum: true);
        var client = new TestClient(cluster, 0)
            .Ask(new JoinGroup("g", "", IsMember: true, new(false, false, GroupQuorumRule.Cluster))).Ask(part);
        Assert.Equal(GroupOutcome.Done, client.Last<SaidInGroup>().Outcome);
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        Assert.Equal(GroupOutcome.NoQuorum, client.Ask(part with { IsPart = false }).Last<SaidInGroup>().Outcome);
        Assert.Single(client.Told.OfType<MessageAbandoned>());
    }

    /// <summary>An attempt that was interrupted counts as formed until it is known that it was not.</summary>
    [Theory]
    [InlineData("2:ab", "", "a", true)]
    [InlineData("2:ab", "", "b", false)]
    [InlineData("2:abc", "3:ab", "bc", false)]
    [InlineData("2:abc", "3:ab", "ac", true)]
    [InlineData("2:abc", "3:ab", "abc", true)]
    public void Only_most_of_the_last_primary_can_form_another(string last, string tried, string nodes, bool isFormed)
    {
        var now = new GroupNodes(1, 1, SetOf(nodes));
        var record = new PrimaryRecord(
            1, "g", PrimaryOf(last), tried == "" ? [] : [PrimaryOf(tried)], []);
        var votes = now.Nodes.ToArray().Select(node => new DynamicVoting(node, record)).ToArray();
        var effects = new Effects();
        foreach (var vote in votes) vote.Begin(now, SetOf("abc"), missingHistory: default, effects);
        foreach (var node in now.Nodes)
        foreach (var vote in votes)
            vote.Receive(node, new PrimaryKnown("g", node, now, record.Last, record.Tried, []), effects);
        GroupPrimary? formed = null;
        foreach (var node in now.Nodes) formed = votes[0].Receive(node, new PrimaryTried("g", now), effects);
        Assert.Equal(isFormed, formed?.Nodes == now.Nodes);
    }

    /// <summary>Members act before a primary is written, so only the incarnation that tried it can refute it.</summary>
    [Theory]
    [InlineData(0, "4:abc")]
    [InlineData(3, "3:bc 4:abc")]
    public void An_attempt_from_before_a_restart_stays_open(ulong doubted, string open)
    {
        var now = new GroupNodes(1, 1, SetOf("abc"));
        var record = new PrimaryRecord(1, "g", PrimaryOf("2:abc"), [PrimaryOf("3:bc")], []);
        var (effects, vote) = (new Effects(), new DynamicVoting(now.Nodes.Lowest, record));
        vote.Begin(now, now.Nodes, missingHistory: default, effects);
        foreach (var node in now.Nodes)
            vote.Receive(
                node, new PrimaryKnown("g", node, now, record.Last, record.Tried, [], false, doubted), effects);
        var written = Assert.IsType<PrimaryRecord>(effects[effects.Count - 2].Event);
        Assert.Equal(open.Split(' ').Select(PrimaryOf), written.Tried);
    }

    [Fact]
    public void Restarts_leave_no_attempts_open()
    {
        var cluster = Formed(1);
        var node = cluster.Nodes[0];
        for (var incarnation = 0; incarnation <= DynamicVoting.MaxUnresolvedAttempts; incarnation++)
        {
            Assert.EndsWith("yes", Told(node, Join(node, cluster, GroupQuorumRule.LastView)));
            node.Crash();
            node.Boot();
            cluster.RunSeconds(1);
        }
    }

    /// <summary>The second node goes on with the first primary, of which the third one has never heard.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_node_on_an_empty_disk_helps_to_form_no_second_first_primary(bool hasMetAll)
    {
        var cluster = Formed(3);
        var (first, second, third) = (cluster.Nodes[0], cluster.Nodes[1], cluster.Nodes[2]);
        Join(first, cluster, GroupQuorumRule.LastView);
        Assert.Equal("no yes", Told(second, Join(second, cluster, GroupQuorumRule.LastView)));
        if (!hasMetAll) cluster.Isolate(1);
        BeginOnEmptyDisk(first, cluster);
        cluster.Isolate(1);
        cluster.RunSeconds(5);
        Join(first, cluster, GroupQuorumRule.LastView);
        Assert.Equal("no", Told(third, Join(third, cluster, GroupQuorumRule.LastView)));
    }

    [Fact]
    public void A_node_on_an_empty_disk_counts_for_a_new_group_once_it_has_met_all_nodes()
    {
        var cluster = Formed(3);
        var (first, third) = (cluster.Nodes[0], cluster.Nodes[2]);
        cluster.Isolate(1);
        BeginOnEmptyDisk(first, cluster);
        Join(first, cluster, GroupQuorumRule.LastView);
        var member = Join(third, cluster, GroupQuorumRule.LastView);
        Assert.Equal("no", Told(third, member));
        cluster.Heal();
        cluster.RunSeconds(5);
        Assert.Equal("no yes", Told(third, member));
    }

    /// <summary>The only voter of the group is cut off from the quorum of the cluster.</summary>
    [Theory]
    [InlineData(false, "yes")]
    [InlineData(true, "yes no yes")]
    public void A_group_with_voters_of_its_own_may_need_the_quorum_of_the_cluster_too(bool needsCluster, string told)
    {
        var cluster = Formed(3);
        var rules = new GroupRules(false, false, GroupQuorumRule.Majority, NeedsCluster: needsCluster);
        var member = StateClients.Ask(
            cluster.Nodes[2], call => new JoinGroup("g", "", true, rules, Voters: "n2") { Call = call });
        cluster.RunSeconds(1);
        cluster.Isolate(2);
        cluster.RunSeconds(5);
        cluster.Heal();
        cluster.RunSeconds(5);
        Assert.Equal(told, Told(cluster.Nodes[2], member));
    }

    /// <summary>N0 with any other node may act, and so may all others together. No majority says that.</summary>
    [Theory]
    [InlineData("yes no", 0, 1)]
    [InlineData("no yes", 0)]
    [InlineData("yes no", 0, 3)]
    public void A_rule_of_the_user_names_the_sets_of_nodes_that_may_act(string told, params int[] apart)
    {
        string[] sets = ["n0,n1", "n0,n2", "n0,n3", "n0,n4", "n1,n2,n3,n4"];
        var cluster = Formed(5);
        var rules = new GroupRules(false, false, GroupQuorumRule.Sets);
        var members = cluster.Nodes.Select((node, i) => StateClients.Ask(node, call =>
            new JoinGroup("g", "", true, rules, Sets: string.Join(';', [.. sets[i..], .. sets[..i]])) { Call = call }))
            .ToArray();
        cluster.RunSeconds(1);
        cluster.Isolate(apart);
        cluster.RunSeconds(5);
        Assert.Equal(told, $"{Last(0)} {Last(4)}");

        string Last(int node) => Told(cluster.Nodes[node], members[node]).Split(' ')[^1];
    }

    [Theory]
    [InlineData(GroupQuorumRule.Sets, "n0,n1;n2")]
    [InlineData(GroupQuorumRule.Sets, "n0,nobody")]
    [InlineData(GroupQuorumRule.Sets, ",")]
    [InlineData(GroupQuorumRule.Sets, "")]
    [InlineData(GroupQuorumRule.Majority, "n0")]
    public void Sets_that_could_act_apart_or_make_no_sense_are_refused(GroupQuorumRule rule, string sets) =>
        Assert.Equal(
            [new SaidInGroup(GroupOutcome.Invalid)],
            new TestClient(Formed(3), 0).Ask(new JoinGroup("g", "", true, new(false, false, rule), Sets: sets)).Told);

    private static GroupPrimary PrimaryOf(string text) => new((ulong)(text[0] - '0'), SetOf(text[2..]));

    private static void BeginOnEmptyDisk(MiniNode node, MiniCluster cluster)
    {
        node.Restart(hasNewDisk: true);
        cluster.RunSeconds(10);
    }

    private static NodeSet SetOf(string letters) =>
        letters.Aggregate(NodeSet.Empty, (set, letter) => set + new NodeId((byte)(letter - 'a')));

    private static string Told(MiniNode node, ClientCall call) => string.Join(
        ' ', node.Told<ClientAnswer>(call).OfType<GroupQuorumTold>().Select(told => told.IsQuorate ? "yes" : "no"));

    private static ClientCall Join(MiniNode node, MiniCluster cluster, GroupQuorumRule rule)
    {
        var rules = new GroupRules(false, false, rule);
        var call = StateClients.Ask(node, call => new JoinGroup("g", "", IsMember: true, rules) { Call = call });
        cluster.RunSeconds(1);
        return call;
    }

    private static GroupOutcome Send(MiniNode node, MiniCluster cluster)
    {
        var call = StateClients.Ask(
            node, call => new SayInGroup("g", 0, [default], false, false, NeedsQuorum: true) { Call = call });
        cluster.RunSeconds(1);
        return node.Told<SaidInGroup>(call).Single().Outcome;
    }

    private static MiniCluster Formed(int nodes)
    {
        var cluster = new MiniCluster(nodes).BootAll();
        cluster.RunSeconds(5);
        return cluster;
    }
}
