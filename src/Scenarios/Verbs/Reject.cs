namespace Ocf.Scenarios;

/// <summary>
/// A verb that makes a machine's firewall reject the cluster's packets, as happens while its rules are being loaded.
/// Unlike with <see cref="Drop"/>, senders get the same response as if the daemon had exited.
/// </summary>
internal sealed record Reject(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Definition { get; } = new(
        "reject", VerbFamily.Network,
        """
        description: >-
          The firewall of a machine drops the packets that its node sends, and answers those that arrive with ICMP
          "port unreachable".
        $ref: "#/definitions/target"
        examples:
          - {node: n1, for: 2s}
        """,
        (reading, value) => reading.ReadNodesOrMapping(value, (nodes, _) => new Reject(nodes)))
    {
        For = UseOfFor.Allowed,
        Cures = ["heal"],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.CutLinks, Act.RejectPackets];

    public override bool IsEndedBy(Verb later) => later is Heal { HealsAllNodes: true };

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Reject(resolver.ResolveAny(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        var fault = new LinkFault { IsCut = true, RejectingNodes = Nodes.Named };
        var cables = host.Injector.Cables;
        cables.Add(fault, Nodes.Named, host.Cluster.AllNodes, bothWays: true);
        var firewall = $"the firewall of {host.Cluster.NamesOf(Nodes.Named)}";
        host.Report("reject", node: null, $"{firewall} rejects packets");
        return () =>
        {
            cables.Remove(fault);
            host.Report(node: null, new Healed($"{firewall} accepts packets again"));
        };
    }
}
