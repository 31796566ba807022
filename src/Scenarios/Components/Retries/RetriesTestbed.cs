using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// Declares the workload, invariant and coverage probes for changes that clients retry as the client library does.
/// </summary>
internal static class RetriesTestbed
{
    public static WorkloadKind RetriedChanges { get; } = new("retried-changes");

    public static Promise AtMostOnce { get; } = new(
        "S13",
        "at-most-once",
        FailureKind.Safety,
        "a retried request takes effect at most once",
        "A change was applied twice, or its client got an answer that is not true. Look at the attempts that got no "
        + "answer, and at the sessions that expired before the retry.",
        static truth => truth is IProgramTruth clientTruth ? new AtMostOnceChecker(clientTruth) : null)
    {
        WhyUnknown = "this world plays no clients",
    };

    public static TestbedSlice Slice { get; } = new("retries")
    {
        Features = [Feature.ForProperty("client-sessions", oneIn: 3, "1", "2", "4")],
        Promises = [AtMostOnce],
        Observes = [typeof(ProgramTalked)],
        Workloads = [RetriedChanges],
        Probes =
        [
            CreateRetryProbe("retries: a retry is answered as done", StateOutcome.Done),
            CreateRetryProbe("retries: a retry finds its session expired", StateOutcome.SessionExpired),
        ],
    };

    /// <summary>
    /// Creates a coverage probe that fires when a client retries a change whose first outcome is unknown, and gets the
    /// given outcome. <c>ProgramTalked</c> holds the client and a message that it has sent or received.
    /// </summary>
    private static Probe CreateRetryProbe(string name, StateOutcome outcome) => Probe.Of<ProgramTalked>(
        name,
        talked =>
            talked is (ChangeRetry { IsInDoubt: true }, StateChanged changed) && changed.Result.Outcome == outcome);
}
