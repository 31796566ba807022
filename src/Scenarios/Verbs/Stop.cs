namespace Ocf.Scenarios;

/// <summary>Ends the run.</summary>
public sealed record Stop : Verb
{
    internal static VerbKind Definition { get; } = new(
        "stop", VerbFamily.Course,
        """
        description: Ends the run.
        type: [object]
        additionalProperties: false
        examples:
          - {}
        """,
        (reading, value) =>
        {
            if (reading.ReadMapping(value) is not { } stop) return new Stop();
            // The key 'drain' is recognized, but not supported. Finish reports any other key as unknown.
            stop.MarkUnsupported("drain");
            stop.Finish();
            return new Stop();
        })
    {
        Role = VerbRole.Course,
    };

    public override VerbKind Kind => Definition;

    internal override FailureDomain Domain => FailureDomain.None;

    internal override IReadOnlyList<Act> RequiredOperations => [];

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder().Mapping;

    internal override void Run(StepExecution run, Action onDone)
    {
        run.Resolve(this);
        run.Host.Report("stop", node: null, "the scenario ends");
        run.Host.Stop();
    }
}
