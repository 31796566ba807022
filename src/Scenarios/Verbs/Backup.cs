namespace Ocf.Scenarios;

/// <summary>A verb that backs up the cluster, like <c>ocf cluster backup</c>.</summary>
internal sealed record Backup(NodeSelector Nodes) : Verb
{
    private const string Command = "cluster backup";

    internal static VerbKind Word { get; } = new(
        "backup", VerbFamily.Operator,
        """
        description: An operator backs the cluster up on the first of these nodes that has quorum.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new Backup(nodes) : null);

    public override VerbKind Kind => Word;

    internal override IReadOnlyList<Act> Needs => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new Backup(choose.Up(Nodes))];

    internal override void Run(StepRun run, Action done)
    {
        var stage = run.Stage;
        // Deciding resolves the selector to named nodes.
        var nodes = run.Decide(this).Actions.OfType<Backup>().Single().Nodes.Named;
        if (stage.FindQuorate(each => nodes.Contains(each)) is { } node) stage.Acts.Recovery.Backup(node, End);
        else End("none of the nodes has quorum");

        // A null reason means that the backup succeeded.
        void End(string? why)
        {
            if (!stage.IsRefused(Command, why)) stage.Report("command", node: null, $"'{Command}' is done");
            stage.Changed();
            done();
        }
    }
}
