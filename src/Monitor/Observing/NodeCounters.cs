using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>The numbers that the components of a member report in its status.</summary>
/// <param name="Locks">The locks that clients of this node hold or wait for.</param>
/// <param name="LockGrants">
/// The grants in this incarnation. Deadlocks and commits are counted per incarnation too.
/// </param>
/// <param name="Transactions">The transactions that clients of this node have open.</param>
/// <param name="InDoubt">The transactions in doubt in the whole cluster.</param>
/// <param name="FailedMessages">The failed messages of all queues; null if the node runs an earlier release.</param>
internal sealed record NodeCounters(
    long StateBytes, long StateLimitBytes, long StateEntries, long StateRevision, long ClientSessions,
    long Locks, long LockGrants, long Deadlocks, long MasteredNames,
    long Transactions, long Commits, long InDoubt, long? OldestInDoubtSeconds, long? FailedMessages)
{
    /// <summary>Reads the counters from a status. Returns null if a required one is missing.</summary>
    public static NodeCounters? FromStatus(StatusDetails details)
    {
        var hasAllRequired = true;
        var counters = new NodeCounters(
            ReadRequired(StateUsage.BytesUsed), ReadRequired(StateUsage.BytesLimit),
            ReadRequired(ReplicatedState.EntriesGauge),
            ReadRequired(ReplicatedState.RevisionGauge), ReadRequired(StateUsage.Sessions),
            ReadRequired(LockManager.LocksGauge),
            ReadRequired(LockManager.GrantsGauge), ReadRequired(LockManager.DeadlocksGauge),
            ReadRequired(LockManager.MasteredGauge),
            ReadRequired(TransactionMonitor.OpenGauge), ReadRequired(TransactionMonitor.CommitsGauge),
            ReadRequired(InDoubtTransactions.CountGauge),
            InDoubtTransactions.OldestAgeGauge.ReadFrom(details.Components),
            QueueHealth.FailedMessages.ReadFrom(details.Components));
        return hasAllRequired ? counters : null;

        long ReadRequired(Gauge gauge)
        {
            var number = gauge.ReadFrom(details.Components);
            hasAllRequired &= number is not null;
            return number ?? 0;
        }
    }
}
