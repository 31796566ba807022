namespace Ocf.Scenarios;

/// <summary>A verb that runs <c>ocf property set maintenance-mode=true</c>, or <c>false</c>.</summary>
internal sealed record MaintenanceMode(bool IsOn) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "maintenance-mode", VerbFamily.Operator,
        """
        description: An operator sets the property. While it is true, no resource is started, stopped or monitored.
        type: boolean
        examples:
          - true
        """,
        (reading, value) => new MaintenanceMode(reading.Values.Flag(value, "'maintenance-mode'", otherwise: true)))
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.ForCommand(
                "maintenance-mode", "An operator puts the whole cluster under maintenance.", ChaosNeeds.Nodes,
                verb => verb is MaintenanceMode { IsOn: true }, _ => new MaintenanceMode(IsOn: true)),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => IsOn ? Lasting.UntilEnded : Lasting.AtOnce;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Reconfigure];

    private string Value => IsOn ? "true" : "false";

    public override bool IsEndedBy(Verb later) => later is MaintenanceMode { IsOn: false };

    internal override YamlNode Write(StepWriter steps) => MappingBuilder.CreateScalar(Value);

    internal override Action Execute(IScenarioHost host) =>
        new EditCluster($"property set maintenance-mode={Value}").Execute(host);
}
