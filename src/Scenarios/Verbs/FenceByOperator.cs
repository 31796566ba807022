namespace Ocf.Scenarios;

/// <summary>A verb that sends <c>ocf fence NODE</c> once to another member with quorum.</summary>
internal sealed record FenceByOperator(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "fence", VerbFamily.Operator,
        """
        description: >-
          An operator has the nodes fenced, through another node with quorum. They are switched on at the end of
          for, but not before the command is answered.
        $ref: "#/definitions/nodes"
        examples:
          - n2
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new FenceByOperator(nodes) : null)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.OfCommand(
                "fence", "An operator has a node fenced, and later switches it on.", ChaosNeeds.Switches,
                verb => verb is FenceByOperator, draw => new FenceByOperator(draw.Node)),
        ],
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilBoot;

    internal override IReadOnlyList<Act> Needs => [Act.Command, Act.SwitchPower];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new FenceByOperator(choose.Powered(Nodes))];

    internal override Action Do(IStage stage)
    {
        var undo = Nothing;
        foreach (var node in stage.Targets(Nodes, Word.Name))
        {
            stage.Report("command", node, "is to be fenced, by an operator's command");
            var call = new FenceCall(stage, node, isConfirmation: false);
            call.Send(stage.FindQuorate(other => !Nodes.Named.Contains(other)));
            undo += call.SwitchOnAfterwards;
        }

        return undo;
    }
}
