namespace Ocf.Scenarios;

/// <summary>
/// A verb that powers a machine on, so that it boots and starts the cluster process. A suspended machine wakes up.
/// </summary>
public sealed record PowerOn(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "power-on", VerbFamily.Machines,
        """
        description: >-
          The machine gets power, boots and starts the cluster process. A suspended machine resumes.
        $ref: "#/definitions/nodes"
        examples:
          - all
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new PowerOn(nodes) : null)
    {
        Role = VerbRole.Cure,
    };

    public override VerbKind Kind => Word;

    internal override FailureDomain Domain => FailureDomain.None;

    internal override IReadOnlyList<Act> Needs => [Act.SwitchPower];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new PowerOn(choose.Unpowered(Nodes))];

    internal override Action Do(IStage stage)
    {
        foreach (var node in Nodes.Named) stage.Acts.GivePower(node);
        return Nothing;
    }
}
