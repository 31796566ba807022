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

    internal override Action Execute(IScenarioHost host)
    {
        var nodesToReplace = NodeSet.Empty;
        foreach (var node in host.GetTargets(Nodes, Command))
        {
            var members = host.Cluster.MemberNodes - host.Injector.Recovery.GetRemovalsKnownTo(node);
            var absentMembers = members - (host.Facts.ViewOf(node)?.Nodes ?? NodeSet.Empty);
            var abortReason = absentMembers.Where(host.Facts.HasPower).IsEmpty ? null : "an absent member has power";
            if (!host.CheckReachable(node, Command) || host.ReportIfRefused(Command, abortReason)) continue;
            host.Injector.Recovery.Recover(node, absentMembers, refusal =>
            {
                if (host.ReportIfRefused(Command, refusal)) return;
                nodesToReplace |= absentMembers;
                host.Report("command", node, $"is recovered without {host.Cluster.NamesOf(absentMembers)}");
            });
        }

        // The undo action: the members that the recovery left out return as new machines, with empty disks.
        return () =>
        {
            foreach (var node in nodesToReplace)
                host.Injector.ReplaceDisk(node, () => Restart.PowerOnOrStart(host, node));
        };
    }
}
