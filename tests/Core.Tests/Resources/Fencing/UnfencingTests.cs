using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

public sealed class UnfencingTests
{
    private static readonly NodeId Self = new(0);

    [Fact]
    public void Storage_is_given_back_when_nothing_is_left_and_used_by_the_next_incarnation()
    {
        var node = Start();
        Answer(node, PowerOutcome.Off);
        Assert.Equal(StorageAccess.Cut, Assert.Single(node.Take<StorageChanged>()).Access);
        Assert.Empty(node.Take<PowerCall>());
        node.Deliver(new StorageUnused());
        Answer(node, PowerOutcome.On, PowerAction.On);
        Assert.Single(node.Take<StorageLifeOver>());
        Assert.Empty(node.Take<StorageChanged>());

        var next = Start();
        Answer(next, PowerOutcome.On);
        Assert.Equal(StorageAccess.Open, Assert.Single(next.Take<StorageChanged>()).Access);
    }

    [Fact]
    public void A_resource_that_keeps_its_node_fenced_is_reported_until_it_has_stopped()
    {
        var cluster = TestConfiguration.Of(3, new QuorumOptions());
        cluster = cluster with { Fencing = [cluster.Fencing[0] with { Cuts = FencingScope.Storage }] };
        var unfencing = new Unfencing(Self, cluster);
        var node = new ComponentBench(unfencing, Self).Deliver(new Started(1, []));
        Answer(node, PowerOutcome.Off);

        node.Deliver(new StorageStillUsed("app"));
        Assert.Contains(unfencing.Warnings, warning => warning.Contains("app cannot be stopped"));

        node.Deliver(new StorageStillUsed(null));
        Assert.DoesNotContain(unfencing.Warnings, warning => warning.Contains("app"));
    }

    /// <summary>An order to cut it off may be carried out after the coordinator has given it up.</summary>
    [Fact]
    public void An_incarnation_that_loses_its_storage_ends()
    {
        var node = Start();
        Answer(node, PowerOutcome.On);
        node.Deliver(new QuorumDecided(View(2, 0, 1, 2), true));
        Answer(node, PowerOutcome.Unknown);
        Assert.Empty(node.Take<StorageLifeOver>());
        node.Deliver(new QuorumDecided(View(3, 0, 1), true));
        Answer(node, PowerOutcome.Off);
        Assert.Single(node.Take<StorageLifeOver>());
    }

    [Fact]
    public void Nothing_starts_while_a_device_does_not_answer_and_it_is_asked_again()
    {
        var node = Start();
        Answer(node, PowerOutcome.Unknown);
        Assert.Equal(StorageAccess.Unclear, Assert.Single(node.Take<StorageChanged>()).Access);
        node.Deliver(Assert.Single(node.Take<AccessDue>()));
        Answer(node, PowerOutcome.On);
        Assert.Equal(StorageAccess.Open, Assert.Single(node.Take<StorageChanged>()).Access);
    }

    /// <summary>Else the resources behind the slower device would seem to run twice, and be restarted.</summary>
    [Fact]
    public void A_cut_is_told_when_all_devices_have_answered()
    {
        var cluster = TestConfiguration.Of(3, new QuorumOptions());
        var device = cluster.Fencing[0] with { Cuts = FencingScope.Storage };
        cluster = cluster with { Fencing = [device, device with { Index = 1, Id = "other" }] };
        var node = new ComponentBench(new Unfencing(Self, cluster), Self).Deliver(new Started(1, []));
        foreach (var call in node.Take<PowerCall>()) node.Deliver(new PowerReply(call.Id, PowerOutcome.Off, ""));
        Assert.Equal([0, 2], node.Take<StorageChanged>().Select(changed => changed.CutBy.Count));
    }

    /// <summary>Else a node that was fenced in between reports its old role, and the new primary is demoted.</summary>
    [Fact]
    public void A_check_from_before_the_node_joined_does_not_count()
    {
        var node = Start(joins: false);
        Answer(node, PowerOutcome.On);
        node.Deliver(new QuorumDecided(View(1, 0, 1, 2), true));
        Assert.Empty(node.Take<StorageChanged>());
        Answer(node, PowerOutcome.On);
        Assert.Equal(StorageAccess.Open, Assert.Single(node.Take<StorageChanged>()).Access);
    }

    /// <summary>Else it undoes an attempt to fence it, and the others see an incarnation vanish.</summary>
    [Fact]
    public void A_node_unfences_itself_once_it_has_quorum_and_announces_its_restart()
    {
        var node = Start(joins: false);
        Answer(node, PowerOutcome.Off);
        node.Deliver(new StorageUnused());
        var view = View(1, 0, 1, 2);
        node.Deliver(new ViewInstalled(new View(view.Id, view.Members, view.LastSeen, FeatureLevel.StorageRestarts)));
        Assert.Empty(node.Deliver(new QuorumDecided(view, false)).Take<PowerCall>());

        Answer(node.Deliver(new QuorumDecided(view, true)), PowerOutcome.On, PowerAction.On);
        Assert.Single(node.Take<StorageRestart>());
        Assert.Single(node.Deliver(new RestartDue()).Take<StorageLifeOver>());
    }

    /// <summary>It may need the fenced network to join.</summary>
    [Fact]
    public void A_node_that_finds_no_quorum_unfences_itself_in_the_end()
    {
        var node = Start(joins: false);
        Answer(node, PowerOutcome.Off);
        node.Deliver(new StorageUnused());
        Answer(node.Deliver(Assert.Single(node.Take<JoinOverdue>())), PowerOutcome.On, PowerAction.On);
        Assert.Single(node.Take<StorageLifeOver>());
    }

    [Fact]
    public void An_unfenced_incarnation_of_a_pair_does_not_fence_its_peer()
    {
        var cluster = TestConfiguration.Of(2, new QuorumOptions(true, true));
        var (device, view) = (cluster.Fencing[0] with { Cuts = FencingScope.Storage }, View(1, 0));
        var node = new ComponentBench(new Fencer(Self, cluster with { Fencing = [device] }), Self)
            .Deliver(new Started(1, [])).Deliver(new QuorumDecided(view, true))
            .Deliver(new StorageChanged(StorageAccess.Cut, [device]))
            .Deliver(new FenceExecute(view.Id, 1, new NodeId(1), 1, device.Id, 1));
        Answer(node, PowerOutcome.On);
        Assert.Contains("itself fenced", Assert.Single(node.Take<FenceExecuted>()).Text);
        Assert.Empty(node.Take<PowerCall>());
    }

    private static ComponentBench Start(bool joins = true)
    {
        var cluster = TestConfiguration.Of(3, new QuorumOptions());
        cluster = cluster with { Fencing = [cluster.Fencing[0] with { Cuts = FencingScope.Storage }] };
        var node = new ComponentBench(new Unfencing(Self, cluster), Self)
            .Deliver(new Started(1, []) { Level = FeatureLevel.StorageRestarts });
        Assert.Equal(StorageAccess.Asked, Assert.Single(node.Take<StorageChanged>()).Access);
        if (!joins) return node;
        node.Take<PowerCall>();
        return node.Deliver(new QuorumDecided(View(1, 0, 1, 2), true));
    }

    private static void Answer(
        ComponentBench node, PowerOutcome outcome, PowerAction expected = PowerAction.Check)
    {
        var call = Assert.Single(node.Take<PowerCall>());
        Assert.Equal((expected, Self), (call.Action, call.Target));
        node.Deliver(new PowerReply(call.Id, outcome, ""));
    }
}
