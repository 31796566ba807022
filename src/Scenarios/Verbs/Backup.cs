namespace Ocf.Scenarios;

/// <summary>A verb that backs up the cluster, like <c>ocf cluster backup</c>.</summary>
internal sealed record Backup(NodeSelector Nodes) : Verb
{
    private const string Command = "cluster backup";

    internal static VerbKind Definition { get; } = new(
        "backup", VerbFamily.Operator,
        """
        description: An operator backs the cluster up on the first of these nodes that has quorum.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new Backup(nodes) : null);

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new Backup(resolver.ResolveRunning(Nodes))];

    internal override void Run(StepExecution run, Action onDone)
    {
        var host = run.Host;
        // Resolving this verb turns its node selector into a list of named nodes.
        var nodes = run.Resolve(this).Actions.OfType<Backup>().Single().Nodes.Named;
        if (host.FindQuorateNode(each => nodes.Contains(each)) is { } node)
            host.Injector.Recovery.Backup(node, Finish);
        else Finish("none of the nodes has quorum");

        // A null reason means that the backup succeeded.
        void Finish(string? failureReason)
        {
            if (!host.ReportIfRefused(Command, failureReason))
                host.Report("command", node: null, $"'{Command}' is done");
            host.NotifyChanged();
            onDone();
        }
    }
}
