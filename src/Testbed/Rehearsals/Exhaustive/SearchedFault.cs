using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>A fault or a command with its target: one row and one column of an exhaustive rehearsal.</summary>
/// <param name="Name">For programs.</param>
internal sealed record SearchedFault(string Name, string Title)
{
    /// <summary>Steps of a scenario, without a trigger, that are undone by the repair.</summary>
    public IReadOnlyList<string> Lasting { get; init; } = [];

    /// <summary>Those that follow them at once, and end by themselves.</summary>
    public IReadOnlyList<string> Passing { get; init; } = [];

    /// <summary>False while it would make no difference, as the death of a resource that does not run.</summary>
    public Func<IFacts, bool> Applies { get; init; } = _ => true;

    /// <summary>Machines that are broken, so that a fence device which reboots them must not revive them.</summary>
    public NodeSet KeepsOff { get; init; }

    /// <summary>
    /// The one node that it keeps out of the cluster until the repair, see <see cref="NodeSymmetry"/>.
    /// </summary>
    public (string Kind, NodeId Node)? Removes { get; init; }

    /// <summary>What the operator wants stopped, which is no downtime.</summary>
    public RehearsedService? Disables { get; init; }

    /// <summary>How long it may go without an effect.</summary>
    public TimeSpan Latency { get; init; }
}
