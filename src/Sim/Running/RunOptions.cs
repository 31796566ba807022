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
    /// Builds a node's components anew for each of its incarnations; tests put broken ones among them.
    /// </summary>
    public Func<ClusterConfiguration, NodeId, Stack> BuildStack { get; init; } =
        (configuration, self) => Composition.Build(configuration, self);

    /// <summary>Decides everything that the world may decide.</summary>
    public Func<ulong, IChoices> Choices { get; init; } = seed => new SeededChoices(seed);

    /// <summary>
    /// Planted: every disk says "durable" at once and gets there much later, as drives with a write-back cache did.
    /// </summary>
    public bool DisksLie { get; init; }

    /// <summary>Planted: other decisions for the copies of a database.</summary>
    internal Func<CopyInput, CopyStep> CopyRules { get; init; } = Resources.CopyRules.Decide;

    /// <summary>Planted: a node sends wrong messages, so that it is no bug if one is dropped.</summary>
    internal bool HasFaultyPeer { get; init; }

    /// <summary>Planted: this node dies in the middle of this step.</summary>
    public CrashPoint? CrashAt { get; init; }

    /// <summary>Makes the order of what nodes get a choice; null: things happen when they are due.</summary>
    public Reordering? Reordering { get; init; }

    /// <summary>Takes entries of the trace as text.</summary>
    public ITraceWindow? Window { get; init; }

    /// <summary>Writes down every event with its cause, for a run that is to be looked at.</summary>
    public bool Record { get; init; }

    /// <summary>
    /// Beside <see cref="Record"/>: also writes down what each event changed in what the nodes hold. Many times slower.
    /// </summary>
    public bool RecordChanges { get; init; }

    /// <summary>Is told of every key event, with the truth at that moment.</summary>
    public Action<KeyEvent, Scenarios.IFacts>? OnKeyEvent { get; init; }

    /// <summary>False lets a run go on after something has failed, to see what else does.</summary>
    public bool StopAtFailure { get; init; } = true;

    /// <summary>
    /// False lets a run go on after a claim has failed, so that the meters see the whole outage. A broken invariant
    /// still ends it.
    /// </summary>
    public bool StopAtBrokenClaim { get; init; } = true;

    /// <summary>Ends a run before its time; what was open then stays undecided.</summary>
    public Func<bool> IsGivenUp { get; init; } = () => false;

    /// <summary>How long a run goes on after it has failed, so that the consequences can be seen.</summary>
    public TimeSpan Aftermath { get; init; }

    /// <summary>The name of an exemption that is not granted, to show that it is needed.</summary>
    internal string? DeniedExemption { get; init; }

    /// <summary>Measures each change in place of the meters, and ends the run by <see cref="IsGivenUp"/>.</summary>
    internal Action<World, Scenarios.Aspect>? Observer { get; init; }

    /// <summary>Is told of each change, and leaves the meters and the end of the run as they are.</summary>
    internal Action<World, Scenarios.Aspect>? Listener { get; init; }

    /// <summary>False leaves a wait for an operator to the exemptions of L1, as the lab does.</summary>
    internal bool HasOperator { get; init; } = true;

    /// <summary>The result has what each node waits for at the end, also if nothing has failed.</summary>
    internal bool KeepsLastStatus { get; init; }
}
