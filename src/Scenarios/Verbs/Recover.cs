using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>A verb that runs <c>ocf cluster recover</c>, provided that all absent members are off.</summary>
internal sealed record Recover(NodeSelector Nodes) : DirectVerb
{
    private const string Command = "cluster recover";

    internal static VerbKind Definition { get; } = new(
        "recover", VerbFamily.Operator,
        """
        description: >-
          An operator makes the partition of this node continue without the absent members, if none of them has power.
          The absent members lose their votes, which the verb reconfigure can give back. When the step's time
          (its key for) is over, they start with empty disks.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        // Parses the step's value.
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new Recover(nodes) : null)
    {
        // A step may give a duration with the key "for", after which the undo action of Execute runs.
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command, Act.SwitchPower, Act.ReplaceDisk];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Recover(resolver.ResolveRunning(Nodes))];

    internal override Action Execute(IScenarioHost stage)
    {
        var nodesToReplace = NodeSet.Empty;
        foreach (var node in stage.GetTargets(Nodes, Command))
        {
            var absentMembers = stage.Cluster.MemberNodes - (stage.Facts.ViewOf(node)?.Nodes ?? NodeSet.Empty);
            var abortReason = absentMembers.Where(stage.Facts.HasPower).IsEmpty ? null : "an absent member has power";
            if (!stage.CheckReachable(node, Command) || stage.ReportIfRefused(Command, abortReason)) continue;
            stage.Injector.Recovery.Recover(node, absentMembers, refusal =>
            {
                if (stage.ReportIfRefused(Command, refusal)) return;
                nodesToReplace |= absentMembers;
                stage.Report("command", node, $"is recovered without {stage.Cluster.NamesOf(absentMembers)}");
            });
        }

        // The undo action: the members that the recovery left out return as new machines, with empty disks.
        return () =>
        {
            foreach (var node in nodesToReplace)
                stage.Injector.ReplaceDisk(node, () => Restart.PowerOnOrStart(stage, node));
        };
    }
}
