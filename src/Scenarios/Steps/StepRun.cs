using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// One execution of a verb by a step. Resolves the verb's random choices, applies it to the stage, and undoes it when
/// its duration has passed.
/// </summary>
/// <param name="step">The step that the verb belongs to.</param>
/// <param name="loopNode">The current node inside <c>rolling</c>.</param>
/// <param name="lasts">The time after which the verb is undone. Null if it is never undone, or undoes itself.</param>
internal sealed class StepRun(IStage stage, Step step, RandomSource random, NodeId loopNode, SpanDistribution? lasts)
{
    public IStage Stage => stage;

    public RandomSource RandomSource => random;

    public NodeId LoopNode => loopNode;

    public SpanDistribution? Lasts => lasts;

    /// <summary>Receives each decision of the step, in addition to the stage.</summary>
    private Action<Decision>? Decided { get; init; }

    /// <summary>Executes the verb of a step.</summary>
    /// <param name="done">Called when the verb has ended.</param>
    /// <param name="decided">Receives each decision of the step.</param>
    public static void Begin(
        IStage stage, Step step, RandomSource random, NodeId loopNode, Action done, Action<Decision>? decided = null) =>
        new StepRun(stage, step, random, loopNode, step.For) { Decided = decided }.Begin(step.Verb, done);

    /// <summary>Executes another verb as part of this one.</summary>
    public void Do(Verb verb, SpanDistribution? lasts, Action done) =>
        new StepRun(stage, step, random, loopNode: default, lasts) { Decided = Decided }.Begin(verb, done);

    /// <summary>Executes another verb in place of this one, on another cluster.</summary>
    public void DoOn(IStage other, Verb verb, Action done) =>
        new StepRun(other, step, random, loopNode: default, lasts) { Decided = Decided }.Begin(verb, done);

    /// <summary>Resolves the verb to concrete verbs, and reports the decision to the stage.</summary>
    public Decision Decide(Verb verb)
    {
        var choose = new NodeChooser(stage, random, loopNode);
        var actions = verb.Decide(choose);
        TimeSpan? span = lasts is null ? null : random.DrawTime(lasts);
        var decision = new Decision(verb, actions, span, step, choose.HitsNobody);
        if (actions is [var action, ..] && action.HasEffectOn(stage.Facts) is { } hasEffect)
            decision = decision with { HasEffect = hasEffect };
        stage.Decided(decision);
        Decided?.Invoke(decision);
        return decision;
    }

    /// <summary>
    /// Executes the verb. If it has a duration, undoes it afterwards and only then calls <paramref name="done"/>.
    /// </summary>
    public void DoFor(DirectVerb verb, Action done)
    {
        var decision = Decide(verb);
        var undo = Do(decision);
        if (decision.For is not { } span)
        {
            done();
            return;
        }

        stage.After(span, () =>
        {
            undo();
            done();
        });
    }

    /// <summary>Executes another verb as part of this one, for a duration that is not known yet.</summary>
    /// <returns>An action that undoes the verb.</returns>
    public Action DoUntilUndone(DirectVerb verb)
    {
        stage.Changed();
        var done = stage.Begins(verb, step, () => { });
        return Do(Decide(verb)) + done;
    }

    /// <summary>Executes the resolved verbs, and returns one delegate that undoes them all.</summary>
    private Action Do(Decision decision)
    {
        Action undo = stage.Changed;
        foreach (var action in decision.Actions)
        {
            Invariant.That(action is DirectVerb);
            undo += ((DirectVerb)action).Do(stage);
        }

        return undo;
    }

    private void Begin(Verb verb, Action done)
    {
        stage.Changed();
        done = stage.Begins(verb, step, done);
        verb.Run(this, done);
    }
}
