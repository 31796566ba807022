using System.Globalization;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>
/// A snapshot of what each node reports that it is waiting for, taken when something expected has failed to happen.
/// </summary>
internal sealed record Standstill(TimeSpan At, IReadOnlyList<NodeWaits> Nodes)
{
    // The facts about the machine that the status needs. A simulated machine has nothing to report.
    private static readonly MachineFacts Machine = new("simulated", Missing: [], Refused: []);

    /// <summary>Reads the status of each node between two events, as <c>ocf status</c> would there.</summary>
    public static Standstill Capture(World world)
    {
        List<NodeWaits> nodes = [.. world.Nodes.Select(node => ReadNodeWaits(world, node))];

        // A run with several sites has a second cluster, with its own simulation. Include its nodes too.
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
    public string? FindWaitReason(string id) => Nodes.SelectMany(node => node.StructuredWaits)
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

    /// <summary>Describes one node. Only a node that runs a resource manager reports waits.</summary>
    private static NodeWaits ReadNodeWaits(World world, SimNode node)
    {
        var name = world.Configuration.NameOf(node.Id);
        if (node.Stack is not { } stack)
            return new(name, node.HasPower ? "runs no daemon" : "has no power", Waits: [], Warnings: []);
        var frozenPrefix = node.IsFrozen ? "is frozen, and " : "";
        string[] warnings = [.. stack.Status.SelectMany(section => section.Warnings)];

        var status = node.HasManager
            ? StatusBuilder.Read(new HostFacts(stack, node.Date, Machine), node.Now).Details
            : null;
        if (status is null) return new(name, $"{frozenPrefix}runs", Waits: [], warnings);

        var state = frozenPrefix + DescribeView(world, status);
        var reportedWaits = status.Waits.Select(wait => $"{wait.Subject}: {wait.Reason}");
        var fencingWaits = status.Fencing.Where(line => line.Outcome == FenceLine.Pending)
            .Select(line => $"the fencing of {line.Target}{(line.Text == "" ? "" : $" ({line.Text})")}");
        string[] waits = [.. reportedWaits, .. fencingWaits];
        string[] allWarnings = [.. warnings, .. status.Mismatches, .. status.Concerns];
        return new(name, state, waits, allWarnings) { StructuredWaits = status.Waits };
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
/// <param name="State">Text that follows the node's name in a sentence, such as "has no power".</param>
internal sealed record NodeWaits(
    string Node, string State, IReadOnlyList<string> Waits, IReadOnlyList<string> Warnings)
{
    /// <summary>
    /// The entries of <c>Waits</c> that came from the status, as objects. Empty if this record was read from a file.
    /// </summary>
    public IReadOnlyList<WaitSummary> StructuredWaits { get; init; } = [];
}
