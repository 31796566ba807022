using Ocf.Kernel;
using Ocf.Resources;
using static Ocf.Monitor.Metric;

namespace Ocf.Monitor;

/// <summary>Metrics of the local daemon, its store and its clients.</summary>
/// <remarks>
/// Each entry has a name, its label names if any, a help text, and a function that reads the value or the samples from
/// a <see cref="Snapshot"/> <c>s</c>. A sample is a value followed by its label values.
/// </remarks>
internal static class DaemonMetrics
{
    public static IReadOnlyList<MetricFamily> All { get; } =
    [
        new Metric("ocf_daemon_info", ["cluster_name", "node", "version"], "1 for the local node.",
            s => [new(1, s.Status.Details.Cluster, s.Status.Details.Node, s.Status.Details.Version)]),
        Number("ocf_daemon_start_time_seconds", "When the daemon started, and its counters with it.",
            s => s.Inventory?.StartedAt / 1000.0),
        Number("ocf_config_revision", "The applied revision of the configuration.", s => s.Status.Details.Revision),
        new Metric("ocf_health", ["state"], "Whether the verdict of the status is ok, unknown, warning or critical.",
            s => HealthLevelSamples(s.EvaluateHealth().Level)),
        Number("ocf_warnings", "The warnings of all members in the status.", s => s.Status.Warnings.Count()),
        new Metric("ocf_findings", ["code", "level", "node", "subject"], "How many such findings the status has.",
            CountFindings),
        new Metric("ocf_events_total", ["kind"], "Events that this node saw, such as node-left and fence-confirmed.",
            s => (s.Inventory?.Events ?? []).Select(each => new Sample(each.Count, each.Kind.Name()))),
        new LatencyMetric("ocf_journal_sync_duration_seconds", "A histogram of the waits for a durable journal.",
            s => s.Inventory?.Sync),
        Number("ocf_state_used_bytes", "What clients use of the replicated state.", s => s.Counters?.StateBytes),
        Number("ocf_state_limit_bytes", "What clients may use of it.", s => s.Counters?.StateLimitBytes),
        Number("ocf_state_entries", "The entries of the replicated state.", s => s.Counters?.StateEntries),
        Number("ocf_state_revision", "The revision of the replicated state.", s => s.Counters?.StateRevision),
        Number("ocf_state_sessions", "The client sessions in the replicated state.", s => s.Counters?.ClientSessions),
        Number("ocf_queue_failed_messages", "The failed messages of all queues.", s => s.Counters?.FailedMessages),
        Number("ocf_locks", "The locks that local clients hold or wait for.", s => s.Counters?.Locks),
        new Metric("ocf_locks_granted", ["lockspace"], "The locks that local clients hold.",
            s => (s.Inventory?.Lockspaces ?? []).Select(each => new Sample(each.Granted, each.Name))),
        new Metric("ocf_locks_waiting", ["lockspace"], "The requests and conversions of local clients that wait.",
            s => (s.Inventory?.Lockspaces ?? []).Select(each => new Sample(each.Waiting, each.Name))),
        Number("ocf_lock_names_mastered", "The lock names that this node masters.", s => s.Counters?.MasteredNames),
        Number("ocf_lock_grants_total", "Grants to local clients.", s => s.Counters?.LockGrants),
        Number("ocf_lock_deadlocks_total", "Deadlocks that this node has ended.", s => s.Counters?.Deadlocks),
        Number("ocf_transactions_open", "The open transactions of local clients.", s => s.Counters?.Transactions),
        Number("ocf_transaction_commits_total", "Commits of local clients.", s => s.Counters?.Commits),
        Number("ocf_transactions_in_doubt", "The transactions in doubt in the cluster.", s => s.Counters?.InDoubt),
        Number("ocf_transaction_in_doubt_age_seconds", "The age of the oldest transaction in doubt.",
            s => s.Counters?.OldestInDoubtSeconds),
    ];

    /// <summary>Returns one sample for each distinct finding, with the number of times that it occurs.</summary>
    private static IEnumerable<Sample> CountFindings(Snapshot snapshot) => snapshot.EvaluateHealth().Findings
        .Select(each => each.Finding)
        .CountBy(each => (each.Code, each.Level, each.Node, each.Subject))
        .Select(count => new Sample(
            count.Value, count.Key.Code, count.Key.Level.ToLowerName(), count.Key.Node, count.Key.Subject));

    /// <summary>Returns a sample for each health level of a cluster: 1 for the current one, and else 0.</summary>
    private static IEnumerable<Sample> HealthLevelSamples(HealthLevel health) =>
        from level in Enum.GetValues<HealthLevel>()
        where level != HealthLevel.Inactive
        select new Sample(level == health, level.ToLowerName());
}
