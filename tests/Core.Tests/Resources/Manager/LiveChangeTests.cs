using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>Whole nodes apply another configuration within their incarnations, one after the other.</summary>
public sealed class LiveChangeTests
{
    private static readonly ClusterConfiguration Both = TestResources.Cluster(3, 1, 1);
    private static readonly ClusterConfiguration First = Both with { Groups = [Both.Groups[0]] };

    private readonly ResourceCluster _cluster = ResourceCluster.Up(Both);

    /// <summary>The last node has the same number of resources, but means another one by the second.</summary>
    [Fact]
    public void Nothing_is_started_before_every_member_has_the_change()
    {
        _cluster.Command(0, OperatorAction.Disable, 1);
        _cluster.Run(2);
        var other = Both.Resources[1] with { Parameters = [new("state", "other")] };
        var next = Both with { Groups = [Both.Groups[0], Both.Groups[1] with { Members = [other] }] };
        Change(next, 0, 1);
        _cluster.Command(0, OperatorAction.Enable, 1);
        _cluster.Run(4);
        Assert.True(_cluster.Agents.ActiveOn(1).IsEmpty);
        Assert.All(_cluster.World.Views.TakeLast(3), installed => Assert.Equal(Set(0, 1, 2), installed.View.Nodes));
        Change(next, 2);
        _cluster.Run(2).AssertAllRun();
        Assert.All(_cluster.World.Nodes, node => Assert.Empty(node.Raised.OfType<ConfigurationDiffers>()));
    }

    [Theory]
    [InlineData(0, 1, 2)]
    [InlineData(2, 1, 0)]
    public void A_new_resource_starts_in_the_same_view_without_any_timer(int first, int second, int third)
    {
        _cluster.Command(0, OperatorAction.Disable, 1);
        _cluster.Run(2);
        var view = _cluster[0].View;
        foreach (var next in (ClusterConfiguration[])[First, Both])
            foreach (var node in (int[])[first, second, third])
            {
                Change(next, node);
                _cluster.World.Run(Both.Timing.Heartbeat);
            }

        _cluster.AssertAllRun();
        Assert.Equal(view, _cluster[0].View);
    }

    [Fact]
    public void A_restart_is_answered_although_the_configuration_changes_meanwhile()
    {
        _cluster.Command(0, OperatorAction.Restart, 1);
        Change(Both with { Properties = Both.Properties with { Stickiness = 5 } }, 0, 1, 2);
        _cluster.Run(3).AssertAllRun();
        Assert.Equal(OperatorOutcome.Done, Assert.Single(_cluster[0].Raised.OfType<OperatorAnswer>()).Outcome);
    }

    [Fact, Slow]
    public void Five_thousand_resources_are_compared_and_reported_without_a_timer_for_each_page()
    {
        var many = TestResources.Cluster(3, [.. Enumerable.Repeat(1, 5000)]);
        many = many with { Groups = [.. many.Groups.Select(group => group with { Started = false })] };
        var cluster = new ResourceCluster(many);
        cluster.World.BootAll().RunSeconds(3);
        var last = many.Groups[999] with { Stickiness = 7 }; // The last one in the order of the settings.
        cluster[0].Raise(new Reconfigured(
            many with { Groups = [.. many.Groups.Select(group => group.Index == last.Index ? last : group)] }, 0));
        Assert.True(cluster.Run(1).Coordinator().KnowsAll);
        cluster.Run(15);
        Assert.Contains($"{last.Id}.", cluster[0].Raised.OfType<ConfigurationDiffers>().Last().Difference);
    }

    [Fact]
    public void A_member_that_does_not_follow_is_kept_out_in_the_end()
    {
        Change(First, 0, 1);
        _cluster.World.Run(Both.Timing.TakeUp - Both.Timing.Heartbeat);
        Assert.Equal(Set(0, 1, 2), _cluster[0].View?.Nodes);
        _cluster.Run(6);
        Assert.Equal(Set(0, 1), _cluster[0].View?.Nodes);
        Assert.Contains(_cluster[0].Raised, raised => raised is ConfigurationDiffers { IsKeptOut: true });
    }

