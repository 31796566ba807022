using System.Globalization;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// One cell of the gray failure matrix, which measures the failover of a dead node while another node is degraded. A
/// cell is defined by the kind of degradation, whether the degraded node is the coordinator, and the cluster size.
/// </summary>
internal sealed record GrayCell(GrayDegradation Degradation, bool IsCoordinator, int Nodes)
{
    /// <summary>
    /// The limit on views in a run: six per minute while the node is degraded, plus three for the start, the death and
    /// the return.
    /// </summary>
    public const int MaxViewsWithMajority = 12;

    /// <summary>
    /// The limit on views if the healthy nodes are not a majority. They then readmit the degraded node whenever it
    /// responds.
    /// </summary>
    public const int MaxViewsWithoutMajority = 36;

    /// <summary>
    /// How much longer a failover may take than in a cluster without a degraded node, if the healthy nodes are a
    /// majority.
    /// </summary>
    private static readonly TimeSpan Allowance = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The failover bound if the healthy nodes are not a majority. They may have to wait for the degraded node, which
    /// recovers at most a minute after the other node died, and may then have to boot.
    /// </summary>
    private static readonly TimeSpan BoundWithoutMajority = TimeSpan.FromSeconds(90);

    private static readonly int[] Sizes = [3, 5, 10];

    public static IReadOnlyList<GrayCell> All { get; } =
    [
        .. from degradation in GrayDegradation.All
           from nodes in Sizes
           from isCoordinator in new[] { true, false }
           select new GrayCell(degradation, isCoordinator, nodes),
    ];

    public string Role => IsCoordinator ? "coordinator" : "member";

    public string Name => $"{Degradation.Name}-{Role}-{Nodes}";

    /// <summary>The number of the degraded node. Node 1 is the coordinator of the first view.</summary>
    private int DegradedNode => IsCoordinator ? 1 : Nodes / 2 + 1;

    public int MaxViews => HasHealthyMajority ? MaxViewsWithMajority : MaxViewsWithoutMajority;

    /// <summary>Whether a majority remains without the degraded node and the dead one.</summary>
    private bool HasHealthyMajority => 2 * (Nodes - 2) > Nodes;

    /// <summary>Returns the longest failover that this cell allows.</summary>
    /// <param name="baseline">The p99 of the failover in a cluster of this size without a degraded node.</param>
    public TimeSpan GetFailoverBound(TimeSpan baseline) =>
        HasHealthyMajority ? baseline + Allowance : BoundWithoutMajority;

    /// <summary>Returns the text of this cell's scenario file, by filling in the placeholders of a template.</summary>
    /// <param name="failoverBound">The time that the failover may take.</param>
    public string ToScenarioText(SeedSet seeds, TimeSpan failoverBound)
    {
        // The last node is the one that dies. In the template, WAY is the kind of degradation, SICK the degraded node,
        // LOST the dead node, BOARDS the fence devices, and WELL the condition that some healthy node was fenced.
        var healthyNodeFencedConditions =
            Enumerable.Range(1, Nodes - 1).Where(node => node != DegradedNode).Select(node => $"fenced(n{node})");
        return EmbeddedScenario.ReadText("Matrix.gray.yaml")
            .Replace("FAULT", Degradation.Fault)
            .Replace("NAME", Name)
            .Replace("WAY", Degradation.Name)
            .Replace("WELL", string.Join(" or ", healthyNodeFencedConditions))
            .Replace("SICK", $"n{DegradedNode}")
            .Replace("LOST", $"n{Nodes}")
            .Replace("BOARDS", string.Join(", ", Enumerable.Range(1, Nodes).Select(FormatFenceDevice)))
            .Replace("COUNT", Nodes.ToString(CultureInfo.InvariantCulture))
            .Replace("SEEDS", seeds.ToString())
            .Replace("BOUND", TimeText.Write(RoundToMilliseconds(failoverBound)))
            .Replace("VIEWS", MaxViews.ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>
    /// Returns a node's fence device. Each node has its own, so that fencing one node does not wait for the fencing of
    /// another.
    /// </summary>
    private static string FormatFenceDevice(int node) =>
        $$"""{id: board-n{{node}}, agent: "sim:power-switch", targets: n{{node}}}""";

    private static TimeSpan RoundToMilliseconds(TimeSpan span) =>
        TimeSpan.FromMilliseconds(Math.Round(span.TotalMilliseconds));
}
