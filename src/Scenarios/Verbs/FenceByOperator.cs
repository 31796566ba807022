namespace Ocf.Scenarios;

/// <summary>
/// The scenario verb <c>fence</c>: an operator has nodes fenced. For each node, it sends <c>ocf fence NODE</c> once to
/// another member with quorum.
/// </summary>
internal sealed record FenceByOperator(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "fence", VerbFamily.Operator,
        """
        description: >-
          An operator has the nodes fenced, through another node with quorum. They are switched on when the step's
          'for' time ends, but not before the command is answered.
        $ref: "#/definitions/nodes"
        examples:
          - n2
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new FenceByOperator(nodes) : null)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.ForCommand(
                "fence", "An operator has a node fenced, and later switches it on.", ChaosNeeds.Switches,
                verb => verb is FenceByOperator, draw => new FenceByOperator(draw.Node)),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilBoot;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command, Act.SwitchPower];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new FenceByOperator(resolver.ResolvePowered(Nodes))];

    /// <summary>Sends the fencing commands. Returns the action that undoes the step by powering the nodes on.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        var undo = NoUndo;
        foreach (var node in host.GetTargets(Nodes, Definition.Name))
        {
            host.Report("command", node, "is to be fenced, by an operator's command");
            var request = new OperatorFenceRequest(host, node, isConfirmation: false);
            request.Send(host.FindQuorateNode(other => !Nodes.Named.Contains(other)));
            undo += request.PowerOnWhenAnswered;
        }

        return undo;
    }
}
