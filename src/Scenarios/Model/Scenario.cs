using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A parsed and validated scenario file: a cluster, what happens to it, and what must hold meanwhile. The simulator and
/// the lab both run it unchanged. Random choices (ranges, selectors, percentages) are still unresolved here, and the
/// runner makes them.
/// </summary>
/// <param name="Seeds">The seeds to run if no others are given.</param>
/// <param name="Limit">Virtual time at which a run ends, whatever is still open.</param>
/// <param name="Devices">How each simulated power switch behaves, by index in <c>Cluster.Fencing</c>.</param>
/// <param name="Clocks">The error of each node's clock, by node index.</param>
public sealed record Scenario(
    string FileName,
    string Name,
    string Summary,
    IReadOnlyList<string> Tags,
    SeedSet Seeds,
    TimeSpan Limit,
    Outcome Outcome,
    ClusterConfiguration Cluster,
    IReadOnlyList<DeviceModel> Devices,
    NetworkModel Network,
    IReadOnlyList<ClockModel> Clocks,
    IReadOnlyList<Step> Steps,
    Expectations Expect)
{
    /// <summary>The testbed with which the scenario's conditions were parsed and its runs are checked.</summary>
    public required Testbed Testbed { get; init; }

    /// <summary>
    /// The testbed before the cluster's plug-ins were added, with which the file can be parsed again.
    /// </summary>
    public Testbed? ReadWith { get; init; }

    /// <summary>The models of the resource agents.</summary>
    public AgentModels Agents { get; init; } = new();

    /// <summary>Clients that use what the cluster runs.</summary>
    public IReadOnlyList<Workload> Workloads { get; init; } = [];

    /// <summary>
    /// How the cluster is generated, or null if the file defines it. If set, <see cref="Cluster"/> is the smallest
    /// cluster that can be generated.
    /// </summary>
    public ClusterDraw? Drawn { get; init; }

    /// <summary>
    /// The text that was parsed, with the cluster inlined in place of the path of a cluster file. The text does not
    /// reflect changes made to a copy of this record.
    /// </summary>
    public string Text { get; init; } = "";

    /// <summary>The file's own text, and the cluster file that it names; null if it contains its cluster.</summary>
    internal (string Text, string ClusterFile)? ExternalClusterSource { get; init; }

    /// <summary>The newest protocol level of a node before its upgrade and after it, if the file names them.</summary>
    internal LevelRange? ProtocolLevels { get; init; }

    /// <summary>
    /// In a scenario with tickets, the cluster that is simulated in full at another site. Null if all other sites are
    /// represented by simple models.
    /// </summary>
    internal ClusterParts? OtherCluster { get; init; }

    /// <summary>For a run of the swarm, the indices of its features in <see cref="Testbed.Features"/>.</summary>
    internal IReadOnlyList<int> FeatureIndexes { get; init; } = [];

    /// <summary>For a run with a generated cluster, the file that its seed generated.</summary>
    internal YamlMapping? GeneratedFile { get; init; }

    /// <summary>Generates the scenario for a seed; null if the file defines the cluster.</summary>
    internal Func<ulong, Scenario>? Generator { get; init; }

    /// <summary>
    /// Returns the scenario to run for a seed: a generated one if the cluster is generated, and otherwise this one.
    /// </summary>
    public Scenario For(ulong seed) => Generator is null ? this : Generator(seed);
}

/// <summary>The expected outcome of running a scenario.</summary>
public enum Outcome
{
    /// <summary>Every claim holds.</summary>
    Pass,

    /// <summary>At least one claim fails: the scenario teaches what a bad configuration leads to.</summary>
    Fail,

    /// <summary>
    /// The outcome is not known yet. The scenario is exploratory, so its result is reported but not checked.
    /// </summary>
    Unknown,
}
