using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>Records where each service serves its clients during one run, and ends the run at rest.</summary>
internal sealed class DowntimeMeter
{
    private readonly IReadOnlyList<RehearsedService> _services;
    private readonly Dictionary<int, RehearsedService> _byResource;
    private readonly Dictionary<RehearsedService, List<(long At, NodeSet Nodes)>> _history;
    private readonly Dictionary<(int Resource, bool Demotes), NodeSet> _stopping = [];
    private KernelLocks? _locks;
    private World? _world;
    private long _lastActivity;

    public DowntimeMeter(IReadOnlyList<RehearsedService> services)
    {
        _services = services;
        _byResource = services.SelectMany(each => each.Members.Select(member => (member.Index, each))).ToDictionary();
        _history = services.ToDictionary(each => each, _ => new List<(long, NodeSet)> { (0, NodeSet.Empty) });
    }

    /// <summary>When a resource or a machine last changed.</summary>
    public TimeSpan LastActivity => new(_lastActivity);

    /// <summary>The healthy nodes that have quorum.</summary>
    public NodeSet Quorate => Reachable.Those(World.Truth.Beliefs.IsQuorate);

    /// <summary>The nodes that those have lost, and do not know to be fenced.</summary>
    public NodeSet Unconfirmed => Quorate.Select(node => World.Truth.Beliefs.ViewOf(node) is { } view
            ? World.Configuration.AllNodes - view.Nodes - view.Remotes - World.Truth.Beliefs.KnownOffOn(node)
            : NodeSet.Empty)
        .Aggregate(NodeSet.Empty, (all, each) => all | each);

    public bool IsUnpluggedQuorate => !World.Network.Cables.Unplugged.Those(World.Truth.Beliefs.IsQuorate).IsEmpty;

    public NodeSet Reachable { get; private set; }

    private World World => _world ?? throw new InvariantViolation("the run has not begun");

    /// <param name="earliest">The fault has happened by then.</param>
    /// <param name="hold">So long nothing must change while all services are up.</param>
    /// <param name="timeout">The same while one is down.</param>
    public RunOptions Options(TimeSpan earliest, TimeSpan hold, TimeSpan timeout) => new()
    {
        StopAtFailure = false,
        Observer = Observe,
        IsGivenUp = () => World.Simulation.Now - Math.Max(earliest.Ticks, _lastActivity) is var quiet
            && quiet >= hold.Ticks
            && !World.Nodes.Any(node => node.IsBooting || (node.IsHealthy && node.Agents.IsMoving))
            && (quiet >= timeout.Ticks || _services.All(IsUp)),
    };

    public bool IsUp(RehearsedService service) => !_history[service][^1].Nodes.IsEmpty;

    public NodeSet NodesBefore(RehearsedService service, TimeSpan time) =>
        _history[service].FindLast(each => each.At < time.Ticks).Nodes;

    /// <summary>The spans from then on in which no node has served it.</summary>
    public (long From, long Until)[] OutagesSince(RehearsedService service, TimeSpan time) =>
    [
        .. _history[service].Zip(_history[service].Skip(1).Select(each => each.At).Append(World.Simulation.Now))
            .Where(each => each.First.Nodes.IsEmpty && each.First.At >= time.Ticks)
            .Select(each => (each.First.At, each.Second)),
    ];

    public void Observe(World world, Aspect changed)
    {
        if (_world is null && _services.Any(service => service.UsesDlm)) _locks = new KernelLocks(world);
        _locks?.Observe();
        _world = world;
        if ((changed & (Aspect.Resources | Aspect.Machines)) != 0) _lastActivity = world.Simulation.Now;
        foreach (var (node, resource, action, _, _) in world.Truth.NewlyBegun)
        {
            var key = (resource, action is AgentAction.Demote or AgentAction.Promote);
            var nodes = _stopping.GetValueOrDefault(key);
            _stopping[key] = action is AgentAction.Stop or AgentAction.Demote ? nodes + node : nodes - node;
        }

        if ((changed & (Aspect.Machines | Aspect.Fencing | Aspect.Views | Aspect.Scenario)) != 0)
        {
            var cables = world.Network.Cables;
            Reachable = (world.Configuration.AllNodes - cables.Unplugged).Those(
                node => world.Nodes[node.Index] is { HasPower: true, IsHampered: false } && cables.HasRoute(node));
            foreach (var service in _services) Record(service);
        }

        foreach (var resource in world.Truth.Touched)
            if (_byResource.TryGetValue(resource, out var service))
                Record(service);
    }

    private void Record(RehearsedService service)
    {
        var nodes = NodeSet.Empty;
        for (var i = 0; i < service.Groups.Count; i++) nodes |= Serving(service.Groups[i], service.NeedsPrimary);
        if (service.UsesDlm && _locks is not null) nodes = nodes.Those(_locks.AreGrantedOn);
        var history = _history[service];
        if (history[^1].Nodes != nodes) history.Add((World.Simulation.Now, nodes));
    }

    /// <summary>A resource is of no use from the beginning of its stop or demotion.</summary>
    private NodeSet Serving(ResourceGroup group, bool needsPrimary)
    {
        var nodes = Reachable;
        for (var i = group.StartedMembers - 1; i >= 0; i--)
        {
            var index = group.Members[i].Index;
            nodes &= Steady((index, false), World.Truth.Resource(index).ActiveOn);
            if (needsPrimary) nodes &= Steady((index, true), World.Truth.Promotion(index).ActiveOn);
            if (needsPrimary && World.Truth.Replication(index) is { } copies) nodes &= copies.Acknowledging;
        }

        return nodes;
    }

    private NodeSet Steady((int, bool) key, NodeSet active) =>
        _stopping.TryGetValue(key, out var stopping) ? active - (_stopping[key] = stopping & active) : active;
}
