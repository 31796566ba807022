namespace Ocf.Scenarios;

/// <summary>
/// A verb that waits until a condition has held continuously for the given time. The run fails if that takes longer
/// than <paramref name="Within"/>.
/// </summary>
public sealed record Wait(Condition Until, TimeSpan For, TimeSpan? Within) : Verb
{
    internal static VerbKind Word { get; } = new(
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

    public override VerbKind Kind => Word;

    internal override FailureDomain Domain => FailureDomain.None;

    internal override IReadOnlyList<Act> Needs => [];

    internal override YamlNode Write(StepWriter steps)
    {
        var wait = new MappingBuilder().Add("until", MappingBuilder.Quote(Until.Text)).AddTime("for", For);
        return Within is { } within ? wait.Add("within", TimeText.Write(within)).Mapping : wait.Mapping;
    }

    internal override void Run(StepRun run, Action done)
    {
        run.Decide(this);
        var stage = run.Stage;
        var attempt = 0;
        var over = false;
        if (Within is { } within)
        {
            stage.After(within, () =>
            {
                if (over) return;
                over = true;
                stage.Fail($"waited {within.TotalSeconds} s in vain for: {Until}");
            });
        }

        AwaitTrue();

        bool Holds() => Until.Holds(stage.Facts, run.LoopNode);

        // An attempt begins when the condition becomes true, and succeeds if it stays true for the time 'For'. If the
        // condition turns false earlier, incrementing the attempt number invalidates the timer of that attempt.
        void AwaitTrue() => stage.When(() => over || Holds(), () =>
        {
            if (over) return;
            var mine = ++attempt;
            stage.After(For, () =>
            {
                if (over || mine != attempt) return;
                over = true;
                stage.Changed();
                done();
            });
            stage.When(() => over || mine != attempt || !Holds(), () =>
            {
                if (over || mine != attempt) return;
                attempt++;
                AwaitTrue();
            });
        });
    }

    private static Wait? Read(VerbReading reading, YamlNode value)
    {
        if (reading.Mapping(value) is not { } wait) return null;
        var until = ConditionBinder.Read(
            reading.Values, wait.Require("until"), "'until'", reading.Context.Names, reading.InRolling);
        var holds = reading.Values.Time(wait.Get("for"), "'for'", TimeSpan.Zero, zeroAllowed: true);
        var withinNode = wait.Get("within");
        var within = reading.Values.Time(withinNode, "'within'", TimeText.Max);
        wait.Finish();
        return until is null ? null : new Wait(until, holds, withinNode is null ? null : within);
    }
}
