using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A verb that sends <c>ocf fence confirm NODE</c> as soon as a member with quorum has lost the node.
/// </summary>
internal sealed record FenceConfirm(NodeSelector Nodes, ConfirmationBasis Basis, bool WithoutQuorum = false)
    : DirectVerb
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    private static readonly (string Word, ConfirmationBasis Value)[] BasisNames =
        [("check", ConfirmationBasis.Check), ("power-off", ConfirmationBasis.PowerOff), ("lie", ConfirmationBasis.Lie)];

    internal static VerbKind Definition { get; } = new(
        "fence-confirm", VerbFamily.Operator,
        """
        description: >-
          An operator confirms that the nodes are off, as soon as a node with quorum has lost them, or after a minute
          at the latest. They are switched on when the step's 'for' time ends.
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
        (reading, value) => reading.ReadNodesOrMapping(value, (nodes, mapping) => new FenceConfirm(
            nodes, reading.Values.Word(mapping?.Get("how"), "'how'", ConfirmationBasis.Check, BasisNames),
            reading.Values.Flag(mapping?.Get("without-quorum"), "'without-quorum'", otherwise: false))))
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.ForCommand(
                "fence-confirm", "An operator cuts the power of a node, and confirms that.", ChaosNeeds.TwoNodes,
                verb => verb is FenceConfirm { Basis: not ConfirmationBasis.Lie },
                draw => new FenceConfirm(draw.Node, ConfirmationBasis.PowerOff)),
        ],
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command, Act.SwitchPower];

    internal override YamlNode Write(StepWriter steps) =>
        steps.CreateNodeMapping(Nodes).Add("how", Words.Of(BasisNames, Basis))
            .AddFlag("without-quorum", WithoutQuorum).Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver)
    {
        // An operator who checks first confirms only machines that are off. 'power-off' and 'lie' act on running ones.
        var isChecking = Basis == ConfirmationBasis.Check;
        var nodes = isChecking ? resolver.ResolveUnpowered(Nodes) : resolver.ResolvePowered(Nodes);
        return [this with { Nodes = nodes }];
    }

    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in host.GetTargets(Nodes, "fence confirm")) ScheduleConfirmation(host, node);
        return () =>
        {
            foreach (var node in Nodes.Named) Restart.PowerOnOrStart(host, node);
        };
    }

    private void ScheduleConfirmation(IScenarioHost host, NodeId node)
    {
        if (Basis == ConfirmationBasis.PowerOff) host.Injector.CutPower(node, "is switched off by an operator");
        host.Report("command", node, "is to be confirmed as off by an operator");
        var request = new OperatorFenceRequest(host, node, isConfirmation: true)
        {
            FindAbortReason = () => Basis != ConfirmationBasis.Lie && host.Facts.HasPower(node)
                ? "the operator sees that the machine has power"
                : null,
        };
        var deadline = host.Now + Timeout;
        // Have the condition below evaluated at the deadline, even if nothing else happens then.
        host.Schedule(Timeout, host.NotifyChanged);

        // Proceed once another node has lost the target, the operator has a reason to abort, or the deadline passes.
        host.RunWhen(
            () => host.Now >= deadline || request.FindAbortReason() is not null || FindRecipient() is not null,
            () => request.Send(FindRecipient() ?? host.FindQuorateNode(other => other != node)));

        // Returns a node whose view lacks the target, to which the command can be sent; null if there is none yet.
        NodeId? FindRecipient()
        {
            if (host.FindQuorateNode(HasLostTarget) is { } quorate) return quorate;
            if (!WithoutQuorum) return null;
            var candidates = host.Cluster.MemberNodes.Where(HasLostTarget);
            return candidates.IsEmpty ? null : candidates.Lowest;
        }

        bool HasLostTarget(NodeId other) => host.Facts.ViewOf(other)?.Contains(node) == false;
    }
}

/// <summary>What an operator does before confirming that a node is off.</summary>
internal enum ConfirmationBasis
{
    /// <summary>Looks at the machine, and confirms nothing if it has power.</summary>
    Check,

    /// <summary>Cuts the power of the machine.</summary>
    PowerOff,

    /// <summary>Nothing, so the confirmation is false if the machine runs.</summary>
    Lie,
}
