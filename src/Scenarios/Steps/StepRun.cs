using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>One verb that a step carries out: where, by whose dice, and for how long.</summary>
/// <param name="step">To which it belongs.</param>
/// <param name="loopNode">Whose turn it is, inside <c>rolling</c>.</param>
/// <param name="lasts">After so long it is undone; null: it is not, or does that by itself.</param>
internal sealed class StepRun(IStage stage, Step step, Dice dice, NodeId loopNode, SpanDistribution? lasts)
{
    public IStage Stage => stage;

    public Dice Dice => dice;

    public NodeId LoopNode => loopNode;

    public SpanDistribution? Lasts => lasts;

    /// <summary>Is told of each decision of the step, beside the stage.</summary>
    private Action<Decision>? Decided { get; init; }

    /// <summary>Carries out what a step says.</summary>
    /// <param name="done">To be called when that has come to its end.</param>
    /// <param name="decided">Is told of each decision of the step.</param>
    public static void Begin(
        IStage stage, Step step, Dice dice, NodeId loopNode, Action done, Action<Decision>? decided = null) =>
        new StepRun(stage, step, dice, loopNode, step.For) { Decided = decided }.Begin(step.Verb, done);

    /// <summary>Another verb, as a part of this one.</summary>
    public void Do(Verb verb, SpanDistribution? lasts, Action done) =>
        new StepRun(stage, step, dice, default, lasts) { Decided = Decided }.Begin(verb, done);

    /// <summary>Another verb in the place of this one, on another cluster.</summary>
    public void DoOn(IStage other, Verb verb, Action done) =>
        new StepRun(other, step, dice, default, lasts) { Decided = Decided }.Begin(verb, done);

    /// <summary>Makes the verb concrete, and has the stage note it.</summary>
    public Decision Decide(Verb verb)
    {
        var choose = new NodeChooser(stage, dice, loopNode);
        var deeds = verb.Decide(choose);
        TimeSpan? span = lasts is null ? null : dice.DrawTime(lasts);
        var decision = new Decision(verb, deeds, span, step, choose.HitsNobody);
        if (deeds is [var deed, ..] && deed.HasEffectOn(stage.Facts) is { } hasEffect)
            decision = decision with { HasEffect = hasEffect };
        stage.Decided(decision);
        Decided?.Invoke(decision);
        return decision;
    }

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

    /// <summary>Another verb as a part of this one, whose end is not known yet.</summary>
    /// <returns>What undoes it.</returns>
    public Action DoUntilUndone(DirectVerb verb)
    {
        stage.Changed();
        var done = stage.Begins(verb, step, () => { });
        return Do(Decide(verb)) + done;
    }

    private Action Do(Decision decision)
    {
        Action undo = stage.Changed;
        foreach (var deed in decision.Deeds)
        {
            Invariant.That(deed is DirectVerb);
            undo += ((DirectVerb)deed).Do(stage);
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
