using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>A verb that runs <c>ocf cluster recover</c>, provided that all absent members are off.</summary>
internal sealed record Recover(NodeSelector Nodes) : DirectVerb
{
    private const string Command = "cluster recover";

    internal static VerbKind Word { get; } = new(
        "recover", VerbFamily.Operator,
        """
        description: >-
          An operator has the partition of this node go on without the absent members, if none of them has power.
          They lose their votes, which reconfigure gives back. At the end of for they start with empty disks.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new Recover(nodes) : null)
    {
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Word;

    internal override IReadOnlyList<Act> Needs => [Act.Command, Act.SwitchPower, Act.ReplaceDisk];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new Recover(choose.Up(Nodes))];

    internal override Action Do(IStage stage)
    {
        var replaced = NodeSet.Empty;
        foreach (var node in stage.Targets(Nodes, Command))
        {
            var lost = stage.Cluster.MemberNodes - (stage.Facts.ViewOf(node)?.Nodes ?? NodeSet.Empty);
            var objection = lost.Where(stage.Facts.HasPower).IsEmpty ? null : "an absent member has power";
            if (!stage.IsReachable(node, Command) || stage.IsRefused(Command, objection)) continue;
            stage.Acts.Recovery.Recover(node, lost, why =>
            {
                if (stage.IsRefused(Command, why)) return;
                replaced |= lost;
                stage.Report("command", node, $"is recovered without {stage.Cluster.NamesOf(lost)}");
            });
        }

        return () =>
        {
            foreach (var node in replaced) stage.Acts.ReplaceDisk(node, () => Restart.SwitchOn(stage, node));
        };
    }
}
