using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>The scenario of each planted bug that its swarm shows too rarely for a search in every build.</summary>
internal static class DirectedScenarios
{
    public static IReadOnlyList<DirectedScenario> All { get; } =
    [
        Own("an-answer-of-another-life-counts", "S4"),
        Own("an-entry-of-the-log-is-not-written", "S6"),
        Own("what-is-sent-counts-as-agreed", "S6"),
        Own("any-member-may-lead", "S6"),
        Own("a-primary-is-not-written", "S3b"),
        Own("every-holder-is-a-witness", "S7"),
        Own("a-late-decision-counts", "S8"),
        new("a-switch-that-fails-has-done-it", "S2", "scenarios/fencing/a-broken-power-switch-delays-failover.yaml"),
        Own("a-failed-fencing-is-not-repeated", "L1"),
        Own("an-attempt-that-failed-is-given-up", "S2"),
        Own("an-agent-that-never-ended-has-done-it", "S2"),
        Own("a-stop-that-failed-has-done-it", "S2"),
        Own("running-resources-are-not-probed", "S2"),
        Own("a-start-under-way-is-not-told", "S2"),
        Own("a-failure-is-not-told", "L1"),
        Own("health-is-checked-once", "L1", file: "a-failure-is-not-told"),
        Own("a-monitor-that-fails-is-not-heeded", "L1", file: "a-failure-is-not-told"),
        Own("a-start-needs-no-quorum", "S3"),
        Own("orders-of-any-node-are-obeyed", "S2"),
        Own("a-node-never-seen-counts-as-off", "S2"),
    ];

    private static DirectedScenario Own(string id, string breaks, string? file = null) =>
        new(id, breaks, $"tests/Sim.Tests/Museum/Directed/{file ?? id}.yaml");
}
