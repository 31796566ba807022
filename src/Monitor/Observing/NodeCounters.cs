using Ocf.Groups;
using Ocf.Locks;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>The numbers that the components of a member report in its status.</summary>
/// <param name="Locks">Those that clients of this node hold or wait for.</param>
/// <param name="LockGrants">In this incarnation, as are the deadlocks and the commits.</param>
/// <param name="Transactions">Those that clients of this node have open.</param>
/// <param name="InDoubt">Transactions of the whole cluster.</param>
/// <param name="FailedMessages">Those of all queues; null from a node of an earlier release.</param>
internal sealed record NodeCounters(
    long StateBytes, long StateLimitBytes, long StateEntries, long StateRevision, long ClientSessions,
    long Locks, long LockGrants, long Deadlocks, long MasteredNames,
    long Transactions, long Commits, long InDoubt, long? OldestInDoubtSeconds, long? FailedMessages)
{
    /// <summary>Null unless the node reports them all.</summary>
    public static NodeCounters? Of(StatusDetails details)
    {
        var (state, locks, transactions) = ("state", LockManager.Kind.Role, TransactionMonitor.Kind.Role);
        var isComplete = true;
        var counters = new NodeCounters(
            Get(state, "bytes used"), Get(state, "bytes limit"), Get(state, "entries"), Get(state, "revision"),
            Get(state, "client sessions"), Get(locks, "locks of programs here"), Get(locks, "grants to programs here"),
            Get(locks, "deadlocks ended here"), Get(locks, "names mastered here"),
            Get(transactions, "transactions of programs here"), Get(transactions, "committed for programs here"),
            Get(transactions, "in doubt"), Find(transactions, "age of the oldest in doubt in seconds"),
            Find(state, QueueHealth.FailedMessages));
        return isComplete ? counters : null;

        long? Find(string role, string name) =>
            details.Components.FirstOrDefault(section => section.Component == role)?.NumberOf(name);

        long Get(string role, string name)
        {
            var number = Find(role, name);
            isComplete &= number is not null;
            return number ?? 0;
        }
    }
}
