using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// A fault or an operator's command with its target, such as the crash of n1. An exhaustive rehearsal tries such
/// faults in pairs, so each is one row and one column of its table of results.
/// </summary>
/// <param name="Name">The machine-readable name.</param>
internal sealed record SearchedFault(string Name, string Title)
{
    /// <summary>The scenario steps that inject the fault, without a trigger. They last until the repair.</summary>
    public IReadOnlyList<string> LastingSteps { get; init; } = [];

    /// <summary>Steps that immediately follow the lasting ones, and end by themselves.</summary>
    public IReadOnlyList<string> TransientSteps { get; init; } = [];

    /// <summary>
    /// Returns false while the fault would have no effect, such as the death of a resource that is not running.
    /// </summary>
    public Func<IFacts, bool> IsApplicable { get; init; } = _ => true;

    /// <summary>Machines that are broken, so that a fence device which reboots them must not revive them.</summary>
    public NodeSet NodesKeptOff { get; init; }

    /// <summary>
    /// The single node that the fault keeps out of the cluster until the repair. See <see cref="NodeSymmetry"/>.
    /// </summary>
    public (string Kind, NodeId Node)? RemovedNode { get; init; }

    /// <summary>The service that the operator stops on purpose, which does not count as downtime.</summary>
    public RehearsedService? DisabledService { get; init; }

    /// <summary>How long the fault may take to have an effect.</summary>
    public TimeSpan Latency { get; init; }
}
