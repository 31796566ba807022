using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

/// <summary>The cluster itself stops, restarts or reloads what a change deletes or redefines.</summary>
public sealed class ReconcileTests
{
    private static readonly ClusterConfiguration Group = TestResources.Cluster(3, 3);
    private static readonly ClusterConfiguration Lone = TestResources.Cluster(3, 1);

    [Theory]
    [InlineData("r2", "port", "Stop r2, Start r2=2")]
    [InlineData("r1", "port", "Stop r2, Stop r1, Start r1=2, Start r2")]
    [InlineData("r0", "reloadable", "Reload r0=2")]
    public void A_changed_member_affects_only_those_behind_it(string id, string parameter, string actions)
    {
        var cluster = Up(Group);
        var home = cluster.Where(0);
        Apply(cluster, Set(Group, id, parameter)).AssertAllRun();
        Assert.Equal((actions, home), (Actions(cluster), cluster.Where(2)));
    }

    [Theory]
    [InlineData("r2", "Stop r2")]
    [InlineData("r0 r2", "Stop r2, Stop r1, Stop r0, Start r1")]
    [InlineData("r0 r1 r2", "Stop r2, Stop r1, Stop r0")]
    public void Deleted_members_stop_in_reverse_order(string ids, string actions)
    {
        var cluster = Apply(Up(Group), Without(Group, ids.Split(' ')));
        Assert.Equal(actions, Actions(cluster));
        Assert.True(cluster.Coordinator().IsStable);
    }

    [Fact]
    public void An_orphan_stops_between_the_members_that_restart() => Assert.Equal(
        "Stop r2, Stop r1, Stop r0, Start r0=2, Start r2", Actions(Apply(Up(Group), Without(Set(Group, "r0"), "r1"))));

    [Fact]
    public void Orphans_on_different_nodes_stop_by_the_constraint_that_was_deleted_with_them()
    {
        var two = TestResources.Cluster(3, 1, 1);
        var cluster = Up(two with { Orders = [OrderConstraint.AfterAny(["g0"], "start", "g1", "start", true)] });
        Assert.NotEqual(cluster.Where(0), cluster.Where(1));
        Assert.Equal("Stop r1, Stop r0", Actions(Apply(cluster, Without(two, "r0", "r1"))));
    }

    [Fact]
    public void An_orphan_outlasts_its_user_that_is_deleted_next()
    {
        var cluster = Up(Unfenced(Group));
        cluster.Agents.Fault = (_, call) => call is { Action: AgentAction.Stop, Definition.Id: "r2" } ? Exit(1) : null;
        Apply(cluster, Without(Unfenced(Group), "r1"));
        Apply(cluster, Without(Unfenced(Group), "r1", "r2"));
        Assert.DoesNotContain("Stop r1", Actions(cluster.Run(10)), StringComparison.Ordinal);
    }

    [Fact]
    public void An_orphan_outlasts_its_user_that_is_renamed_next()
    {
        // The agents know only the first ids, so r3 is deleted to become the new id.
        var four = Unfenced(TestResources.Cluster(3, 3, 1));
        var cluster = Apply(Up(four), Without(four, "r3"));
        cluster.Agents.Fault = (_, call) => call is { Action: AgentAction.Stop, Resource: 2 or 3 } ? Exit(1) : null;
        var deleted = Without(four, "r1", "r3");
        Apply(cluster, deleted);
        Apply(cluster, Map(deleted, each => each.Id == "r2" ? each with { Id = "r3" } : each));
        Assert.DoesNotContain("Stop r1", Actions(cluster.Run(10)), StringComparison.Ordinal);
    }

    [Fact]
    public void An_orphan_stops_after_an_indirect_user_whose_order_is_removed_with_it()
    {
        var three = TestResources.Cluster(3, 1, 1, 1);
        var first = OrderConstraint.AfterAny(["g0"], "start", "g1", "start", true);
        var second = OrderConstraint.AfterAny(["g1"], "start", "g2", "start", true);
        var cluster = Up(three with { Orders = [first, second] });
        Assert.Matches("^Stop r[12], Stop r[12], Stop r0, Start", Actions(Apply(cluster, Without(three, "r0"))));
    }

    [Fact]
    public void An_orphan_outlasts_its_user_although_the_change_reverses_its_neighbours()
    {
        var two = Without(Group, "r1");
        var reversed = Map(two, each => each with { Id = each.Id == "r0" ? "r2" : "r0" });
        Assert.Equal("Stop r2, Stop r1, Stop r0, Start r2, Start r0", Actions(Apply(Up(Group), reversed)));
    }

