namespace Ocf.Scenarios;

/// <summary>
/// The names of the swarm features that decide how a generated run ends. Such features exclude each other through this
/// list, so that no run has two of them.
/// </summary>
internal static class SwarmEndings
{
    public static IReadOnlyList<string> All { get; } =
    [
        "a blackout of a pair", "a lost majority", "a restore", "failover without fencing", "a node stays degraded",
        "a core returns", "a node that never starts", "a removed node", "a reinstalled node", "a rolled-back disk",
        "a rebuilt majority", "two recoveries", "a missed change of a watchdog", "a crash loop",
        "a return with an old file", "a hang that cannot be fenced", "a missed command", "a replaced witness",
        "a change of witness after a loss", "a reinstalled cluster", "a copy at the witness",
        "a store of a former cluster", "a pair that serves by turns", "an outdated coordinator",
        "a primary that restarts without its address", "a missed attribute",
    ];
}
