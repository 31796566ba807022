namespace Ocf.Scenarios;

/// <summary>
/// Pulls the network cable of a machine. Unlike with <see cref="Drop"/> the machine notices it, because its interface
/// loses the carrier.
/// </summary>
public sealed record Unplug(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "unplug", VerbFamily.Network,
        """
        description: >-
          Pulls the network cable of a machine. All its packets are lost, and its interface has no carrier.
        $ref: "#/definitions/target"
        examples:
          - {node: n1, for: 2s}
        """,
        (reading, value) => reading.ReadNodesOrMapping(value, (nodes, _) => new Unplug(nodes)))
    {
        // A step may give a duration with 'for'. A later 'heal' step also ends the fault.
        For = UseOfFor.Allowed,
        Cures = ["heal"],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override FailureDomain Domain => FailureDomain.ForNodes(Nodes);

    internal override IReadOnlyList<Act> RequiredOperations => [Act.CutLinks];

    public override bool IsEndedBy(Verb later) => later is Heal { HealsAllNodes: true };

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Unplug(resolver.ResolveAny(Nodes))];

    /// <summary>Cuts all links of the nodes. Returns the action that plugs the cables in again.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        var fault = new LinkFault { IsCut = true, UnpluggedNodes = Nodes.Named };
        var cables = host.Injector.Cables;
        cables.Add(fault, Nodes.Named, host.Cluster.AllNodes, bothWays: true);
        var cable = $"the cable of {host.Cluster.NamesOf(Nodes.Named)}";
        host.Report("unplug", node: null, $"{cable} is pulled");
        return () =>
        {
            cables.Remove(fault);
            host.Report(node: null, new Healed($"{cable} is plugged in again"));
        };
    }
}