    [Fact]
    public void A_user_that_is_stopping_keeps_its_prerequisite_although_their_order_is_removed()
    {
        var two = TestResources.Cluster(3, 1, 1);
        var cluster = Up(two with { Orders = [OrderConstraint.AfterAny(["g0"], "start", "g1", "start", true)] });
        cluster.Agents.Duration = call => call.Action == AgentAction.Stop ? TimeSpan.FromSeconds(6) : AgentWorld.Span;
        cluster.Command(0, OperatorAction.Disable, 0);
        Assert.Equal("Stop r1", Actions(Apply(cluster.Run(1), two)));
        Assert.Equal("Stop r1, Stop r0, Start r1", Actions(cluster.Run(3)));
    }

    [Fact]
    public void Resources_whose_former_orders_formed_a_cycle_both_stop()
    {
        var two = TestResources.Cluster(3, 1, 1);
        var forth = OrderConstraint.AfterAny(["g0"], "start", "g1", "start", true);
        var back = OrderConstraint.AfterAny(["g1"], "start", "g0", "start", true);
        var cluster = Up(two);
        Apply(cluster, two with { Orders = [forth with { Kind = OrderKind.Optional }, back] });
        Apply(cluster, two with { Groups = [.. two.Groups.Select(group => group with { Started = false })] });
        Assert.Matches("^Stop r[01], Stop r[01]$", Actions(cluster));
    }

