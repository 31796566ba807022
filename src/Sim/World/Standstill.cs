using System.Globalization;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>
/// A snapshot of what each node reports that it is waiting for, taken when something expected has failed to happen.
/// </summary>
internal sealed record Standstill(TimeSpan At, IReadOnlyList<NodeWaits> Nodes)
{
    private static readonly MachineFacts Machine = new("simulated", Missing: [], Refused: []);

    /// <summary>Reads the status of each node between two events, as <c>ocf status</c> would there.</summary>
    public static Standstill Capture(World world)
    {
        List<NodeWaits> nodes = [.. world.Nodes.Select(node => ReadNodeWaits(world, node))];
        if (world.Sites?.OtherCluster is { } other)
        {
            other.World.Simulation.AdvanceTimeTo(world.Simulation.Now);
            nodes.AddRange(
                from node in other.World.Nodes
                let waits = ReadNodeWaits(other.World, node)
                select waits with { Node = $"{waits.Node} at {other.Name}" });
        }

        return new(new TimeSpan(world.Simulation.Now), nodes);
    }

    /// <summary>Returns the planner's reason why a resource or group is waiting; null if it is not waiting.</summary>
    public string? FindWaitReason(string id) => Nodes.SelectMany(node => node.Obstacles)
        .Where(wait => wait.Subject == id).Select(wait => wait.Reason).FirstOrDefault();

    public IEnumerable<string> FormatLines()
    {
        yield return string.Create(CultureInfo.InvariantCulture, $"the nodes at {At.TotalSeconds:F3} s:");
        var width = Nodes.Max(node => node.Node.Length);
        foreach (var (node, state, waits, warnings) in Nodes)
        {
            yield return $"  {node.PadRight(width)}  {state}";
            foreach (var wait in waits) yield return $"  {"".PadRight(width)}  waits: {wait}";
            foreach (var warning in warnings) yield return $"  {"".PadRight(width)}  warns: {warning}";
        }
    }

    private static NodeWaits ReadNodeWaits(World world, SimNode node)
    {
        var name = world.Configuration.NameOf(node.Id);
        if (node.Stack is not { } stack)
            return new(name, node.HasPower ? "runs no daemon" : "has no power", Waits: [], Warnings: []);
        var frozenPrefix = node.IsFrozen ? "is frozen, and " : "";
        string[] warnings = [.. stack.Status.SelectMany(section => section.Warnings)];

        if (!node.HasManager
            || StatusBuilder.Read(new HostFacts(stack, node.Date, Machine), node.Now).Details is not { } status)
            return new(name, $"{frozenPrefix}runs", Waits: [], warnings);
        var fencing = status.Fencing.Where(line => line.Outcome == FenceLine.Pending)
            .Select(line => $"the fencing of {line.Target}{(line.Text == "" ? "" : $" ({line.Text})")}");
        return new(
            name, frozenPrefix + DescribeView(world, status),
            [.. status.Waits.Select(wait => $"{wait.Subject}: {wait.Reason}"), .. fencing],
            [.. warnings, .. status.Mismatches, .. status.Concerns]) { Obstacles = status.Waits };
    }

    private static string DescribeView(World world, StatusDetails status)
    {
        if (status.View is not { } view) return "has no view";
        var members = string.Join(", ", (view.Nodes | view.Remotes).Select(world.Configuration.NameOf));
        return $"{(status.IsCoordinator ? "coordinates" : "is in")} the view of {members}, "
            + (status.IsQuorate ? "with quorum" : "without quorum");
    }
}

/// <summary>What one node is waiting for, with its state and its warnings.</summary>
/// <param name="State">Text that continues a sentence after the node's name, as each warning does.</param>
internal sealed record NodeWaits(
    string Node, string State, IReadOnlyList<string> Waits, IReadOnlyList<string> Warnings)
{
    /// <summary>
    /// The waits in structured form, as in the status. A report that was read from a file has only their text.
    /// </summary>
    public IReadOnlyList<WaitSummary> Obstacles { get; init; } = [];
}
