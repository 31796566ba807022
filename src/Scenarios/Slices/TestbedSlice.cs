using Ocf.Hosting;

namespace Ocf.Scenarios;

/// <summary>
/// The facts, metrics, invariants and verbs that one component adds to the <see cref="Testbed"/>. Each component
/// declares its slice in a folder of its name. The scenario readers, the reference page, the reports, the simulator and
/// the lab all loop over the slices.
/// </summary>
/// <param name="Name">The component's role.</param>
public sealed record TestbedSlice(string Name)
{
    /// <summary>The component itself, if it is not built into Ocf.</summary>
    public ComponentKind? Component { get; init; }

    /// <summary>The facts about the component that conditions can query.</summary>
    public IReadOnlyList<Fact> Facts { get; init; } = [];

    /// <summary>The metrics that runs measure for the component.</summary>
    public IReadOnlyList<Metric> Metrics { get; init; } = [];

    /// <summary>The invariants of the component.</summary>
    public IReadOnlyList<Promise> Promises { get; init; } = [];

    /// <summary>The coverage points that tests should reach in the component.</summary>
    public IReadOnlyList<Probe> Probes { get; init; } = [];

    /// <summary>The status changes of the component that appear in the timeline of a run.</summary>
    public IReadOnlyList<Telling> Story { get; init; } = [];

    /// <summary>The types of raised events that the slice's checkers and probes observe.</summary>
    public IReadOnlyList<Type> Observes { get; init; } = [];

    /// <summary>The verbs with which steps act on the component.</summary>
    public IReadOnlyList<VerbKind> Verbs { get; init; } = [];

    /// <summary>The kinds of workload that use the component.</summary>
    public IReadOnlyList<WorkloadKind> Workloads { get; init; } = [];

    /// <summary>
    /// The features that the slice adds to the swarm, besides its workloads and the faults of its verbs.
    /// </summary>
    internal IReadOnlyList<Feature> Features { get; init; } = [];

    /// <summary>The programs that run beside the daemon on each simulated machine.</summary>
    internal INodePrograms? Programs { get; init; }
}

/// <summary>
/// A marker interface for programs that a scenario passes to the simulator. Only the simulator knows how to run them.
/// </summary>
internal interface INodePrograms;
