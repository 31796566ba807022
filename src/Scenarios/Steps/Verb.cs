using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// What a step does. A verb is one file: its record, its words for the schema, how it is read and written, what is
/// decided when its step runs, what it does in terms of <see cref="IActs"/>, and how that is undone. <see
/// cref="StandardVerbs"/> lists them.
/// </summary>
public abstract record Verb
{
    public abstract VerbKind Kind { get; }

    /// <summary>How long what it does stays in force, where its step has no <see cref="Step.For"/>.</summary>
    public virtual Lasting Lasts => Lasting.AtOnce;

    /// <summary>What it takes of a world. One that cannot do all of it refuses the scenario before the run.</summary>
    internal abstract IReadOnlyList<Act> Needs { get; }

    /// <summary>What the concrete verb takes from the cluster.</summary>
    internal virtual FailureDomain Domain => new(FailureDomainKind.Unknown);

    /// <summary>The verbs that it carries out: itself, unless it leads others.</summary>
    internal virtual IEnumerable<Verb> Parts(ClusterConfiguration cluster) => [this];

    /// <summary>Whether a later verb takes back what this one did, for <see cref="Lasting.UntilEnded"/>.</summary>
    public virtual bool IsEndedBy(Verb later) => false;

    /// <summary>Of a verb whose nodes are chosen. Null if it has an effect on each of them that is up.</summary>
    internal virtual bool? HasEffectOn(IFacts facts) => null;

    /// <summary>Whether a fault that waits for an occasion has had one by the end of the run.</summary>
    internal virtual bool HasShown(IFacts facts) => true;

    /// <summary>Its value, as its <see cref="VerbKind"/> reads it.</summary>
    internal abstract YamlNode Write(StepWriter steps);

    /// <summary>
    /// Makes it concrete in the moment in which its step runs: nodes by name, times and partitions as drawn. That does
    /// the same whenever it is carried out, and can be written into a scenario as it stands. Usually it is one verb; it
    /// is one for each node where each node draws a time of its own.
    /// </summary>
    internal virtual IReadOnlyList<Verb> Decide(NodeChooser choose) => [this];

    /// <param name="done">To be called when it has come to its end.</param>
    internal abstract void Run(StepRun run, Action done);
}

/// <summary>A verb that is carried out at once, and undone when <see cref="Step.For"/> has passed.</summary>
public abstract record DirectVerb : Verb
{
    /// <summary>Carries out a concrete verb, and gives back how to undo it.</summary>
    internal abstract Action Do(IStage stage);

    internal sealed override void Run(StepRun run, Action done) => run.DoFor(this, done);

    /// <summary>For what nothing undoes.</summary>
    private protected static Action Nothing { get; } = () => { };
}

/// <summary>How long what a verb did stays in force, unless its step says so.</summary>
public enum Lasting
{
    /// <summary>It is over in the moment in which it is done.</summary>
    AtOnce,

    /// <summary>Until the nodes that it took down have booted.</summary>
    UntilBoot,

    /// <summary>Until a later verb takes it back, or the run ends.</summary>
    UntilEnded,
}
