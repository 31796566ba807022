using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A verb that runs <c>ocf cluster stop --all</c> on these nodes.</summary>
internal sealed record ClusterStop(NodeSelector Nodes) : DirectVerb
{
    private const string Command = "cluster stop";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    internal static VerbKind Word { get; } = new(
        "cluster-stop", VerbFamily.Operator,
        """
        description: >-
          An operator stops the cluster from this node: all nodes of its view leave. They are started at the end of for.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.Nodes(value) is { } nodes ? new ClusterStop(nodes) : null)
    {
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilBoot;

    internal override IReadOnlyList<Act> Needs => [Act.Command, Act.KillProcess];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [new ClusterStop(choose.Up(Nodes))];

    internal override Action Do(IStage stage)
    {
        var running = stage.Cluster.AllNodes.Where(stage.Facts.IsUp);
        foreach (var node in stage.Targets(Nodes, Command))
        {
            if (!stage.IsReachable(node, Command)) continue;
            stage.Report(Word.Name, node, "is asked to stop the cluster");
            stage.Acts.Ask(node, new StopCluster(Timeout), answer =>
            {
                var response = answer is OrderAnswered answered
                    ? CommandStory.Of(Command, answered.Outcome, answered.Why, wasSoAlready: false, shortfall: null)
                    : CommandStory.InDoubt(Command, $"{stage.Cluster.NameOf(node)} ended before it answered");
                if (response is not null) stage.Report(node: null, response);
            });
        }

        // The end of 'for' starts each node that was running, once it has left.
        return () => stage.StartWhenLeft(running);
    }
}
