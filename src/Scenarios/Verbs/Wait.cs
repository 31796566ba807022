namespace Ocf.Scenarios;

/// <summary>
/// A verb that waits until a condition has held continuously for the given time. The run fails if that takes longer
/// than <paramref name="Within"/>.
/// </summary>
public sealed record Wait(Condition Until, TimeSpan For, TimeSpan? Within) : Verb
{
    internal static VerbKind Definition { get; } = new(
        "wait", VerbFamily.Course,
        """
        description: Waits until a condition has held for a time.
        type: object
        required: [until]
        additionalProperties: false
        properties:
          until: {$ref: "#/definitions/expr", description: The condition.}
          for:
            $ref: "#/definitions/duration"
            description: How long the condition must have held.
            default: 0s
          within:
            $ref: "#/definitions/duration"
            description: >-
              The run fails if the wait takes longer than this. The default is the limit of the run.
        examples:
          - {until: stable, for: 5s, within: 2m}
        """,
        Read)
    {
        Role = VerbRole.Course,
        HoldsUp = true,
    };

    public override VerbKind Kind => Definition;

    internal override FailureDomain Domain => FailureDomain.None;

    internal override IReadOnlyList<Act> RequiredOperations => [];

    internal override YamlNode Write(StepWriter steps)
    {
        var wait = new MappingBuilder().Add("until", MappingBuilder.CreateQuotedScalar(Until.Text)).AddTime("for", For);
        return Within is { } within ? wait.Add("within", TimeText.Write(within)).Mapping : wait.Mapping;
    }

    internal override void Run(StepExecution run, Action onDone)
    {
        // A wait has no random choices to resolve. The call only reports the step to the host of the run.
        run.Resolve(this);
        var host = run.Host;
        var attempt = 0;
        var isFinished = false;
        if (Within is { } within)
        {
            host.Schedule(within, () =>
            {
                if (isFinished) return;
                isFinished = true;
                host.Fail($"waited {within.TotalSeconds} s in vain for: {Until}");
            });
        }

        AwaitCondition();

        bool IsConditionTrue() => Until.Holds(host.Facts, run.LoopNode);

        // An attempt begins when the condition becomes true, and succeeds if it stays true for the time 'For'. Each
        // attempt starts a timer, and a watch for the condition turning false. If the watch fires first, it increments
        // the attempt number, so that the timer does nothing, and begins to wait again. RunWhen cannot be cancelled, so
        // its conditions also become true once the wait has finished, and its callbacks then return at once.
        void AwaitCondition() => host.RunWhen(() => isFinished || IsConditionTrue(), () =>
        {
            if (isFinished) return;
            var thisAttempt = ++attempt;
            host.Schedule(For, () =>
            {
                if (isFinished || thisAttempt != attempt) return;
                isFinished = true;
                host.NotifyChanged();
                onDone();
            });
            host.RunWhen(() => isFinished || thisAttempt != attempt || !IsConditionTrue(), () =>
            {
                if (isFinished || thisAttempt != attempt) return;
                attempt++;
                AwaitCondition();
            });
        });
    }

    private static Wait? Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.ReadMapping(value) is not { } wait) return null;
        var until = ConditionBinder.Read(
            reading.Values, wait.Require("until"), "'until'", reading.Context.Names, reading.InRolling);
        var holdTime = reading.Values.Time(wait.Get("for"), "'for'", TimeSpan.Zero, zeroAllowed: true);
        var withinNode = wait.Get("within");
        // TimeText.Max is only a placeholder for a missing 'within', which becomes null below.
        var within = reading.Values.Time(withinNode, "'within'", TimeText.Max);
        wait.Finish();
        return until is null ? null : new Wait(until, holdTime, withinNode is null ? null : within);
    }
}
