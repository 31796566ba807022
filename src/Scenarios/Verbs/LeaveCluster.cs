using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb that stops nodes cleanly, like <c>ocf node leave --force</c>. Unlike <see cref="Restart"/>, it does not start
/// them again until it is undone.
/// </summary>
internal sealed record LeaveCluster(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "leave", VerbFamily.Operator,
        """
        description: >-
          An operator has the nodes leave: their resources move away and their daemons end. No client can veto
          that. They are started at the end of for.
        $ref: "#/definitions/nodes"
        examples:
          - n3
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new LeaveCluster(nodes) : null)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.OfCommand(
                "leave", "An operator has a node leave, and later starts it.", ChaosNeeds.Nodes,
                verb => verb is LeaveCluster, draw => new LeaveCluster(draw.Node)),
        ],
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilBoot;

    internal override IReadOnlyList<Act> Needs => [Act.Command, Act.KillProcess];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new LeaveCluster(choose.Up(Nodes))];

    internal override Action Do(IStage stage)
    {
        var leaving = NodeSet.Empty;
        foreach (var node in stage.Targets(Nodes, Word.Name))
        {
            if (!stage.IsReachable(node, $"leave {stage.Cluster.NameOf(node)}")) continue;
            leaving += node;
            stage.Report(node, new LeaveWanted());
            stage.Acts.Command(OperatorAction.Leave, node, subject: 0);
        }

        return () => stage.StartWhenLeft(leaving);
    }
}
