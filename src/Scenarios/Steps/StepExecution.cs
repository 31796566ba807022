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
    IScenarioHost stage, Step step, RandomSource random, NodeId loopNode, SpanDistribution? duration)
{
    public IScenarioHost Stage => stage;

    public RandomSource RandomSource => random;

    public NodeId LoopNode => loopNode;

    public SpanDistribution? Duration => duration;

    /// <summary>Receives each verb of the step once it is resolved. The host receives it too.</summary>
    private Action<ResolvedVerb>? OnDecision { get; init; }

    /// <summary>Executes the verb of a step.</summary>
    /// <param name="onDone">Called when the verb has ended.</param>
    /// <param name="onDecision">Receives each verb of the step once it is resolved.</param>
    public static void Start(
        IScenarioHost stage, Step step, RandomSource random, NodeId loopNode, Action onDone,
        Action<ResolvedVerb>? onDecision = null) =>
        new StepExecution(stage, step, random, loopNode, step.For) { OnDecision = onDecision }.Start(step.Verb, onDone);

    /// <summary>Executes another verb as part of this one.</summary>
    public void Execute(Verb verb, SpanDistribution? duration, Action onDone) =>
        new StepExecution(stage, step, random, loopNode: default, duration) { OnDecision = OnDecision }
            .Start(verb, onDone);

    /// <summary>Executes another verb in place of this one, on another cluster.</summary>
    public void ExecuteOn(IScenarioHost other, Verb verb, Action onDone) =>
        new StepExecution(other, step, random, loopNode: default, duration) { OnDecision = OnDecision }
            .Start(verb, onDone);

    /// <summary>Resolves the verb to concrete verbs, and reports the result to the host.</summary>
    public ResolvedVerb Resolve(Verb verb)
    {
        var resolver = new NodeSelectorResolver(stage, random, loopNode);
        var actions = verb.Resolve(resolver);
        TimeSpan? span = duration is null ? null : random.DrawTime(duration);
        var decision = new ResolvedVerb(verb, actions, span, step, resolver.AffectsNoNode);

        // By default a verb has an effect if it affects some node. The first concrete verb may have its own test.
        if (actions is [var action, ..] && action.HasEffectOn(stage.Facts) is { } hasEffect)
            decision = decision with { HasEffect = hasEffect };
        stage.RecordDecision(decision);
        OnDecision?.Invoke(decision);
        return decision;
    }

    /// <summary>
    /// Executes the verb. If it has a duration, undoes it afterwards and only then calls <paramref name="onDone"/>.
    /// </summary>
    public void ExecuteForDuration(DirectVerb verb, Action onDone)
    {
        var decision = Resolve(verb);
        var undo = Execute(decision);
        if (decision.For is not { } span)
        {
            onDone();
            return;
        }

        stage.Schedule(span, () =>
        {
            undo();
            onDone();
        });
    }

    /// <summary>Executes another verb as part of this one, for a duration that is not known yet.</summary>
    /// <returns>An action that undoes the verb.</returns>
    public Action ExecuteUntilUndone(DirectVerb verb)
    {
        stage.NotifyChanged();
        var onDone = stage.OnVerbStarting(verb, step, () => { });
        var undo = Execute(Resolve(verb));

        // The combined delegate undoes the verb, and then tells the host that the verb has ended.
        return undo + onDone;
    }

    /// <summary>Executes the resolved verbs, and returns one delegate that undoes them all.</summary>
    private Action Execute(ResolvedVerb decision)
    {
        Action undo = stage.NotifyChanged;
        foreach (var action in decision.Actions)
        {
            Invariant.That(action is DirectVerb);
            undo += ((DirectVerb)action).Execute(stage);
        }

        return undo;
    }

    private void Start(Verb verb, Action onDone)
    {
        stage.NotifyChanged();
        onDone = stage.OnVerbStarting(verb, step, onDone);
        verb.Run(this, onDone);
    }
}
