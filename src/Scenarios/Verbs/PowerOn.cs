namespace Ocf.Scenarios;

/// <summary>
/// A verb that powers a machine on, so that it boots and starts the cluster process. A suspended machine wakes up.
/// </summary>
public sealed record PowerOn(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "power-on", VerbFamily.Machines,
        """
        description: >-
          The machine gets power, boots and starts the cluster process. A suspended machine resumes.
        $ref: "#/definitions/nodes"
        examples:
          - all
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new PowerOn(nodes) : null)
    {
        // This verb repairs a fault, instead of injecting one.
        Role = VerbRole.Cure,
    };

    public override VerbKind Kind => Definition;

    internal override FailureDomain Domain => FailureDomain.None;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.SwitchPower];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    /// <summary>Replaces the selector with named nodes, chosen among the machines that are off.</summary>
    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new PowerOn(resolver.ResolveUnpowered(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in Nodes.Named) host.Injector.PowerOn(node);
        return NoUndo;
    }
}
