using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The simulated world, as the clients of a workload see it.</summary>
internal sealed class SimClientStage(World world) : IClientEnvironment, IWorldPart
{
    public ClusterConfiguration Cluster => world.Configuration;

    public long Now => world.Simulation.Now;

    public IChoices Choices => world.Choices;

    public void ScheduleWake(long delay, ITimerTarget worker) =>
        world.Simulation.Schedule(delay, new ScheduledEvent(this, Code: 0, Content: worker));

    public void HandleEvent(in ScheduledEvent scheduledEvent) => (scheduledEvent.Content as ITimerTarget)?.OnWake();

    public NodeId? PickRunningNode(RandomSource random) => world.Nodes.PickRunningMember(random)?.Id;

    public IClientConnection Connect(NodeId node, IClient client) =>
        new Link(world.Nodes[node.Index], world.Nodes[node.Index].Clients.Connect(client));

    public void RecordExchange(NodeId node, ProgramTalked exchange)
    {
        // Record the leave command, because it justifies stopping the resources on that node (invariant L2).
        if (exchange.What is OrderGiven { Action: OperatorAction.Leave } order)
            world.Truth.CommandRecorder.Record(order.Action, Cluster.FindNode(order.Node) ?? node, subject: 0);
        world.Truth.Beliefs.OnEventRaised(node, exchange);
    }

    public List<EntryHolder> HoldersOf(string key)
    {
        // The caller may modify the returned list, so tell the checkers that there may be a change.
        world.Truth.ChangedAspects |= Aspect.Operators;
        if (world.Holders.TryGetValue(key, out var holders)) return holders;
        holders = [];
        world.Holders.Add(key, holders);
        return holders;
    }

    public void ReportWrongAnswer(string description) => world.ReportWrongAnswer(description);

    public void Trace(string line) => world.Trace.AddWorldEvent(Now, "client", node: null, line);

    /// <summary>
    /// A client's connection to a simulated node. Each call copies the session from <paramref name="initialCall"/>, and
    /// has its own number.
    /// </summary>
    private sealed class Link(SimNode node, ClientCall initialCall) : IClientConnection
    {
        public ulong Session => initialCall.Session;

        public void Send(ulong call, ClientRequest request, long delay = 0) =>
            node.Schedule(
                delay, NodeInput.Command, number: 0, request with { Call = initialCall with { Number = call } });

        public void EndCall(ulong call, bool hasDied = false) =>
            node.Schedule(
                delay: 0, NodeInput.Command, number: 0, new CallEnded(initialCall with { Number = call }, hasDied));

        public void Close() => node.Clients.Disconnect(initialCall);
    }
}
