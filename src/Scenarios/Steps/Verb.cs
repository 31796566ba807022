using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// The action of a step, such as a fault or a command. Each verb has one file, which holds its record, its schema, how
/// it is parsed and written, how it is resolved when its step runs, what it does in terms of
/// <see cref="IFaultInjector"/>, and how it is undone. <see cref="StandardVerbs"/> lists them.
/// </summary>
public abstract record Verb
{
    public abstract VerbKind Kind { get; }

    /// <summary>How long the verb's effect lasts if its step has no <see cref="Step.For"/>.</summary>
    public virtual Lasting Lasts => Lasting.AtOnce;

    /// <summary>
    /// The capabilities that the verb needs. A test environment that lacks one rejects the scenario before the run.
    /// </summary>
    internal abstract IReadOnlyList<Act> RequiredOperations { get; }

    /// <summary>The part of the cluster that the concrete verb makes unavailable.</summary>
    internal virtual FailureDomain Domain => new(FailureDomainKind.Unknown);

    /// <summary>Returns the verbs that this one executes: only itself, unless it is a composite.</summary>
    internal virtual IEnumerable<Verb> GetParts(ClusterConfiguration cluster) => [this];

    /// <summary>Returns whether a later verb undoes this one. Used for <see cref="Lasting.UntilEnded"/>.</summary>
    public virtual bool IsEndedBy(Verb later) => false;

    /// <summary>
    /// Returns whether the verb, with its nodes resolved, has an effect. Null means that it affects each of those nodes
    /// that is up.
    /// </summary>
    internal virtual bool? HasEffectOn(IFacts facts) => null;

    /// <summary>
    /// For a fault that takes effect only on some occasion, returns whether that has happened by the end of the run.
    /// </summary>
    internal virtual bool HasTakenEffect(IFacts facts) => true;

    /// <summary>Writes the verb's value in the form that its <see cref="VerbKind"/> parses.</summary>
    internal abstract YamlNode Write(StepWriter steps);

    /// <summary>
    /// Resolves the verb when its step runs, replacing selectors with node names, and random times and partitions with
    /// fixed ones. The result always does the same thing, and can be written into a scenario as is. It is usually one
    /// verb, but is one per node if each node gets its own random time.
    /// </summary>
    internal virtual IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) => [this];

    /// <summary>Executes the verb.</summary>
    /// <param name="onDone">Must be called when the verb has ended.</param>
    internal abstract void Run(StepExecution run, Action onDone);
}

/// <summary>A verb that is carried out at once, and undone when <see cref="Step.For"/> has passed.</summary>
public abstract record DirectVerb : Verb
{
    /// <summary>Executes a concrete verb, and returns an action that undoes it.</summary>
    internal abstract Action Execute(IScenarioHost host);

    internal sealed override void Run(StepExecution run, Action onDone) => run.ExecuteForDuration(this, onDone);

    /// <summary>The undo action for verbs that cannot be undone.</summary>
    private protected static Action NoUndo { get; } = () => { };
}

/// <summary>How long the effect of a verb lasts, unless its step specifies a duration.</summary>
public enum Lasting
{
    /// <summary>The verb has no lasting effect.</summary>
    AtOnce,

    /// <summary>The effect lasts until the nodes that the verb took down have booted.</summary>
    UntilBoot,

    /// <summary>The effect lasts until a later verb undoes it, or the run ends.</summary>
    UntilEnded,
}
