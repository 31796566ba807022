using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb that stops nodes cleanly, like <c>ocf node leave --force</c>. Unlike <see cref="Restart"/>, it does not start
/// them again until it is undone.
/// </summary>
internal sealed record LeaveCluster(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "leave", VerbFamily.Operator,
        """
        description: >-
          An operator has the nodes leave: their resources move away and their daemons end. No client can veto
          that. They start again when the step's 'for' time ends.
        $ref: "#/definitions/nodes"
        examples:
          - n3
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new LeaveCluster(nodes) : null)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.ForCommand(
                "leave", "An operator has a node leave, and later starts it.", ChaosNeeds.Nodes,
                verb => verb is LeaveCluster, draw => new LeaveCluster(draw.Node)),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilBoot;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command, Act.KillProcess];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new LeaveCluster(resolver.ResolveRunning(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        var leaving = NodeSet.Empty;
        foreach (var node in host.GetTargets(Nodes, Definition.Name))
        {
            if (!host.CheckReachable(node, $"leave {host.Cluster.NameOf(node)}")) continue;
            leaving += node;
            host.Report(node, new LeaveWanted());
            host.Injector.SendCommand(OperatorAction.Leave, node, subject: 0);
        }

        return () => host.StartAfterLeaving(leaving);
    }
}
