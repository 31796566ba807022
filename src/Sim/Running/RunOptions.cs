using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>What may be different from one run of a scenario to another, besides its seed.</summary>
public sealed record RunOptions
{
    public static RunOptions Default { get; } = new();

    /// <summary>
    /// Builds a node's components for each new incarnation. Tests use it to substitute broken components.
    /// </summary>
    public Func<ClusterConfiguration, NodeId, Stack> BuildStack { get; init; } =
        (configuration, self) => Composition.Build(configuration, self);

    /// <summary>Creates the source of all random choices from the seed.</summary>
    public Func<ulong, IChoices> Choices { get; init; } = seed => new SeededChoices(seed);

    /// <summary>
    /// A planted fault: every disk reports a write as durable at once but persists it much later, like a drive with a
    /// write-back cache.
    /// </summary>
    public bool DisksLie { get; init; }

    /// <summary>The decision function for the copies of a database. Tests replace it to plant a bug.</summary>
    internal Func<CopyInput, CopyStep> CopyRules { get; init; } = Resources.CopyRules.Decide;

    /// <summary>A planted fault: a node sends wrong messages, so dropping a message does not count as a bug.</summary>
    internal bool HasFaultyPeer { get; init; }

    /// <summary>A planted fault: the given node crashes in the middle of the given step.</summary>
    public CrashPoint? CrashAt { get; init; }

    /// <summary>
    /// Makes the delivery order of the nodes' inputs a choice. If null, they are delivered when they are due.
    /// </summary>
    public Reordering? Reordering { get; init; }

    /// <summary>Receives entries of the trace as text.</summary>
    public ITraceWindow? Window { get; init; }

    /// <summary>Records every event with its cause, for later inspection.</summary>
    public bool Record { get; init; }

    /// <summary>
    /// Together with <see cref="Record"/>, also records how each event changed the state of the nodes. This is many
    /// times slower.
    /// </summary>
    public bool RecordChanges { get; init; }

    /// <summary>Called for every entry of the run's timeline, with the actual state at that moment.</summary>
    public Action<KeyEvent, Scenarios.IFacts>? OnKeyEvent { get; init; }

    /// <summary>False lets a run go on after something has failed, to see what else does.</summary>
    public bool StopAtFailure { get; init; } = true;

    /// <summary>
    /// False lets a run go on after a claim has failed, so that the meters, which measure metrics such as downtime, see
    /// the whole outage. A broken invariant still ends the run.
    /// </summary>
    public bool StopAtBrokenClaim { get; init; } = true;

    /// <summary>Returns true to end a run early. Whatever is still open then stays undecided.</summary>
    public Func<bool> IsGivenUp { get; init; } = () => false;

    /// <summary>How long a run goes on after it has failed, so that the consequences can be seen.</summary>
    public TimeSpan Aftermath { get; init; }

    /// <summary>The name of an exemption that is not granted, to show that it is needed.</summary>
    internal string? DeniedExemption { get; init; }

    /// <summary>
    /// Called for each change of the simulated world, in place of the meters. An observer ends the run by making
    /// <see cref="IsGivenUp"/> return true.
    /// </summary>
    internal Action<World, Scenarios.Aspect>? Observer { get; init; }

    /// <summary>Called for each change too. Unlike <see cref="Observer"/>, it leaves the run as it is.</summary>
    internal Action<World, Scenarios.Aspect>? Listener { get; init; }

    /// <summary>
    /// Whether a simulated operator applies remedies at the end. If false, a cluster that waits for an operator passes
    /// only if an exemption of invariant L1 (converges) covers the wait, as in the lab.
    /// </summary>
    internal bool HasOperator { get; init; } = true;

    /// <summary>Whether the result includes what each node waits for at the end, even if nothing has failed.</summary>
    internal bool KeepsLastStatus { get; init; }
}
