using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The scenario verb (kind of step) <c>cluster-stop</c>, which runs <c>ocf cluster stop --all</c> on the given nodes.
/// </summary>
internal sealed record ClusterStop(NodeSelector Nodes) : DirectVerb
{
    private const string Command = "cluster stop";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    internal static VerbKind Definition { get; } = new(
        "cluster-stop", VerbFamily.Operator,
        """
        description: >-
          An operator stops the cluster from this node: all nodes of its view leave. They start again when the step's
          'for' time ends.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new ClusterStop(nodes) : null)
    {
        For = UseOfFor.Allowed,
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilBoot;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command, Act.KillProcess];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new ClusterStop(resolver.ResolveRunning(Nodes))];

    /// <summary>Sends the command, and returns the action that undoes it when the step's 'for' time ends.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        var runningBeforeStop = host.Cluster.AllNodes.Where(host.Facts.IsUp);
        foreach (var node in host.GetTargets(Nodes, Command))
        {
            if (!host.CheckReachable(node, Command)) continue;
            host.Report(Definition.Name, node, "is asked to stop the cluster");
            host.Injector.SendRequest(node, new StopCluster(Timeout), answer =>
            {
                var timelineEntry = answer is OrderAnswered answered
                    ? CommandTimelineEntries.ForOutcome(
                        Command, answered.Outcome, answered.Why, wasAlreadyInEffect: false, shortfall: null)
                    : CommandTimelineEntries.InDoubt(Command, $"{host.Cluster.NameOf(node)} ended before it answered");
                if (timelineEntry is not null) host.Report(node: null, timelineEntry);
            });
        }

        // Restart the nodes that were running before the command, each as soon as it has left the cluster.
        return () => host.StartAfterLeaving(runningBeforeStop);
    }
}
