using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates clients on the nodes that run distributed transactions, and recovery clients that resolve the branches
/// left behind. A branch is the part of a transaction in one store, and is in doubt while it is prepared but undecided.
/// Recovery continues until no store has a branch in doubt. See section 4.3.6 of the OCF paper.
/// </summary>
/// <remarks>
/// The workload has two phases. First it runs transactions and recovery side by side. When its time is over, it is
/// <i>settling</i>: no transaction begins, and only recovery goes on. The <i>superior</i> is a transaction manager
/// outside the cluster, which decides some of the transactions, and has a recovery of its own.
/// </remarks>
internal sealed class TransactionWorkload : SimWorkload, ITimerTarget
{
    /// <summary>No client joins this group, so no transaction that names it may commit.</summary>
    public const string EmptyGroup = "empty";

    /// <summary>
    /// For this many rounds after transactions stop beginning, recovery is left to randomly started clients. After that
    /// every round recovers everything. A round is one call of <see cref="OnWake"/>.
    /// </summary>
    private const int RandomRecoveryRounds = 12;

    private static readonly long RoundInterval = TimeSpan.FromSeconds(5).Ticks;

    private readonly SimTransactionStore[] _stores;
    private readonly bool _usesGroupQuorum;
    private int _openTransactions;
    private int _settlingRounds;
    private bool _hasStartedClientThisRound;

    // Null until the first round. A RandomSource is a struct, hence the uses of Value.
    private RandomSource? _recoveryRandom;

    /// <param name="suffix">
    /// Makes the names of this workload's stores and superior unique. Recovery works by name, so another workload with
    /// the same names would end this one's branches.
    /// </param>
    public TransactionWorkload(World world, Workload workload, string suffix)
        : base(world, workload)
    {
        _stores =
            [.. Enumerable.Range(0, KeyCount).Select(number => new SimTransactionStore(world, $"s{number}{suffix}"))];
        Superior = new SimSuperior(world, $"superior{suffix}");
        _usesGroupQuorum = workload.Kind == TransactionsTestbed.OfGroups;
    }

    /// <summary>The outside coordinator that decides the transactions which the cluster only prepares.</summary>
    public SimSuperior Superior { get; }

    public override bool IsActive => base.IsActive || _openTransactions > 0 || World.Transactions.InDoubt is not null;

    /// <summary>Whether the workload's time is over, so that only recovery goes on.</summary>
    public bool IsSettling => !base.IsActive;

    /// <summary>Notes that a transaction has ended, and lets its client begin another.</summary>
    public void OnTransactionEnded(RandomSource random)
    {
        _openTransactions--;
        StartReplacementClient(random);
    }

    /// <summary>
    /// Runs one round. If no client has started since the last round although a branch is in doubt, it starts an extra
    /// client, because all regular clients may be waiting for frozen nodes.
    /// </summary>
    public void OnWake()
    {
        _recoveryRandom ??= new RandomSource(World.Choices, "workload", $"{Id}/spare");
        if (!_hasStartedClientThisRound && World.Transactions.InDoubt is not null)
            StartReplacementClient(_recoveryRandom.Value);
        _hasStartedClientThisRound = false;
        if (IsSettling)
        {
            _settlingRounds++;
            if (_settlingRounds > RandomRecoveryRounds) RecoverAll(_recoveryRandom.Value);
        }
        if (IsActive) Stage.ScheduleWake(RoundInterval, this);
    }

    /// <summary>
    /// Recovers the superior and all stores. Clients that choose nodes and stores at random might leave a branch in
    /// doubt for so long that the run would fail invariant S8, which checks transactions.
    /// </summary>
    private void RecoverAll(RandomSource random)
    {
        if (Stage.PickRunningNode(random) is not { } id) return;
        var node = World.Nodes[id.Index];
        Superior.Recover(node, static () => { });
        foreach (var store in _stores.Where(each => each.PreparedBranches.Any()))
            new StoreRecoveryClient(this, node, random, store) { HasSuccessor = false }.Begin();
    }

    protected override void BeginOn(SimNode node, RandomSource random)
    {
        // The first client starts the periodic rounds.
        if (_recoveryRandom is null) OnWake();
        _hasStartedClientThisRound = true;
        // One client in three does recovery instead of a transaction. Once no more transactions begin, all do.
        if (IsSettling || random.Below(3) == 0)
        {
            // One recovery in three is the superior's. The others recover a random store.
            if (random.Below(3) == 0) Superior.Recover(node, () => StartReplacementClient(random));
            else new StoreRecoveryClient(this, node, random, _stores[random.Below(_stores.Length)]).Begin();
            return;
        }

        _openTransactions++;
        // The transaction uses a random number of consecutive stores, wrapping around at the end of the array.
        var firstStoreIndex = random.Below(_stores.Length);
        var storeCount = 1 + random.Below(_stores.Length);
        SimTransactionStore[] usedStores =
            [.. Enumerable.Range(0, (int)storeCount)
                .Select(number => _stores[(firstStoreIndex + number) % _stores.Length])];
        // The commit may require the quorum of a process group; an empty name requires none. The clients of another
        // workload join the group g0, which has no quorum rule, and g1, which has one and is drawn twice as often.
        var group = _usesGroupQuorum ? random.OneOf("g0", "g1", "g1", EmptyGroup) : "";
        new TransactionClient(this, node, random, usedStores, group).Begin();
    }
}