    [Theory]
    [InlineData("n0")]
    [InlineData("n1")]
    public void A_deleted_resource_that_is_created_under_another_id_outlasts_its_failed_user(string userNode)
    {
        // The agents know only the first ids, so r2 is deleted to become the new id.
        var three = Set(Unfenced(TestResources.Cluster(3, 1, 1, 1)), "r0");
        var placed = three with
        {
            Orders = [OrderConstraint.AfterAny(["g0"], "start", "g1", "start", true)],
            Locations = [Prefer("g0", "n0"), Prefer("g1", userNode)],
        };
        var cluster = Up(placed);
        cluster.Agents.Fault = (node, call) => call switch
        {
            { Action: AgentAction.Stop, Definition.Id: "r1" } => Exit(1),
            { Action: AgentAction.Monitor, Definition: { Id: "r2", Parameters: [_] } } => Exit(node.Index == 0 ? 0 : 7),
            _ => null,
        };
        Apply(cluster, Without(three, "r0", "r1", "r2"));
        cluster.Agents.Calls.Clear();
        Apply(cluster, Set(Without(three, "r0", "r1"), "r2"));
        cluster.Command(0, OperatorAction.Disable, 0);
        Assert.Equal("", Actions(cluster.Run(5)));
        cluster.Agents.Kill(cluster.Where(1), 1);
        Assert.Equal("Stop r2=2", Actions(cluster.Run(6)));

        static LocationConstraint Prefer(string group, string node) =>
            new(group, [group], node, 100, Role.Unknown, LocationConstraint.Always, []);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_primary_of_a_clone_that_loses_its_roles_is_demoted(bool whileStopped)
    {
        var promotable = Clone(promoted: 1);
        var cluster = Up(promotable with
        {
            Locations = [new("l", ["g0"], "n0", 100, Role.Promoted, LocationConstraint.Always, [])],
        });
        var plain = Clone(promoted: 0);
        if (whileStopped)
        {
            foreach (var node in cluster.World.Nodes) node.Crash();
            cluster.World.ConfigurationOf = _ => plain;
            cluster.World.BootAll();
        }
        else
        {
            Apply(cluster, plain);
        }

        Assert.Equal("Demote r0", Actions(cluster.Run(6)));
        var demotion = cluster.Agents.Calls.Single(each => each.Call.Action == AgentAction.Demote);
        Assert.True(demotion.Call.Definition.IsPromotable);
        Assert.True(cluster.Coordinator().IsStable);

        static ClusterConfiguration Clone(int promoted) => TestResources.Cluster(
            3, ClusterProperties.Default, each => each with { CloneOptions = new(3, promoted, false, false) },
            group => group, 1);
    }

    [Fact]
    public void The_primary_of_a_clone_that_loses_its_roles_outlasts_a_user_that_cannot_stop()
    {
        var cluster = Up(Stack(promoted: 1, "promote") with
        {
            Locations = [new("l", ["g0"], "n0", 100, Role.Promoted, LocationConstraint.Always, [])],
        });
        cluster.Agents.Fault = (_, call) => call is { Action: AgentAction.Stop, Resource: 1 } ? Exit(1) : null;
        Assert.Equal("Stop r1", Actions(Apply(cluster, Stack(promoted: 0, "start")).Run(3)));

        static ClusterConfiguration Stack(int promoted, string first) => Unfenced(TestResources.Cluster(
            3, ClusterProperties.Default,
            each => each.Index == 0 ? each with { CloneOptions = new(3, promoted, false, false) } : each,
            group => group, 1, 1)) with
        {
            Orders = [OrderConstraint.AfterAny(["g0"], first, "g1", "start", true) with { RequireAll = true }],
            Colocations = [new("c", "g1", Role.Unknown, "g0", RoleOf(promoted), Score.Infinity, null, null, [])],
        };

        static Role RoleOf(int promoted) => promoted > 0 ? Role.Promoted : Role.Unknown;
    }

    [Fact]
    public void A_dry_run_restarts_the_user_of_an_orphan_once()
    {
        var cluster = Up(Group);
        cluster.Agents.Duration = call => call.Action == AgentAction.Stop ? TimeSpan.FromSeconds(9) : AgentWorld.Span;
        Apply(cluster, Without(Group, "r0"));
        var steps = cluster.Coordinator().Foresee(OperatorActionKind.Of(OperatorAction.Enable), default, 0);
        Assert.Equal(
            "Stop 0, Start 0, Start 1", string.Join(", ", steps?.Select(it => $"{it.Action} {it.Resource}") ?? []));
    }

    [Fact]
    public void A_stop_that_waits_for_the_failed_stop_of_an_orphan_is_no_passing_wait()
    {
        var cluster = Up(Unfenced(Group));
        cluster.Agents.Fault = (_, call) => call is { Action: AgentAction.Stop, Resource: 2 } ? Exit(1) : null;
        Apply(cluster, Without(Unfenced(Group), "r2"));
        cluster.Command(0, OperatorAction.Disable, 0);
        Assert.Equal("Stop r2", Actions(cluster.Run(5)));
        Assert.True(cluster.Coordinator().IsStable);
    }

    [Fact]
    public void Independent_resources_restart_in_parallel()
    {
        var eight = TestResources.Cluster(3, 1, 1, 1, 1, 1, 1, 1, 1);
        var cluster = Apply(Up(eight), eight.Resources.Aggregate(eight, (next, each) => Set(next, each.Id)));
        cluster.AssertAllRun();
        Assert.Matches(@"^(Stop r\d, ){8}(Start r\d=2(, )?){8}$", Actions(cluster));
    }

    [Fact]
    public void Nodes_that_start_with_another_file_stop_instances_as_they_were_started()
    {
        var cluster = Up(Set(Set(Group, "r1"), "r2"));
        foreach (var node in cluster.World.Nodes) node.Crash();
        var next = Without(Group, "r2");
        cluster.World.ConfigurationOf = _ => next;
        cluster.World.BootAll();
        Assert.Equal("Stop r2=2, Stop r1=2, Start r1", Actions(cluster.Run(6)));
    }

    [Fact]
    public void A_failed_stop_of_an_orphan_has_its_node_fenced()
    {
        var cluster = Up(Lone);
        cluster.Agents.Fault = (_, call) => call.Action == AgentAction.Stop ? Exit(1) : null;
        Apply(cluster, Without(Lone, "r0")).Run(5);
        Assert.True(cluster.Agents.ActiveOn(0).IsEmpty);
        Assert.Contains(
            cluster.World.Nodes.SelectMany(node => node.Raised).OfType<FenceWanted>(),
            wanted => wanted.Reason.Contains("could not stop the deleted r0", StringComparison.Ordinal));
    }

    [Fact]
    public void Without_fencing_a_failed_stop_blocks_its_prerequisites_until_the_orphan_is_stopped_by_hand()
    {
        var cluster = Up(Unfenced(Group));
        cluster.Agents.Fault = (_, call) => call is { Action: AgentAction.Stop, Resource: 2 } ? Exit(1) : null;
        Assert.Equal("Stop r2", Actions(Apply(cluster, Without(Unfenced(Group), "r1", "r2")).Run(10)));
        Assert.Contains("r2 could not be stopped", cluster.Coordinator().Warnings.First(), StringComparison.Ordinal);
        cluster.Agents.Kill(cluster.Where(2), 2);
        Assert.Equal("Stop r2, Stop r1", Actions(cluster.Run(6)));
        Assert.Empty(cluster.Coordinator().Warnings);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(6, false)]
    [InlineData(6, true)]
    public void Corrected_parameters_start_the_resource_without_a_cleanup(int code, bool failsEveryAction)
    {
        var cluster = Up(Unfenced(Lone));
        cluster.Agents.Fault = (_, call) =>
            call.Definition.Parameters.Count > 0 && (failsEveryAction || call.Action == AgentAction.Start)
                ? Exit(code)
                : null;
        Assert.True(Apply(cluster, Set(Unfenced(Lone), "r0")).Agents.ActiveOn(0).IsEmpty);
        Apply(cluster, Unfenced(Lone)).AssertAllRun();
    }

    [Fact]
    public void An_unmanaged_resource_is_restarted_only_when_it_is_managed_again()
    {
        var cluster = Up(Lone);
        cluster.Command(0, OperatorAction.Unmanage, 0);
        Assert.Equal("", Actions(Apply(cluster.Run(1), Set(Lone, "r0"))));
        cluster.AssertAllRun();
        cluster.Command(0, OperatorAction.Manage, 0);
        Assert.Equal("Stop r0, Start r0=2", Actions(cluster.Run(2)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void What_is_deleted_while_unmanaged_or_in_maintenance_mode_is_left_running(bool isMaintenance)
    {
        var cluster = Up(Lone);
        if (isMaintenance) Apply(cluster, Lone with { Properties = Lone.Properties with { MaintenanceMode = true } });
        else cluster.Command(0, OperatorAction.Unmanage, 0);
        Assert.Equal("", Actions(Apply(cluster.Run(1), Without(Lone, "r0"))));
        Assert.True(cluster.Coordinator().IsStable);
    }

    [Fact]
    public void The_maintenance_of_a_node_defers_the_stop_of_an_orphan()
    {
        var cluster = Up(Lone);
        var home = cluster.Where(0).Index;
        cluster.Command(0, OperatorAction.Maintenance, home);
        Assert.Equal("", Actions(Apply(cluster.Run(1), Without(Lone, "r0"))));
        cluster.Command(0, OperatorAction.Unmaintenance, home);
        Assert.Equal("Stop r0", Actions(cluster.Run(2)));
    }

    [Fact]
    public void A_renamed_resource_adopts_the_instance_that_its_probe_has_found()
    {
        var two = TestResources.Cluster(3, 1, 1);
        var cluster = Apply(Up(two), Without(two, "r1"));
        cluster.Agents.Fault = (node, call) =>
            call.Action == AgentAction.Monitor && cluster.Agents.ActiveOn(0).Contains(node) ? Exit(0) : null;
        Assert.Equal("Stop r1", Actions(Apply(cluster, Without(two, "r0"))));
    }

    [Fact]
    public void A_changed_target_role_overrides_an_earlier_command()
    {
        var cluster = Up(Lone);
        cluster.Command(0, OperatorAction.Enable, 0);
        Apply(cluster.Run(1), Lone with { Groups = [Lone.Groups[0] with { Started = false }] });
        cluster.Command(0, OperatorAction.Disable, 0);
        Assert.Equal("Stop r0, Start r0", Actions(Apply(cluster.Run(1), Lone)));
    }

    [Fact]
    public void An_instance_leaves_the_node_on_which_discovery_ends()
    {
        var cluster = Up(Lone);
        var home = Lone.NameOf(cluster.Where(0));
        Apply(cluster, Lone with
        {
            Locations = [new("l", ["g0"], home, Score.MinusInfinity, Role.Unknown, LocationConstraint.Never, [])],
        });
        Assert.NotEqual(home, Lone.NameOf(cluster.Where(0)));
    }

    private static ResourceCluster Up(ClusterConfiguration configuration)
    {
        var cluster = ResourceCluster.Up(configuration);
        cluster.Agents.Calls.Clear();
        return cluster;
    }

    private static ResourceCluster Apply(ResourceCluster cluster, ClusterConfiguration next)
    {
        cluster.World.ConfigurationOf = _ => next;
        foreach (var node in cluster.World.Nodes) node.Raise(new Reconfigured(next, 0));
        return cluster.Run(3);
    }

    /// <summary>Without monitors, and without the reloads that the agent declines.</summary>
    private static string Actions(ResourceCluster cluster) => string.Join(
        ", ",
        from each in cluster.Agents.Calls
        let resource = each.Call.Definition
        where each.Call.Action.ChangesState()
            || (each.Call.Action == AgentAction.Reload && resource.Parameters is [{ Key: "reloadable" }])
        select $"{each.Call.Action} {resource.Id}{string.Concat(resource.Parameters.Select(it => $"={it.Value}"))}");

    private static AgentReply Exit(int code) => new(0, AgentOutcome.Exited, code, "");

    private static ClusterConfiguration Unfenced(ClusterConfiguration cluster) =>
        cluster with { Properties = cluster.Properties with { FencingEnabled = false } };

    private static ClusterConfiguration Set(ClusterConfiguration cluster, string id, string parameter = "port") =>
        Map(cluster, each => each.Id == id ? each with { Parameters = [new(parameter, "2")] } : each);

    private static ClusterConfiguration Without(ClusterConfiguration cluster, params string[] ids) =>
        Map(cluster, each => ids.Contains(each.Id) ? null : each);

    private static ClusterConfiguration Map(ClusterConfiguration cluster, Func<Resource, Resource?> change)
    {
        var index = 0;
        var groups = cluster.Groups.Select(group => group with
        {
            Members = [.. group.Members.Select(change).OfType<Resource>().Select(it => it with { Index = index++ })],
        });
        return cluster with
        {
            Groups = [.. groups.Where(group => group.Members.Count > 0).Select((group, i) => group with { Index = i })],
        };
    }
}
