using Ocf.Hosting;

namespace Ocf.Scenarios;

/// <summary>The faults of resource agents and resources that a swarm can generate.</summary>
internal static class AgentFaults
{
    private static readonly AgentAction[] Any = [AgentAction.Start, AgentAction.Stop, AgentAction.Monitor];
    private static readonly AgentAction[] Changing = [AgentAction.Start, AgentAction.Stop];

    public static IReadOnlyList<ChaosKind> Kinds { get; } =
    [
        Fault("agent-fail", "An action fails.", 4, true, ResourceFaultKind.Fail, Any),
        Fault("agent-hang", "An action hangs until its timeout.", 3, true, ResourceFaultKind.Hang, Any),
        Fault("agent-slow", "An action is slow.", 3, true, ResourceFaultKind.Slow, Any),
        Fault("agent-never-ends", "An action hangs and cannot be killed.", 2, true, ResourceFaultKind.NeverEnds,
            Changing),
        Fault("agent-partial", "An action has its effect but reports a failure.", 2, true, ResourceFaultKind.Partial,
            Changing),
        Fault("agent-lie-started", "An agent reports a start and starts nothing.", 2, true, ResourceFaultKind.Lie,
            AgentAction.Start),
        Fault("agent-lie-stopped", "An agent reports a running resource as stopped.", 2, false, ResourceFaultKind.Lie,
            AgentAction.Stop, AgentAction.Monitor),
        new("resource-die", "A resource stops by itself.", Weight: 5, ChaosNeeds.Resources, IsSafe: true,
            verb => verb is FailResource { How: ResourceFaultKind.Die },
            draw => new(
                new FailResource(
                    draw.Resource,
                    NodeSelector.All,
                    ResourceFaultKind.Die,
                    Action: default,
                    ExitCode: 0,
                    Count: null,
                    SpanDistribution.Zero),
                For: null)),
    ];

    private static ChaosKind Fault(
        string name, string meaning, int weight, bool isSafe, ResourceFaultKind how, params AgentAction[] actions) =>
        new(
        name, meaning, weight, ChaosNeeds.Resources, isSafe,
        verb => verb is FailResource fault && fault.How == how && actions.Contains(fault.Action),
        draw =>
        {
            var action = draw.OneOf<AgentAction>(actions);
            var isFailure = how is ResourceFaultKind.Fail or ResourceFaultKind.Partial;
            var exitCode = isFailure ? 1 : action == AgentAction.Monitor ? 7 : 0;
            return new(
                new FailResource(
                    draw.Resource, draw.OneOf(NodeSelector.All, draw.RandomNode), how, action, exitCode,
                    draw.OneOf<int?>(1, 1, 2, null),
                    how == ResourceFaultKind.Slow ? draw.UpTo(leastMs: 200, mostMs: 40_000) : SpanDistribution.Zero),
                draw.Lasts(leastMs: 1_000, mostMs: 25_000));
        });
}
