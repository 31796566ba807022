using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A verb that sends <c>ocf fence confirm NODE</c> as soon as a member with quorum has lost the node.
/// </summary>
internal sealed record FenceConfirm(NodeSelector Nodes, ConfirmationBasis How, bool WithoutQuorum = false) : DirectVerb
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    private static readonly (string Word, ConfirmationBasis Value)[] Bases =
        [("check", ConfirmationBasis.Check), ("power-off", ConfirmationBasis.PowerOff), ("lie", ConfirmationBasis.Lie)];

    internal static VerbKind Word { get; } = new(
        "fence-confirm", VerbFamily.Operator,
        """
        description: >-
          An operator confirms that the nodes are off, as soon as a node with quorum has lost them; after a minute
          at the latest. They are switched on at the end of for.
        anyOf:
          - {$ref: "#/definitions/nodes"}
          - type: object
            required: [node]
            additionalProperties: false
            properties:
              node: {$ref: "#/definitions/nodes", description: The nodes.}
              without-quorum: {type: boolean, description: The operator does not wait for quorum.}
              how:
                enum: [check, power-off, lie]
                default: check
                description: What the operator does first.
                enumDescriptions:
                  - Looks at the machine, and confirms nothing if it has power.
                  - Cuts the power of the machine.
                  - Nothing. If the machine runs, the safety invariants can break.
        examples:
          - {node: n2, how: power-off}
        """,
        (reading, value) => reading.Target(value, (nodes, given) => new FenceConfirm(
            nodes, reading.Values.Word(given?.Get("how"), "'how'", ConfirmationBasis.Check, Bases),
            reading.Values.Flag(given?.Get("without-quorum"), "'without-quorum'", otherwise: false))))
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.OfCommand(
                "fence-confirm", "An operator cuts the power of a node, and confirms that.", ChaosNeeds.TwoNodes,
                verb => verb is FenceConfirm { How: not ConfirmationBasis.Lie },
                draw => new FenceConfirm(draw.Node, ConfirmationBasis.PowerOff)),
        ],
    };

    public override VerbKind Kind => Word;

    internal override IReadOnlyList<Act> Needs => [Act.Command, Act.SwitchPower];

    internal override YamlNode Write(StepWriter steps) =>
        steps.Node(Nodes).Add("how", Words.Of(Bases, How)).AddFlag("without-quorum", WithoutQuorum).Mapping;

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) =>
        [this with { Nodes = How == ConfirmationBasis.Check ? choose.Unpowered(Nodes) : choose.Powered(Nodes) }];

    internal override Action Do(IStage stage)
    {
        foreach (var node in stage.Targets(Nodes, "fence confirm")) Confirm(stage, node);
        return () =>
        {
            foreach (var node in Nodes.Named) Restart.SwitchOn(stage, node);
        };
    }

    private void Confirm(IStage stage, NodeId node)
    {
        if (How == ConfirmationBasis.PowerOff) stage.Acts.CutPower(node, "is switched off by an operator");
        stage.Report("command", node, "is to be confirmed as off by an operator");
        var call = new FenceCall(stage, node, isConfirmation: true)
        {
            Objection = () => How != ConfirmationBasis.Lie && stage.Facts.HasPower(node)
                ? "the operator sees that the machine has power"
                : null,
        };
        var deadline = stage.Now + Timeout;
        // Have the condition below evaluated at the deadline, even if nothing else happens then.
        stage.After(Timeout, stage.Changed);
        stage.When(
            () => stage.Now >= deadline || call.Objection() is not null || FindListener() is not null,
            () => call.Send(FindListener() ?? stage.FindQuorate(other => other != node)));

        NodeId? FindListener()
        {
            if (stage.FindQuorate(Lacks) is { } quorate) return quorate;
            if (!WithoutQuorum) return null;
            var candidates = stage.Cluster.MemberNodes.Where(Lacks);
            return candidates.IsEmpty ? null : candidates.Lowest;
        }

        bool Lacks(NodeId other) => stage.Facts.ViewOf(other)?.Contains(node) == false;
    }
}

/// <summary>What an operator does before confirming that a node is off.</summary>
internal enum ConfirmationBasis
{
    Check,
    PowerOff,
    Lie,
}
