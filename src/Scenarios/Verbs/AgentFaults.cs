using Ocf.Hosting;

namespace Ocf.Scenarios;

/// <summary>The faults of resource agents and resources that a swarm can generate.</summary>
internal static class AgentFaults
{
    // The exit codes of a resource agent.
    private const int Success = 0;
    private const int GenericError = 1;
    private const int NotRunning = 7;

    private static readonly AgentAction[] AllActions = [AgentAction.Start, AgentAction.Stop, AgentAction.Monitor];
    private static readonly AgentAction[] StartAndStop = [AgentAction.Start, AgentAction.Stop];

    public static IReadOnlyList<ChaosKind> Kinds { get; } =
    [
        CreateFaultKind("agent-fail", "An action fails.", weight: 4, isSafe: true, ResourceFaultKind.Fail, AllActions),
        CreateFaultKind("agent-hang", "An action hangs until its timeout.", weight: 3, isSafe: true,
            ResourceFaultKind.Hang, AllActions),
        CreateFaultKind(
            "agent-slow", "An action is slow.", weight: 3, isSafe: true, ResourceFaultKind.Slow, AllActions),
        CreateFaultKind("agent-never-ends", "An action hangs and cannot be killed.", weight: 2, isSafe: true,
            ResourceFaultKind.NeverEnds, StartAndStop),
        CreateFaultKind("agent-partial", "An action has its effect but reports a failure.", weight: 2, isSafe: true,
            ResourceFaultKind.Partial, StartAndStop),
        CreateFaultKind("agent-lie-started", "An agent reports a start and starts nothing.", weight: 2, isSafe: true,
            ResourceFaultKind.Lie, AgentAction.Start),
        CreateFaultKind(
            "agent-lie-stopped", "An agent reports a running resource as stopped.", weight: 2, isSafe: false,
            ResourceFaultKind.Lie, AgentAction.Stop, AgentAction.Monitor),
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

    private static ChaosKind CreateFaultKind(
        string name, string description, int weight, bool isSafe, ResourceFaultKind faultKind,
        params AgentAction[] actions) =>
        new(
        name, description, weight, ChaosNeeds.Resources, isSafe,
        verb => verb is FailResource fault && fault.How == faultKind && actions.Contains(fault.Action),
        draw =>
        {
            var action = draw.OneOf<AgentAction>(actions);
            var isFailure = faultKind is ResourceFaultKind.Fail or ResourceFaultKind.Partial;
            // A lying monitor reports "not running", and a lying start or stop reports success.
            var lyingExitCode = action == AgentAction.Monitor ? NotRunning : Success;
            var exitCode = isFailure ? GenericError : lyingExitCode;
            var resource = draw.Resource;
            var nodes = draw.OneOf(NodeSelector.All, draw.RandomNode);
            // How many actions the fault hits. Null means all of them while it lasts.
            var count = draw.OneOf<int?>(1, 1, 2, null);
            var delay =
                faultKind == ResourceFaultKind.Slow ? draw.UpTo(leastMs: 200, mostMs: 40_000) : SpanDistribution.Zero;
            return new(
                new FailResource(resource, nodes, faultKind, action, exitCode, count, delay),
                draw.Lasts(leastMs: 1_000, mostMs: 25_000));
        });
}
