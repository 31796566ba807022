using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The simulated world, as the clients of a workload see it.</summary>
internal sealed class SimClientStage(World world) : IClientStage, IWorldPart
{
    public ClusterConfiguration Cluster => world.Configuration;

    public long Now => world.Simulation.Now;

    public IChoices Choices => world.Choices;

    public void Wake(long delay, IWorker worker) =>
        world.Simulation.Schedule(delay, new Occurrence(this, Code: 0, Content: worker));

    public void Happen(in Occurrence occurrence) => (occurrence.Content as IWorker)?.OnWake();

    public NodeId? DrawRunning(RandomSource random) => world.Nodes.DrawRunning(random)?.Id;

    public IClientLink Connect(NodeId node, IClient client) =>
        new Link(world.Nodes[node.Index], world.Nodes[node.Index].Clients.Connect(client));

    public void Note(NodeId node, ProgramTalked talked)
    {
        // Record the leave command, because it justifies stopping the resources on that node (invariant L2).
        if (talked.What is OrderGiven { Action: OperatorAction.Leave } order)
            world.Truth.Orders.Add(order.Action, Cluster.FindNode(order.Node) ?? node, subject: 0);
        world.Truth.Beliefs.Raised(node, talked);
    }

    public List<EntryHolder> HoldersOf(string key)
    {
        world.Truth.Changed |= Aspect.Operators;
        if (world.Holders.TryGetValue(key, out var holders)) return holders;
        holders = [];
        world.Holders.Add(key, holders);
        return holders;
    }

    public void ReportWrongAnswer(string offence) => world.ReportWrongAnswer(offence);

    public void Trace(string line) => world.Trace.World(Now, "client", node: null, line);

    private sealed class Link(SimNode node, ClientCall first) : IClientLink
    {
        public ulong Session => first.Session;

        public void Ask(ulong call, ClientRequest request, long delay = 0) =>
            node.Schedule(delay, NodeInput.Command, number: 0, request with { Call = first with { Number = call } });

        public void End(ulong call, bool hasDied = false) =>
            node.Schedule(delay: 0, NodeInput.Command, number: 0, new CallEnded(first with { Number = call }, hasDied));

        public void Close() => node.Clients.Disconnect(first);
    }
}
