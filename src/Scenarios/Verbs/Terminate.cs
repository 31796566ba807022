using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb with which an agent asks for its own node to be fenced, by setting the attribute <c>terminate</c>.
/// </summary>
internal sealed record Terminate(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "terminate", VerbFamily.Operator,
        """
        description: >-
          An agent on each of the nodes asks for its own node to be fenced. A node is switched on again when the
          step's time (its key for) is over, but not before the node has been fenced.
        $ref: "#/definitions/nodes"
        examples:
          - n2
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new Terminate(nodes) : null)
    {
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilBoot;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command, Act.SwitchPower];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Terminate(resolver.ResolveRunning(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        var undo = NoUndo;
        foreach (var node in host.GetTargets(Nodes, Definition.Name))
        {
            var incarnation = host.Injector.GetIncarnation(node);
            var isRefused = false;
            host.Report("command", node, "is to be fenced, as an agent there has asked");
            // The request is sent twice. The answer to the first only gives the node's incarnation (Life), and fences
            // nothing. The second request includes that incarnation, and causes the fencing.
            host.Injector.SendRequest(node, new TerminateNode("an agent"), answer =>
            {
                if (answer is NodeFenced { Life: { } confirmedIncarnation })
                    host.Injector.SendRequest(node, new TerminateNode("an agent", confirmedIncarnation), _ => { });
                else isRefused = true;
            });
            // The undo waits until the fencing has happened or was refused, and then brings the node back.
            undo += () => host.RunWhen(
                () => isRefused || !host.Facts.IsUp(node) || host.Injector.GetIncarnation(node) != incarnation,
                () => Restart.PowerOnOrStart(host, node));
        }

        return undo;
    }
}
