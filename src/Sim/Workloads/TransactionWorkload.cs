using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates clients on the nodes that run transactions (paper 4.3.6), and recovery clients that resolve the branches
/// left behind. Recovery continues until no store has a branch in doubt.
/// </summary>
internal sealed class TransactionWorkload : SimWorkload, IWorker
{
    /// <summary>No client joins this group, so no transaction that names it may commit.</summary>
    public const string EmptyGroup = "empty";

    /// <summary>The number of rounds after the last transaction in which recovery is left to random clients.</summary>
    private const int RandomRounds = 12;

    private static readonly long Round = TimeSpan.FromSeconds(5).Ticks;

    private readonly SimStore[] _stores;
    private readonly bool _namesGroups;
    private int _open;
    private int _settlingRounds;
    private bool _hasBegunAny;
    private RandomSource? _spare;

    /// <param name="suffix">
    /// Makes the names of this workload's stores and superior unique. Recovery works by name, so another workload with
    /// the same names would end this one's branches.
    /// </param>
    public TransactionWorkload(World world, Workload workload, string suffix)
        : base(world, workload)
    {
        _stores = [.. Enumerable.Range(0, Keys).Select(number => new SimStore(world, $"s{number}{suffix}"))];
        Superior = new SimSuperior(world, $"superior{suffix}");
        _namesGroups = workload.Kind == TransactionsTestbed.OfGroups;
    }

    public SimSuperior Superior { get; }

    public override bool HasMore => base.HasMore || _open > 0 || World.Transactions.InDoubt is not null;

    /// <summary>No more transactions begin, and what is left in the stores has to be settled.</summary>
    public bool IsSettling => !base.HasMore;

    /// <summary>Notes that a transaction has ended, and lets its client begin another.</summary>
    public void End(RandomSource random)
    {
        _open--;
        BeginAnother(random);
    }

    /// <summary>
    /// Runs periodically to start extra recovery clients, because all regular clients may be waiting for frozen nodes.
    /// </summary>
    public void OnWake()
    {
        _spare ??= new RandomSource(World.Choices, "workload", $"{Id}/spare");
        if (!_hasBegunAny && World.Transactions.InDoubt is not null) BeginAnother(_spare.Value);
        _hasBegunAny = false;
        if (IsSettling)
        {
            _settlingRounds++;
            if (_settlingRounds > RandomRounds) RecoverAll(_spare.Value);
        }
        if (HasMore) Stage.Wake(Round, this);
    }

    /// <summary>
    /// Recovers the superior and all stores, because a random choice of nodes and stores may miss a branch for longer
    /// than S8 allows.
    /// </summary>
    private void RecoverAll(RandomSource random)
    {
        if (Stage.DrawRunning(random) is not { } id) return;
        var node = World.Nodes[id.Index];
        Superior.Recover(node, static () => { });
        foreach (var store in _stores.Where(each => each.Prepared.Any()))
            new StoreKeeper(this, node, random, store) { HasSuccessor = false }.Begin();
    }

    protected override void BeginOn(SimNode node, RandomSource random)
    {
        // The first client starts the periodic rounds.
        if (_spare is null) OnWake();
        _hasBegunAny = true;
        // One client in three does recovery instead of a transaction. Once no more transactions begin, all do.
        if (!base.HasMore || random.Below(3) == 0)
        {
            if (random.Below(3) == 0) Superior.Recover(node, () => BeginAnother(random));
            else new StoreKeeper(this, node, random, _stores[random.Below(_stores.Length)]).Begin();
            return;
        }

        _open++;
        var first = random.Below(_stores.Length);
        var count = 1 + random.Below(_stores.Length);
        SimStore[] used =
            [.. Enumerable.Range(0, (int)count).Select(number => _stores[(first + number) % _stores.Length])];
        // g0 and g1 are groups of the voter workload: g0 has no quorum rule, and g1 has one.
        var group = _namesGroups ? random.OneOf("g0", "g1", "g1", EmptyGroup) : "";
        new TransactionClient(this, node, random, used, group).Begin();
    }
}
