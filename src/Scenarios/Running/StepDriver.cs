using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Runs the steps of a scenario when their triggers say so (see <see cref="Trigger"/> and <see cref="Repeat"/>), in
/// either world. Each step draws from a stream of its own.
/// </summary>
internal sealed class StepDriver
{
    private readonly IStage _stage;
    private readonly ClaimJudge _judge;
    private readonly StepState[] _steps;

    public StepDriver(IReadOnlyList<Step> steps, IStage stage, ClaimJudge judge)
    {
        _stage = stage;
        _judge = judge;
        _steps = [.. steps.Select(step => new StepState(step, new Dice(stage.Choices, "step", $"{step.Index}")))];
    }

    /// <summary>The last time a step ran, or came to its end.</summary>
    public TimeSpan LastDeed { get; private set; }

    public bool AllDone
    {
        get
        {
            foreach (var step in _steps)
                if (!step.IsDone)
                    return false;
            return _stage.IsRecoveryPending?.Invoke() != true;
        }
    }

    /// <summary>A step runs, or will run again by the clock. Waiting for a condition does not count.</summary>
    public bool AreUnderWay =>
        _steps.Any(step => step is { Open: > 0 } or { Runs: > 0, IsDone: false, Step.Repeat.Every: not null });

    /// <summary>The first step that still waits, and so holds up the rest of the scenario.</summary>
    public Step? Blocked => Array.Find(_steps, step => step is { Open: > 0, Step.Verb.Kind.HoldsUp: true })?.Step;

    /// <summary>The first step whose trigger has not fired.</summary>
    public Step? NotBegun => Array.Find(_steps, step => step is { Runs: 0, IsDone: false })?.Step;

    public bool IsDone(int step) => _steps[step].IsDone;

    public void Begin()
    {
        foreach (var state in _steps)
        {
            var trigger = state.Step.Trigger;
            if (trigger.At is { } at) After(state, at, () => Fire(state));
            if (trigger is { From: { } from, When: { } when }) After(state, from, () => Await(state, when));
            if (trigger.Until is { } until) After(state, until, () => Expire(state));
        }

        Arm(0);
    }

    /// <summary>The step before has run, or the run begins: from now on this step's trigger counts.</summary>
    private void Arm(int index)
    {
        if (index >= _steps.Length) return;
        var state = _steps[index];
        var trigger = state.Step.Trigger;
        if ((trigger.At ?? trigger.From) is not null || state.IsBoundToAnother || state.IsArmed) return;
        state.IsArmed = true;
        if (trigger.When is { } condition) Await(state, condition);
        else FireAfter(state);
    }

    private void Await(StepState state, Condition condition) =>
        _stage.When(() => state.IsDone || condition.Holds(_stage.Facts), () => FireAfter(state));

    private void FireAfter(StepState state)
    {
        var node = NodeInTransition(state);
        After(state, state.Step.Trigger.After, () => Fire(state, node));
    }

    /// <summary>What <c>$node</c> means in a step that waits for a transition. One event is that of one node.</summary>
    private NodeId NodeInTransition(StepState state)
    {
        if (state.IsDone || _stage.Facts is not ITransitionTruth truth) return default;
        foreach (var transition in Transition.In(state.Step.Trigger.When))
            if (truth.NodesAt(transition) is { IsEmpty: false } nodes)
                return nodes.Lowest;
        return _stage.Cluster.AllNodes.Lowest;
    }

    /// <summary>A condition that never comes true must not hold up the run, or the steps that follow.</summary>
    private void Expire(StepState state)
    {
        state.IsExpired = state.IsLast = true;
        if (state.Open > 0 || state.IsDone) return;
        Finish(state);
        if (state.Runs == 0) Arm(state.Step.Index + 1);
    }

    private void After(StepState state, SpanDistribution delay, Action then) =>
        _stage.After(state.Dice.DrawTime(delay), then);

    private void Fire(StepState state, NodeId node = default)
    {
        if (state.IsDone || state.IsExpired) return;
        var repeat = state.Step.Repeat;
        if (repeat is { During: >= 0 } && _steps[repeat.During].IsDone)
        {
            Finish(state);
            return;
        }

        state.Runs++;
        LastDeed = _stage.Now;
        state.IsLast = repeat is null || repeat.Times == state.Runs;
        if (repeat is null || state.Dice.Happens(repeat.Chance)) Run(state, node);
        else if (state is { IsLast: true, Open: 0 }) Finish(state);
        if (state.Runs == 1) ArmThoseThatFollow(state);
        if (!state.IsLast && repeat is not null) Again(state, repeat, node);
    }

    private void Run(StepState state, NodeId node)
    {
        state.Open++;
        _stage.IsRecoveryPending = null; // This step may mean to leave the cluster down.
        _stage.Changed();
        _judge.StepRan(state.Step.Index, _stage.Now);
        StepRun.Begin(_stage, state.Step, state.Dice, node, OnDone, _judge.NoteDecision);

        void OnDone()
        {
            LastDeed = _stage.Now;
            state.Open--;
            if (state is { IsLast: true, Open: 0 }) Finish(state);
        }
    }

    private void ArmThoseThatFollow(StepState state)
    {
        foreach (var other in _steps)
            if (other.IsBoundToAnother && other.Step.Repeat is { Every: { } every } repeat
                && repeat.During == state.Step.Index)
                After(other, every, () => Fire(other));
        if (!state.Step.Verb.Kind.HoldsUp) Arm(state.Step.Index + 1);
    }

    private void Again(StepState state, Repeat repeat, NodeId node)
    {
        if (repeat.Every is { } every)
        {
            After(state, every, () => Fire(state, node));
            return;
        }

        if (state.Step.Trigger.When is not { } condition || repeat.Once)
        {
            state.IsLast = true;
            if (state.Open == 0) Finish(state);
            return;
        }

        // Anew: first it must have become false.
        _stage.When(() => state.IsDone || !condition.Holds(_stage.Facts), () => Await(state, condition));
    }

    private void Finish(StepState state)
    {
        if (state.IsDone) return;
        state.IsDone = true;
        _stage.Changed();
        _judge.StepDone(state.Step.Index, _stage.Now);
        if (state.Step.Verb.Kind.HoldsUp) Arm(state.Step.Index + 1);
        foreach (var other in _steps)
            if (other is { IsDone: false, Open: 0, Step.Repeat: { } repeat } && repeat.During == state.Step.Index)
                Finish(other);
    }
}
