using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>Takes a picture of a node's components. On the node's own thread, so that it shows one moment.</summary>
internal sealed class StatusWriter(RealNode node)
{
    private ClusterConfiguration Cluster => node.Configuration;

    /// <param name="isAsked">Whether the members have just been asked for what they run.</param>
    /// <param name="explained">The group whose places are to be explained; null for none.</param>
    public NodeStatus Take(Stack stack, bool isAsked, string? explained = null)
    {
        var isRemote = stack.Context.IsRemote;
        var view = isRemote ? stack.Of<RemoteAttachment>().View : stack.Of<IMembership>().View;
        var manager = stack.Of<IManager>();
        var knowsAll = view is not null && manager.KnowsAll && (isAsked || manager.IsCoordinator);
        return new NodeStatus(
            NodeStatus.CurrentFormat,
            Cluster.Name,
            Cluster.NameOf(node.Self),
            ConfiguredNodes(),
            view?.WithRemotes().IncarnationOf(node.Self) ?? 0,
            node.Clock.Now.Ticks / TimeSpan.TicksPerMillisecond,
            view is null ? null : Of(view),
            isRemote ? view is not null : stack.Of<IQuorum>().IsQuorate,
            manager.IsCoordinator,
            manager.IsStable,
            knowsAll,
            Names(manager.Standby),
            Fencing(stack) with { Devices = [.. stack.Of<IFenceDevices>().Health.Select(Device)] },
            Resources(stack, knowsAll ? view?.WithRemotes() : null),
            [.. Cluster.Groups.Select(group => Group(manager, group, knowsAll))],
            node.Missing,
            Counters())
        {
            Strangers = Strangers(stack),
            Maintenance = Names(manager.Maintenance),
            Bans = [.. LocationStatus.BansOf(Cluster, manager.Decisions)],
            Moves = [.. LocationStatus.MovesOf(Cluster, manager.Decisions)],
            Sections = stack.Status,
            Places = explained is not null && Cluster.FindGroupWith(explained) is >= 0 and var group
                ? [.. manager.WeighPlaces(group).Select(Place)]
                : [],
        };
    }

    private static string Word<T>(T value)
        where T : struct, Enum =>
        value.ToString().ToLowerInvariant();

    private PlaceStatus Place(PlaceVerdict verdict) =>
        new(Cluster.NameOf(verdict.Node), verdict.Text, verdict.Score);

    private static GroupStatus Group(IManager manager, ResourceGroup group, bool knowsAll) => new(
        group.Id, manager.IsDisabled(group.Index), knowsAll ? manager.WhyNotAsWanted(group.Index) : "")
    {
        Unmanaged = !manager.IsManaged(group.Index),
        InClone = group.CloneOptions is { } clone ? new($"{group.Id}-clone", false, clone.IsPromotable)
            : group.Instance is { Owner: var owner }
                ? new(owner.IsBundle ? owner.Id : $"{owner.Id}-clone", true, group.IsPromotable)
            : null,
    };

    private List<ConfiguredNode> ConfiguredNodes()
    {
        var nodes = new List<ConfiguredNode>();
        foreach (var each in Cluster.AllNodes)
            nodes.Add(new(Cluster.NameOf(each), each.Index, Cluster.RemoteNodes.Contains(each)));
        return nodes;
    }

    private string[] Strangers(Stack stack)
    {
        var text = new StrangerText(Cluster);
        return
        [
            .. stack.Of<IConfigurationComparison>().Differences.Select(text.Of),
            .. node.Network.Refused.Recent.Select(text.Of),
        ];
    }

    private string[] Names(NodeSet nodes) => nodes.Select(Cluster.NameOf);

    private ViewStatus Of(View view) => new(
        view.Id.Epoch,
        Cluster.NameOf(view.Id.Founder),
        [.. view.Members.Select(each =>
            new MemberStatus(Cluster.NameOf(each.Node), each.Incarnation, each.Born))],
        view.LastSeen,
        view.Level)
    {
        Remotes = Names(view.Remotes),
    };

    private FencingStatus Fencing(Stack stack)
    {
        var fencer = stack.Of<IFencing>();
        return new(
            Names(fencer.KnownOff),
            Names(fencer.Pending),
            fencer.Pending.IsEmpty ? "" : fencer.Reason,
            [.. FenceHistory.Of(stack).Select(line => new FencingEntryStatus(
                line.Target, line.Coordinator, line.Executor, line.Device, line.Attempt, line.Outcome, line.Text))]);
    }

    private FenceDeviceStatus Device(DeviceHealth health) => new(
        health.Device.Id,
        health.Device.Agent,
        health.AnsweredAt is { } at ? (long)(node.Clock.Now - at).TotalSeconds : null,
        health.Problem)
    {
        Targets = Names(health.Device.Targets),
    };

    /// <param name="view">The view whose members this node knows; null if it knows only itself.</param>
    private List<LocalResourceStatus> Resources(Stack stack, View? view)
    {
        var all = new List<LocalResourceStatus>();
        var manager = stack.Of<IManager>();
        var executor = stack.Of<IInstantiation>();
        foreach (var group in Cluster.Groups)
        {
            var name = group.Members.Count == 1 && group.Members[0].Id == group.Id ? "" : group.Id;
            foreach (var resource in group.Members)
            {
                all.Add(new LocalResourceStatus(
                    resource.Id, name, resource.Agent, Cluster.NameOf(node.Self),
                    Word(executor.StateOf(resource.Index)), executor.FailCountOf(resource.Index),
                    executor.ReasonOf(resource.Index))
                {
                    MigrationThreshold = resource.MigrationThreshold,
                    Degraded = executor.IsDegraded(resource.Index),
                    Failed = executor.FailedActionOf(resource.Index),
                });
                if (view is null) continue;
                foreach (var other in view.Nodes - node.Self)
                {
                    var status = manager.StatusOf(other, resource.Index);
                    all.Add(new LocalResourceStatus(
                        resource.Id, name, resource.Agent, Cluster.NameOf(other),
                        Word(status.State), status.FailCount, status.Reason ?? "")
                    {
                        Degraded = status.IsDegraded,
                        Failed = status.Failed,
                    });
                }
            }
        }

        return all;
    }

    private NodeCounters Counters()
    {
        var network = node.Network.Counters;
        var faults = new SortedDictionary<string, long>(StringComparer.Ordinal);
        foreach (var fault in Enum.GetValues<FrameFault>())
            if (network[fault] > 0)
                faults[Word(fault)] = network[fault];
        return new NodeCounters(
            node.Steps,
            network.Sent,
            network.Received,
            network.Unsent,
            network.Sessions,
            node.Pump.Refused,
            node.Clock.WorstLateness.TotalMilliseconds,
            node.Pump.IsRealtime,
            faults);
    }
}
