using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A verb with which an operator puts nodes in standby, so that their resources move away.</summary>
public sealed record Standby(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "standby", VerbFamily.Operator,
        """
        description: >-
          An operator puts the nodes in standby: their resources move away, and none starts there.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new Standby(nodes) : null)
    {
        For = UseOfFor.Allowed,
        Cures = ["unstandby"],
        Faults =
        [
            // In a swarm, a random node goes into standby for 1 to 20 seconds.
            new("standby", "An operator puts a node in standby.", Weight: 3, ChaosNeeds.Nodes, IsSafe: true,
                verb => verb is Standby,
                draw => new(new Standby(draw.Node), draw.Lasts(leastMs: 1_000, mostMs: 20_000))),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    public override bool IsEndedBy(Verb later) => later is Unstandby;

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Standby(resolver.ResolveRunning(Nodes))];

    /// <summary>Sends the command, and returns the action that undoes it after the step's <c>for</c> time.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        host.SendCommandToEach(Nodes, OperatorAction.Standby, Definition.Name, "goes on standby");
        return () => host.SendCommandToEach(Nodes, OperatorAction.Unstandby, "unstandby", "may run resources again");
    }
}
