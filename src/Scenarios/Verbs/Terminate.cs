using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb with which an agent asks for its own node to be fenced, by setting the attribute <c>terminate</c>.
/// </summary>
internal sealed record Terminate(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "terminate", VerbFamily.Operator,
        """
        description: >-
          An agent on each of the nodes has its own node fenced. They are switched on at the end of for, but not
          before that has happened.
        $ref: "#/definitions/nodes"
        examples:
          - n2
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new Terminate(nodes) : null)
    {
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilBoot;

    internal override IReadOnlyList<Act> Needs => [Act.Command, Act.SwitchPower];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new Terminate(choose.Up(Nodes))];

    internal override Action Do(IStage stage)
    {
        var undo = Nothing;
        foreach (var node in stage.Targets(Nodes, Word.Name))
        {
            var incarnation = stage.Acts.IncarnationOf(node);
            var isRefused = false;
            stage.Report("command", node, "is to be fenced, as an agent there has asked");
            // The first request only returns the node's incarnation. The second names it, and so asks for the fencing.
            stage.Acts.Ask(node, new TerminateNode("an agent"), answer =>
            {
                if (answer is NodeFenced { Life: { } own })
                    stage.Acts.Ask(node, new TerminateNode("an agent", own), _ => { });
                else isRefused = true;
            });
            undo += () => stage.When(
                () => isRefused || !stage.Facts.IsUp(node) || stage.Acts.IncarnationOf(node) != incarnation,
                () => Restart.SwitchOn(stage, node));
        }

        return undo;
    }
}
