using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>Takes a snapshot of a world between two events, without changing it.</summary>
internal static class WorldSnapshotter
{
    /// <summary>
    /// The name of the line that shows the clock's offset. If a clock is wrong, this line differs in every snapshot.
    /// </summary>
    public const string ClockOffsetLineName = "clock ahead by";

    public static Moment Capture(World world)
    {
        var nodes = new List<NodeMoment>(world.Nodes.Length);
        foreach (var node in world.Nodes) nodes.Add(Capture(world, node));
        return new Moment(world.Simulation.EventCount, new TimeSpan(world.Simulation.Now), nodes);
    }

    public static NodeMoment Capture(World world, SimNode node)
    {
        var sections = new List<StateSection> { new("machine", DescribeMachine(world, node)) };
        for (var i = 0; i < node.Stack?.Components.Length; i++)
        {
            var state = new StateText(world.Configuration.NameOf);
            if (node.Stack.Components[i] is IDescribed described) described.Describe(state);
            sections.Add(new StateSection(node.Stack.Kinds[i].Role, state.Lines));
        }

        return new NodeMoment(node.Id, world.Configuration.NameOf(node.Id), sections);
    }

    private static IReadOnlyList<StateLine> DescribeMachine(World world, SimNode node)
    {
        var state = new StateText(world.Configuration.NameOf);
        state.Add("power", node.HasPower);
        var daemon = node switch
        {
            { IsRunning: false } => "does not run",
            { IsPaused: true } => "is frozen",
            _ => $"runs, incarnation {node.SimulatedIncarnation}",
        };
        state.Add("daemon", daemon);
        var ahead = (node.Now.Ticks - world.Simulation.Now) / (decimal)TimeSpan.TicksPerMillisecond;
        state.Add(ClockOffsetLineName, string.Create(CultureInfo.InvariantCulture, $"{ahead:0.###} ms"));
        state.Add("cannot reach", FindUnreachableNodes(world, node.Id));
        foreach (var resource in world.Configuration.Resources)
            if (world.Truth.IsPresent(resource.Index, node.Id))
                state.Add($"really runs {resource.Id}", true);
        return state.Lines;
    }

    private static NodeSet FindUnreachableNodes(World world, NodeId node)
    {
        var unreachable = NodeSet.Empty;
        foreach (var other in world.Configuration.AllNodes - node)
            if (!world.Network.AreConnected(node, other))
                unreachable += other;
        return unreachable;
    }
}
