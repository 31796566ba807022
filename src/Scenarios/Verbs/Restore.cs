namespace Ocf.Scenarios;

/// <summary>
/// A verb that restores the last backup onto nodes with empty disks, like <c>ocf cluster restore</c> on new machines.
/// </summary>
internal sealed record Restore(NodeSelector Nodes) : DirectVerb
{
    private const string Command = "cluster restore";

    internal static VerbKind Definition { get; } = new(
        "restore", VerbFamily.Operator,
        """
        description: >-
          An operator switches the nodes off, gives them empty disks, restores the last backup onto these, and
          switches the nodes on. Without a backup nothing is done.
        $ref: "#/definitions/nodes"
        examples:
          - all
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new Restore(nodes) : null);

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command, Act.SwitchPower, Act.ReplaceDisk];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Restore(resolver.ResolvePowered(Nodes))];

    internal override Action Execute(IScenarioHost host)
    {
        if (host.ReportIfRefused(Command, host.Injector.Recovery.HasBackup ? null : "there is no backup"))
            return NoUndo;
        foreach (var node in host.GetTargets(Nodes, Command))
        {
            host.Injector.CutPower(node, "is switched off for a restore");
            host.Injector.ReplaceDisk(node, () => host.Injector.Recovery.Restore(node, refusal =>
            {
                if (host.ReportIfRefused(Command, refusal)) return;
                host.Report("command", node, "is restored from the backup");
                host.Injector.PowerOn(node);
            }));
        }

        return NoUndo;
    }
}
