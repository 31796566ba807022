namespace Ocf.Scenarios;

/// <summary>
/// Creates the workloads whose clients only send requests and receive answers, and so can run on both simulated and
/// real nodes.
/// </summary>
internal static class PortableWorkloads
{
    private static readonly Dictionary<WorkloadKind, Func<IClientEnvironment, Workload, bool, IClientWorkload>>
        Factories = new()
    {
        [WorkloadKind.StateRegister] = (stage, workload, keepsLatencies) =>
            new StateWorkload(stage, workload, keepsLatencies),
        [WorkloadKind.StateHolder] = (stage, workload, _) => new HolderWorkload(stage, workload),
        [WorkloadKind.GroupMember] = (stage, workload, _) => new GroupWorkload(stage, workload),
        [OperatorsTestbed.LeaveWatchers] = (stage, workload, _) => new LeaveWorkload(stage, workload),
        [GroupQuorumTestbed.Members] = (stage, workload, _) => new QuorumWorkload(stage, workload),
        [VotingTestbed.Voters] = (stage, workload, _) => new VoterWorkload(stage, workload),
        [VotingTestbed.Leases] = (stage, workload, _) => new LeaseWorkload(stage, workload),
        [BarriersTestbed.Parties] = (stage, workload, _) => new BarrierWorkload(stage, workload),
        [QueuesTestbed.Users] = (stage, workload, _) => new QueueWorkload(stage, workload),
        [QueuesTestbed.FailingQueues] = (stage, workload, _) => new FailingQueueWorkload(stage, workload),
        [StateTestbed.Semaphores] = (stage, workload, _) => new HolderWorkload(stage, workload),
        [StateTestbed.TransientKeys] = (stage, workload, _) => new TransientKeyWorkload(stage, workload),
        [RetriesTestbed.RetriedChanges] = (stage, workload, _) => new RetryWorkload(stage, workload),
        [EventsTestbed.Users] = (stage, workload, _) => new EventWorkload(stage, workload),
        [EventsTestbed.ClusterReaders] = (stage, workload, _) => new ClusterTopicWorkload(stage, workload),
    };

    public static bool Supports(WorkloadKind kind) => Factories.ContainsKey(kind);

    /// <param name="keepsLatencies">Whether to record each operation's latency, because a metric needs it.</param>
    public static IClientWorkload Create(IClientEnvironment stage, Workload workload, bool keepsLatencies) =>
        Factories[workload.Kind](stage, workload, keepsLatencies);

    public static WorkloadHistory[] CollectHistories(IEnumerable<IClientWorkload> workloads) =>
    [
        .. from workload in workloads
           let recorded = workload.RecordedHistory
           where recorded is not null
           select new WorkloadHistory(workload.Id, recorded.History),
    ];
}