    [Fact]
    public void A_difference_is_no_longer_shown_when_the_last_node_has_the_change()
    {
        var next = Both with { Properties = Both.Properties with { Stickiness = 5 } };
        Change(next, 0, 1);
        _cluster.Run(9);
        Assert.NotEmpty(Differences(0));
        Change(next, 2);
        _cluster.Run(1);
        Assert.Empty(Differences(0).Concat(Differences(2)));
    }

    [Fact]
    public void A_node_that_starts_with_the_old_file_is_no_longer_shown_as_kept_out_when_it_has_the_change()
    {
        _cluster[2].PowerOff();
        _cluster.Run(5);
        Change(First, 0, 1);
        _cluster[2].Boot();
        _cluster.Run(2);
        Assert.True(Assert.Single(Differences(0)).IsKeptOut);
        Change(First, 2);
        _cluster.Run(3);
        Assert.Equal(Set(0, 1, 2), _cluster[0].View?.Nodes);
        Assert.Empty(Differences(0).Concat(Differences(2)));
    }

    [Fact]
    public void New_votes_count_from_the_view_whose_members_all_have_them()
    {
        var next = WithVotes(2, 1, 1);
        Change(next, 0, 1);
        _cluster.Run(3);
        Assert.Empty(_cluster.World.Nodes.SelectMany(node => node.Raised).OfType<VotesChanged>());
        Change(next, 2);
        _cluster.Run(1).AssertAllRun();
        Assert.All(_cluster.World.Nodes, node => Assert.Single(node.Raised.OfType<VotesChanged>()));
        _cluster.World.Isolate(0);
        _cluster.Run(5);
        Assert.DoesNotContain(_cluster.World.Nodes, node => node.IsQuorate);
    }

    /// <summary>The last node takes the votes up between its promise and the view.</summary>
    [Fact]
    public void A_view_that_was_promised_by_the_old_votes_is_followed_by_one_with_the_new_ones()
    {
        var next = WithVotes(2, 1, 1);
        _cluster.World.Lose = (_, to, message) => message is Install && to.Index == 2;
        Change(next, 0, 1);
        _cluster.World.Run(Both.Timing.Heartbeat);
        var promised = _cluster[0].View ?? throw new InvalidOperationException();
        Change(next, 2);
        _cluster[2].Receive(promised.Coordinator, new Install(promised));
        Assert.Equal(promised, _cluster[2].View);
        Assert.Empty(_cluster[2].Raised.OfType<VotesChanged>());
        _cluster.World.Lose = (_, _, _) => false;
        _cluster.Run(1).AssertAllRun();
        Assert.Equal(VoteChange.HashOf(next), _cluster[2].View?.Votes);
    }

    [Fact]
    public void A_command_about_a_group_that_is_deleted_meanwhile_is_answered()
    {
        Change(First, 0);
        _cluster.Command(2, OperatorAction.Disable, 1);
        Change(First, 1, 2);
        Assert.Equal(OperatorOutcome.Unknown, Assert.Single(_cluster[2].Raised.OfType<OperatorAnswer>()).Outcome);
    }

    private static ClusterConfiguration WithVotes(params int[] votes) =>
        Both with { Nodes = [.. Both.Nodes.Zip(votes, (node, own) => node with { Votes = own })] };

    private IEnumerable<ConfigurationDiffers> Differences(int node) =>
        _cluster[node].Stack?.Of<IConfigurationComparison>().Differences ?? throw new InvalidOperationException();

    private void Change(ClusterConfiguration next, params int[] nodes)
    {
        foreach (var node in nodes) _cluster[node].Raise(new Reconfigured(next, 0));
    }
}
