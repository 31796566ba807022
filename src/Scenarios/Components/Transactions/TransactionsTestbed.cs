using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Declares the invariant, metric and workloads for clients' transactions over stores that all clients can reach.
/// A "branch" is the part of a transaction in one store. It is "in doubt" from when it is prepared until the store
/// commits it or rolls it back.
/// </summary>
public static class TransactionsTestbed
{
    /// <summary>
    /// A workload like <see cref="WorkloadKind.Transactions"/>, in which each transaction names a group of voters.
    /// </summary>
    public static WorkloadKind OfGroups { get; } = new("group-transactions");

    /// <summary>The invariant that a transaction is committed in all of its stores or in none.</summary>
    public static Promise Atomic { get; } = new(
        "S8",
        "atomic-transactions",
        FailureKind.Safety,
        "a transaction is committed in all stores or in none, and no store waits for ever",
        "One store has committed what another one has rolled back, or a client was told otherwise. Look for a branch "
        + "that was ended before the replicated state had decided. In the stores of nodes a transaction may also have "
        + "seen what no order of the others explains.",
        static truth => truth is IExactTruth exact ? new AtomicityChecker(exact) : null)
    {
        Exemptions = [NoDeciderExemption.Definition, SurvivorGivenUpExemption.Definition],
        WhyUnknown = "no clients of the lab use transactions",
    };

    /// <summary>The metric for how long each branch was in doubt. Only the simulator measures it.</summary>
    public static Metric InDoubt { get; } = Metric.AtEnd(
        "in_doubt_seconds",
        MetricUnit.Microseconds,
        "how long each branch of a transaction was prepared before its store committed it or rolled it back",
        static truth => (truth as IExactTruth)?.Transactions.Doubts
            .Select(ticks => ticks / TimeSpan.TicksPerMicrosecond).ToArray());

    /// <summary>Everything that transactions add to a testbed.</summary>
    public static TestbedSlice Slice { get; } = new("transactions")
    {
        Promises = [Atomic],
        Metrics = [InDoubt],
        Workloads = [WorkloadKind.Transactions, WorkloadKind.StoreTransactions, OfGroups],
        Facts =
        [
            .. LiveFacts.Transactions,
            Fact.OfNode(
                "prepared",
                "prepared(alice): how many branches of transactions are prepared in its store; simulated nodes only",
                static (facts, node) => (facts as IExactTruth)?.PreparedOn(node)),
        ],
    };
}
