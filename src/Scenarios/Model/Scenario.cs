using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// One scenario file, read and checked: a cluster, what happens to it, and what must hold meanwhile. Both worlds run
/// it as it stands; all chance is still in it as data (ranges, selectors, percentages) and is drawn by the runner.
/// </summary>
/// <param name="Seeds">The seeds that a run without further arguments takes.</param>
/// <param name="Limit">Virtual time at which a run ends, whatever is still open.</param>
/// <param name="Devices">How each simulated power switch behaves, by index in <c>Cluster.Fencing</c>.</param>
/// <param name="Clocks">By node index: how wrong that node's clock is.</param>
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
    /// <summary>By what its conditions were read, and its runs are judged.</summary>
    public required Testbed Testbed { get; init; }

    /// <summary>The testbed before the plug-ins of the cluster joined: by it the file can be read again.</summary>
    public Testbed? ReadWith { get; init; }

    /// <summary>What is known of the resource agents.</summary>
    public AgentModels Agents { get; init; } = new();

    /// <summary>Clients that use what the cluster runs.</summary>
    public IReadOnlyList<Workload> Workloads { get; init; } = [];

    /// <summary>Null if the file says what the cluster is; else <see cref="Cluster"/> is the smallest of all.</summary>
    public ClusterDraw? Drawn { get; init; }

    /// <summary>
    /// The file as it was read, with the cluster in place of the path of a cluster file. A copy of this record that
    /// was changed is something else than it.
    /// </summary>
    public string Text { get; init; } = "";

    /// <summary>The file's own text, and the cluster file that it names; null if it contains its cluster.</summary>
    internal (string Text, string ClusterFile)? Naming { get; init; }

    /// <summary>The newest protocol level of a node before its upgrade and after it, if the file names them.</summary>
    internal LevelRange? ProtocolLevels { get; init; }

    /// <summary>The cluster at another site of the arbitrated tickets; null if models stand for all of them.</summary>
    internal ClusterParts? OtherCluster { get; init; }

    /// <summary>Of a run of the one swarm: its places in <see cref="Testbed.Features"/>.</summary>
    internal IReadOnlyList<int> Features { get; init; } = [];

    /// <summary>Of a run whose cluster was drawn: the file that its seed generated.</summary>
    internal YamlMapping? Generated { get; init; }

    internal Func<ulong, Scenario>? GeneratedBy { get; init; }

    /// <summary>
    /// What a run with this seed is a run of: where the cluster is generated, each seed has its own, and where it is
    /// not, all have this one.
    /// </summary>
    public Scenario For(ulong seed) => GeneratedBy is null ? this : GeneratedBy(seed);
}

/// <summary>What a run of the scenario is meant to end with.</summary>
public enum Outcome
{
    /// <summary>Every claim holds.</summary>
    Pass,

    /// <summary>At least one claim fails: the scenario teaches what a bad configuration leads to.</summary>
    Fail,

    /// <summary>It is not known yet: an exploration, which is reported but not judged.</summary>
    Unknown,
}
