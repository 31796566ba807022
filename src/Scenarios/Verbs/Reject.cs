namespace Ocf.Scenarios;

/// <summary>
/// A verb that makes a machine's firewall reject the cluster's packets, as happens while its rules are being loaded.
/// Unlike with <see cref="Drop"/>, senders get the same response as if the daemon had exited.
/// </summary>
internal sealed record Reject(NodeSelector Nodes) : DirectVerb
{
    internal static VerbKind Word { get; } = new(
        "reject", VerbFamily.Network,
        """
        description: >-
          The firewall of a machine drops the packets that its node sends, and answers those that arrive with ICMP
          "port unreachable".
        $ref: "#/definitions/target"
        examples:
          - {node: n1, for: 2s}
        """,
        (reading, value) => reading.Target(value, (nodes, _) => new Reject(nodes)))
    {
        For = UseOfFor.Allowed,
        Cures = ["heal"],
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilEnded;

    internal override IReadOnlyList<Act> Needs => [Act.CutLinks, Act.RejectPackets];

    public override bool IsEndedBy(Verb later) => later is Heal { IsFull: true };

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new Reject(choose.Any(Nodes))];

    internal override Action Do(IStage stage)
    {
        var fault = new LinkFault { Cut = true, Rejects = Nodes.Named };
        var cables = stage.Acts.Cables;
        cables.Add(fault, Nodes.Named, stage.Cluster.AllNodes, bothWays: true);
        var firewall = $"the firewall of {stage.Cluster.NamesOf(Nodes.Named)}";
        stage.Report("reject", node: null, $"{firewall} rejects packets");
        return () =>
        {
            cables.Remove(fault);
            stage.Report(node: null, new Healed($"{firewall} accepts packets again"));
        };
    }
}
