using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>Creates and drives the workloads of one run whose clients are simulated.</summary>
internal sealed class WorkloadDriver
{
    private readonly IClientWorkload[] _workloads;
    private int _transactionWorkloadCount;

    public WorkloadDriver(World world, Scenario scenario)
    {
        var keepsLatencies = scenario.Expect.Limits.Any(limit => limit.Metric == WorkloadsTestbed.ClientLatency.Name);
        // A workload with a command runs a real program, and so has no simulated clients.
        _workloads =
        [
            .. from workload in scenario.Workloads
               where workload.Kind.Command is null
               select CreateWorkload(world, workload, keepsLatencies),
        ];
        Histories = PortableWorkloads.CollectHistories(_workloads);
    }

    /// <summary>The clients' histories, which grow as the run continues.</summary>
    public IReadOnlyList<WorkloadHistory> Histories { get; }

    public IReadOnlyList<IClientTimes> ClientTimes =>
        [.. _workloads.Select(workload => workload.RecordedHistory).OfType<IClientTimes>()];

    /// <summary>Whether every workload that has an end time has finished.</summary>
    public bool AreAllFinished
    {
        get
        {
            foreach (var workload in _workloads)
                if (!workload.IsFinished)
                    return false;
            return true;
        }
    }

    public void Begin()
    {
        foreach (var workload in _workloads) workload.Begin();
    }

    /// <summary>Notifies the workloads if the change concerns resources or machines.</summary>
    public void OnWorldChanged(Aspect changed)
    {
        if ((changed & (Aspect.Resources | Aspect.Machines)) == 0) return;
        foreach (var workload in _workloads) workload.OnClusterChanged();
    }

    private IClientWorkload CreateWorkload(World world, Workload workload, bool keepsLatencies)
    {
        if (PortableWorkloads.Supports(workload.Kind))
            return PortableWorkloads.Create(new SimClientStage(world), workload, keepsLatencies);
        if (workload.Kind == WorkloadKind.KvRegister) return new KvWorkload(world, workload, keepsLatencies);
        if (workload.Kind == WorkloadKind.StateWatcher) return new WatcherWorkload(world, workload);
        if (workload.Kind == WorkloadKind.Locks) return new LockWorkload(world, workload);
        if (workload.Kind == WorkloadKind.Transactions || workload.Kind == TransactionsTestbed.OfGroups)
        {
            _transactionWorkloadCount++;
            var nameSuffix = _transactionWorkloadCount == 1 ? "" : $"-{_transactionWorkloadCount}";
            return new TransactionWorkload(world, workload, nameSuffix);
        }
        if (workload.Kind == WorkloadKind.RepeatedOrders) return new CommandWorkload(world, workload);
        if (workload.Kind == WorkloadKind.StoreTransactions) return new AppendWorkload(world, workload);
        throw new NotSupportedException($"the simulator plays no clients of kind {workload.Kind.Name}");
    }
}
