using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

/// <summary>What may run only while the cluster holds a ticket.</summary>
public sealed class TicketTests
{
    private static ClusterConfiguration Site => TestResources.Cluster(2, 1, 1) with
    {
        Tickets = [new TicketConstraint("r0 needs site-a", "site-a", "r0", Role.Unknown, "stop", [])],
    };

    [Fact]
    public void Without_its_ticket_a_resource_is_stopped()
    {
        var table = new PlannerTable(Site, "RR", "..");
        Assert.Equal(["stop r0 n0"], table.Actions());
        table = new PlannerTable(Site, ".R", "..");
        Assert.Empty(table.Actions());
        Assert.Equal("this cluster does not hold the ticket site-a", table.Why());
        table.Situation = table.Situation with { Tickets = [new TicketState("site-a", true, false)] };
        Assert.Equal("start r0 n0", Assert.Single(table.Actions()));
        table.Situation = table.Situation with { Tickets = [new TicketState("site-a", true, true)] };
        Assert.Empty(table.Actions());
    }

    [Fact]
    public void Only_a_ticket_that_a_resource_needs_makes_a_new_plan()
    {
        var tickets = new TicketStates(Site);
        Assert.False(tickets.Apply(Said("site-b", AttributeName.Granted)));
        Assert.True(tickets.Apply(Said("site-a", AttributeName.Granted)));
        Assert.Equal([new TicketState("site-a", true, false)], tickets.All);
        Assert.True(tickets.Apply(Said("site-a", "standby")));
        Assert.Equal([new TicketState("site-a", true, true)], tickets.All);
        Assert.True(tickets.Apply(Said("site-a", null)));
        Assert.Empty(tickets.All);
    }

    [Fact]
    public void With_loss_policy_fence_the_nodes_that_run_it_are_cut_off()
    {
        var site = TestResources.Cluster(3, 1, 1) with
        {
            Tickets = [new TicketConstraint("r0 needs site-a", "site-a", "r0", Role.Unknown, "fence", [])],
        };
        var table = new PlannerTable(site, "RR", "..", "..");
        Assert.Equal(TestViews.Set(0), table.Plan().Fence);
        Assert.Contains("without the ticket site-a", FencingNeed.Describe(table.Situation, TestViews.Set(0)));
        table.Situation = table.Situation with { Tickets = [new TicketState("site-a", true, true)] };
        Assert.Equal(NodeSet.Empty, table.Plan().Fence);
        Assert.Equal(["stop r0 n0"], table.Actions());
    }

    [Fact]
    public void Nothing_ends_while_it_is_not_known_which_tickets_there_are()
    {
        var table = new PlannerTable(Site, "RR", "..");
        table.Situation = table.Situation with { AreTicketsKnown = false };
        Assert.Empty(table.Actions());
    }

    [Theory]
    [InlineData("stop", "Stop r0 n0")]
    [InlineData("fence", "Fence n0", "Start r1 n1")]
    public void It_is_foreseen_what_a_lost_ticket_ends(string policy, params string[] steps)
    {
        var site = TestResources.Cluster(3, 1, 1) with
        {
            Tickets = [new TicketConstraint("r0 needs site-a", "site-a", "r0", Role.Unknown, policy, [])],
        };
        var held = new TicketState("site-a", true, false);
        var table = new PlannerTable(site, "RR", "..", "..");
        table.Situation = table.Situation with { Tickets = [held] };
        Assert.Empty(Foreseen(held));
        Assert.Equal(["Stop r0 n0"], Foreseen(held with { Standby = true }));
        Assert.Equal(steps, Foreseen(null));

        string[] Foreseen(TicketState? state)
        {
            var run = DryRun.SimulateTicketChange(table.Situation, "site-a", state);
            var text = new List<string>();
            foreach (var node in run.Fenced) text.Add($"Fence {site.NameOf(node)}");
            foreach (var step in run.Actions) text.Add($"{step.Action} r{step.Resource} {site.NameOf(step.Node)}");
            return [.. text];
        }
    }

    private static AttributesChanged Said(string ticket, string? state) =>
        new([new AttributeValue(AttributeName.Ticket(ticket), state)], false);
}
