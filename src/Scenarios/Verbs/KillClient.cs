namespace Ocf.Scenarios;

/// <summary>A verb that kills the client that is changing the configuration. No operator repeats its request.</summary>
internal sealed record KillClient : DirectVerb
{
    private const string Config = "config";

    internal static VerbKind Word { get; } = new(
        "kill-client", VerbFamily.Operator,
        """
        description: >-
          Kills the clients of an edit, a reconfigure, add-node, remove-node or rotate-key. No request is repeated.
        type: string
        enum: [config]
        enumDescriptions: [The client that changes the configuration.]
        examples:
          - config
        """,
        Read);

    public override VerbKind Kind => Word;

    internal override IReadOnlyList<Act> Needs => [Act.Reconfigure];

    internal override YamlNode Write(StepWriter steps) => MappingBuilder.Word(Config);

    internal override Action Do(IStage stage)
    {
        stage.Report(Word.Name, node: null, stage.Acts.Editor.KillClient()
            ? "the client that changes the configuration is killed"
            : "the client that changed the configuration has ended already");
        return Nothing;
    }

    private static KillClient Read(VerbReading reading, YamlNode value)
    {
        if (reading.Values.Scalar(value, "'kill-client'") is { Value: not Config })
            reading.Error(value.Place, Codes.UnknownWord, $"'kill-client' takes '{Config}'");
        return new KillClient();
    }
}
