namespace Ocf.Scenarios;

/// <summary>The progress of one step of a scenario during a run. A step that repeats has several executions.</summary>
internal sealed class StepState(Step step, RandomSource random)
{
    public Step Step { get; } = step;

    public RandomSource RandomSource { get; } = random;

    /// <summary>Whether the previous step has activated this step's trigger.</summary>
    public bool IsArmed { get; set; }

    /// <summary>How often the step was due, including repetitions that were skipped by chance.</summary>
    public int FireCount { get; set; }

    /// <summary>The number of executions that have started and not yet ended.</summary>
    public int ActiveExecutions { get; set; }

    /// <summary>Whether no further execution will start.</summary>
    public bool IsLastExecution { get; set; }

    /// <summary>Whether the time of <see cref="Trigger.Until"/> has come, so that no execution starts.</summary>
    public bool IsExpired { get; set; }

    public bool IsDone { get; set; }

    /// <summary>
    /// Whether the step has no trigger of its own, and instead repeats while another step is in progress.
    /// </summary>
    public bool RepeatsDuringAnotherStep =>
        // During is the index of the other step, and negative if there is none.
        Step is { Repeat.During: >= 0, Trigger: { At: null, When: null } }
        && Step.Trigger.After == SpanDistribution.Zero;
}
