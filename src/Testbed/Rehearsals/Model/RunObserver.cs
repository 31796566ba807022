using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>Gives a rehearsal access to the state of one run, and ends the run when the cluster has settled.</summary>
internal sealed class RunObserver(IReadOnlyList<RehearsedService> services)
{
    private World? _world;
    private long _lastActivity;

    /// <summary>When a resource or a machine last changed.</summary>
    public TimeSpan LastActivity => new(_lastActivity);

    /// <summary>The reachable nodes that have quorum.</summary>
    public NodeSet Quorate => Reachable.Where(World.Truth.Beliefs.IsQuorate);

    /// <summary>The nodes that a reachable, quorate node has lost and does not know to be fenced.</summary>
    public NodeSet UncleanNodes =>
        Quorate.Select(GetUncleanNodesSeenBy).Aggregate(NodeSet.Empty, (all, each) => all | each);

    /// <summary>Whether a node whose network cable is unplugged has quorum.</summary>
    public bool HasUnpluggedNodeQuorum => !World.Network.Cables.Unplugged.Where(World.Truth.Beliefs.IsQuorate).IsEmpty;

    public NodeSet Reachable => World.Availability.Responsive;

    /// <summary>
    /// Whether two partitions have quorum. One may then fence the other when a timer ends, even if nothing changes in
    /// the meantime.
    /// </summary>
    public bool MayFenceLater
    {
        get
        {
            var beliefs = World.Truth.Beliefs;
            var running = World.Configuration.MemberNodes.Where(node => World.Nodes[node.Index].IsHealthy);
            var quorate = running.Where(beliefs.IsQuorate);
            return quorate.Select(node => beliefs.ViewOf(node)?.Nodes).Distinct().Count() > 1;
        }
    }

    private World World => _world ?? throw new InvariantViolation("the run has not begun");

    /// <summary>Returns options that attach this observer to a run, and end the run once it has settled.</summary>
    /// <param name="faultTime">A time by which the fault has happened.</param>
    /// <param name="quietTimeWhenUp">
    /// How long nothing must change for the run to end, while all services are up.
    /// </param>
    /// <param name="maxQuietTime">
    /// How long nothing must change while a service is down, or a fencing may still happen.
    /// </param>
    public RunOptions CreateRunOptions(TimeSpan faultTime, TimeSpan quietTimeWhenUp, TimeSpan maxQuietTime) => new()
    {
        StopAtFailure = false,
        Observer = Observe,
        // The simulator ends the run early as soon as this function returns true.
        IsGivenUp = () => HasSettled(faultTime, quietTimeWhenUp, maxQuietTime),
    };

    public bool IsUp(RehearsedService service) => World.Availability.IsServed(service.Id);

    public NodeSet GetServingNodesBefore(RehearsedService service, TimeSpan time) =>
        World.Availability.GetHistory(service.Id).GetNodesBefore(time.Ticks);

    /// <summary>Returns the intervals since the given time in which no node served the service, in ticks.</summary>
    public (long From, long Until)[] OutagesSince(RehearsedService service, TimeSpan time) =>
        World.Availability.GetOutagesSince(service.Id, time.Ticks);

    public void Observe(World world, Aspect changed)
    {
        _world = world;
        if ((changed & (Aspect.Resources | Aspect.Machines)) != 0) _lastActivity = world.Simulation.Now;
    }

    private NodeSet GetUncleanNodesSeenBy(NodeId node)
    {
        var beliefs = World.Truth.Beliefs;
        if (beliefs.ViewOf(node) is not { } view) return NodeSet.Empty;
        return World.Configuration.AllNodes - view.Nodes - view.Remotes - beliefs.KnownOffOn(node);
    }

    private bool HasSettled(TimeSpan faultTime, TimeSpan quietTimeWhenUp, TimeSpan maxQuietTime)
    {
        var quietTicks = World.Simulation.Now - Math.Max(faultTime.Ticks, _lastActivity);
        if (quietTicks < quietTimeWhenUp.Ticks) return false;
        var isBusy =
            World.Nodes.Any(node => node.IsBooting || (node.IsHealthy && node.Agents.IsRunningNonMonitorAction));
        if (isBusy) return false;
        return quietTicks >= maxQuietTime.Ticks || (services.All(IsUp) && !MayFenceLater);
    }
}
