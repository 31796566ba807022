using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// One execution of a verb by a step. Resolves the verb's random choices, applies it to the host (the simulator or the
/// lab), and undoes it when its duration has passed.
/// </summary>
/// <param name="step">The step that the verb belongs to.</param>
/// <param name="loopNode">The current node inside <c>rolling</c>.</param>
/// <param name="duration">
/// The time after which the verb is undone. Null if it is never undone, or undoes itself.
/// </param>
internal sealed class StepExecution(
    IScenarioHost host, Step step, RandomSource random, NodeId loopNode, SpanDistribution? duration)
{
    public IScenarioHost Host => host;

    public RandomSource RandomSource => random;

    public NodeId LoopNode => loopNode;

    public SpanDistribution? Duration => duration;

    /// <summary>Receives each verb of the step once it is resolved. The host receives it too.</summary>
    private Action<ResolvedVerb>? OnResolved { get; init; }

    /// <summary>Executes the verb of a step.</summary>
    /// <param name="onDone">Called when the verb has ended.</param>
    /// <param name="onResolved">Receives each verb of the step once it is resolved.</param>
    public static void Start(
        IScenarioHost host, Step step, RandomSource random, NodeId loopNode, Action onDone,
        Action<ResolvedVerb>? onResolved = null) =>
        new StepExecution(host, step, random, loopNode, step.For) { OnResolved = onResolved }.Start(step.Verb, onDone);

    /// <summary>Executes another verb as part of this one.</summary>
    public void Execute(Verb verb, SpanDistribution? duration, Action onDone) =>
        new StepExecution(host, step, random, loopNode: default, duration) { OnResolved = OnResolved }
            .Start(verb, onDone);

    /// <summary>Executes another verb in place of this one, on another cluster.</summary>
    public void ExecuteOn(IScenarioHost other, Verb verb, Action onDone) =>
        new StepExecution(other, step, random, loopNode: default, duration) { OnResolved = OnResolved }
            .Start(verb, onDone);

    /// <summary>Resolves the verb to concrete verbs, and reports the result to the host.</summary>
    public ResolvedVerb Resolve(Verb verb)
    {
        var resolver = new NodeSelectorResolver(host, random, loopNode);
        var actions = verb.Resolve(resolver);
        TimeSpan? undoAfter = duration is null ? null : random.DrawTime(duration);
        var resolved = new ResolvedVerb(verb, actions, undoAfter, step, resolver.AffectsNoNode);

        // By default a verb has an effect if it affects some node. The first concrete verb may have its own test.
        if (actions is [var action, ..] && action.HasEffectOn(host.Facts) is { } hasEffect)
            resolved = resolved with { HasEffect = hasEffect };
        host.RecordDecision(resolved);
        OnResolved?.Invoke(resolved);
        return resolved;
    }

    /// <summary>
    /// Executes the verb. If it has a duration, undoes it afterwards and only then calls <paramref name="onDone"/>.
    /// </summary>
    public void ExecuteForDuration(DirectVerb verb, Action onDone)
    {
        var resolved = Resolve(verb);
        var undo = Execute(resolved);
        if (resolved.For is not { } undoAfter)
        {
            onDone();
            return;
        }

        host.Schedule(undoAfter, () =>
        {
            undo();
            onDone();
        });
    }

    /// <summary>Executes another verb as part of this one, for a duration that is not known yet.</summary>
    /// <returns>An action that undoes the verb.</returns>
    public Action ExecuteUntilUndone(DirectVerb verb)
    {
        host.NotifyChanged();
        var onDone = host.OnVerbStarting(verb, step, () => { });
        var undo = Execute(Resolve(verb));

        // The combined delegate undoes the verb, and then tells the host that the verb has ended.
        return undo + onDone;
    }

    /// <summary>Executes the resolved verbs, and returns one delegate that undoes them all.</summary>
    private Action Execute(ResolvedVerb resolved)
    {
        Action undo = host.NotifyChanged;
        foreach (var action in resolved.Actions)
        {
            Invariant.That(action is DirectVerb);
            undo += ((DirectVerb)action).Execute(host);
        }

        return undo;
    }

    private void Start(Verb verb, Action onDone)
    {
        host.NotifyChanged();
        onDone = host.OnVerbStarting(verb, step, onDone);
        verb.Run(this, onDone);
    }
}
