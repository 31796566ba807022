using System.Globalization;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// A cell of the matrix: how a node is degraded, whether it coordinates, and how many nodes there are.
/// </summary>
internal sealed record GrayCell(GrayWay Way, bool IsCoordinator, int Nodes)
{
    /// <summary>Six a minute while the node is degraded, and three for the start, the death and the return.</summary>
    public const int UsualViews = 12;

    /// <summary>Where the healthy nodes are no majority, they take the degraded node in whenever it answers.</summary>
    public const int ViewsWithoutMajority = 36;

    /// <summary>
    /// How much longer than in a quiet cluster a failover may take if the healthy nodes are a majority.
    /// </summary>
    private static readonly TimeSpan Allowance = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The bound where the healthy nodes are no majority. They may have to wait for the degraded node, which is healthy
    /// again a minute after the other one died at the latest, and may have to boot.
    /// </summary>
    private static readonly TimeSpan WithoutMajority = TimeSpan.FromSeconds(90);

    private static readonly int[] Sizes = [3, 5, 10];

    public static IReadOnlyList<GrayCell> All { get; } =
    [
        .. from way in GrayWay.All
           from nodes in Sizes
           from isCoordinator in new[] { true, false }
           select new GrayCell(way, isCoordinator, nodes),
    ];

    public string Role => IsCoordinator ? "coordinator" : "member";

    public string Name => $"{Way.Name}-{Role}-{Nodes}";

    /// <summary>The first node coordinates the first view.</summary>
    private int Degraded => IsCoordinator ? 1 : Nodes / 2 + 1;

    public int MaxViews => HasHealthyMajority ? UsualViews : ViewsWithoutMajority;

    private bool HasHealthyMajority => 2 * (Nodes - 2) > Nodes;

    /// <param name="quiet">The p99 of the failover in a quiet cluster of that size.</param>
    public TimeSpan BoundFor(TimeSpan quiet) => HasHealthyMajority ? quiet + Allowance : WithoutMajority;

    /// <summary>The scenario of this cell as a plain file.</summary>
    /// <param name="within">The time that the failover may take.</param>
    public string Write(SeedSet seeds, TimeSpan within)
    {
        var healthy = Enumerable.Range(1, Nodes - 1).Where(node => node != Degraded).Select(node => $"fenced(n{node})");
        return EmbeddedScenario.Text("Matrix.gray.yaml")
            .Replace("FAULT", Way.Fault)
            .Replace("NAME", Name)
            .Replace("WAY", Way.Name)
            .Replace("WELL", string.Join(" or ", healthy))
            .Replace("SICK", $"n{Degraded}")
            .Replace("LOST", $"n{Nodes}")
            .Replace("BOARDS", string.Join(", ", Enumerable.Range(1, Nodes).Select(Board)))
            .Replace("COUNT", Nodes.ToString(CultureInfo.InvariantCulture))
            .Replace("SEEDS", seeds.ToString())
            .Replace("BOUND", TimeText.Write(Rounded(within)))
            .Replace("VIEWS", MaxViews.ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>Each node has its own, so that the order to fence one node does not wait for that of another.</summary>
    private static string Board(int node) =>
        $$"""{id: board-n{{node}}, agent: "sim:power-switch", targets: n{{node}}}""";

    private static TimeSpan Rounded(TimeSpan span) => TimeSpan.FromMilliseconds(Math.Round(span.TotalMilliseconds));
}
