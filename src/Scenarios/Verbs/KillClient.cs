namespace Ocf.Scenarios;

/// <summary>A verb that kills the client that is changing the configuration. No operator repeats its request.</summary>
internal sealed record KillClient : DirectVerb
{
    private const string ConfigKeyword = "config";

    internal static VerbKind Definition { get; } = new(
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

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Reconfigure];

    internal override YamlNode Write(StepWriter steps) => MappingBuilder.CreateScalar(ConfigKeyword);

    internal override Action Execute(IScenarioHost host)
    {
        host.Report(Definition.Name, node: null, host.Injector.Editor.KillClient()
            ? "the client that changes the configuration is killed"
            : "the client that changed the configuration has ended already");
        return NoUndo;
    }

    private static KillClient Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.Values.Scalar(value, "'kill-client'") is { Value: not ConfigKeyword })
            reading.ReportError(value.Place, Codes.UnknownWord, $"'kill-client' takes '{ConfigKeyword}'");
        return new KillClient();
    }
}
