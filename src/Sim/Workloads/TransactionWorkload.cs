using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Clients on the nodes that run transactions (paper 4.3.6), and others that look after what they leave behind. The
/// latter go on until no store is in doubt.
/// </summary>
internal sealed class TransactionWorkload : SimWorkload, IWorker
{
    /// <summary>No client joins this group, so no transaction that names it may commit.</summary>
    public const string EmptyGroup = "empty";

    /// <summary>For so many rounds after the last transaction, recovery is left to chance.</summary>
    private const int RandomRounds = 12;

    private static readonly long Round = TimeSpan.FromSeconds(5).Ticks;

    private readonly SimStore[] _stores;
    private readonly bool _namesGroups;
    private int _open;
    private int _settlingRounds;
    private bool _hasBegunAny;
    private Dice? _spare;

    /// <param name="suffix">For the names of its stores and superior. Recovery goes by name, so a namesake of another
    /// workload would end their branches.</param>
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

    /// <summary>A transaction has ended, and its client begins another one.</summary>
    public void End(Dice dice)
    {
        _open--;
        BeginAnother(dice);
    }

    /// <summary>All clients may wait for frozen nodes. Another one has to look after the stores then.</summary>
    public void GoOn()
    {
        _spare ??= new Dice(World.Choices, "workload", $"{Id}/spare");
        if (!_hasBegunAny && World.Transactions.InDoubt is not null) BeginAnother(_spare.Value);
        _hasBegunAny = false;
        if (IsSettling && ++_settlingRounds > RandomRounds) RecoverAll(_spare.Value);
        if (HasMore) Stage.Wake(Round, this);
    }

    /// <summary>A random choice of nodes and stores may miss a branch for longer than S8 waits.</summary>
    private void RecoverAll(Dice dice)
    {
        if (Stage.DrawRunning(dice) is not { } id) return;
        var node = World.Nodes[id.Index];
        Superior.Recover(node, static () => { });
        foreach (var store in _stores.Where(each => each.Prepared.Any()))
            new StoreKeeper(this, node, dice, store) { HasSuccessor = false }.Begin();
    }

    protected override void BeginOn(SimNode node, Dice dice)
    {
        if (_spare is null) GoOn();
        _hasBegunAny = true;
        if (!base.HasMore || dice.Below(3) == 0)
        {
            if (dice.Below(3) == 0) Superior.Recover(node, () => BeginAnother(dice));
            else new StoreKeeper(this, node, dice, _stores[dice.Below(_stores.Length)]).Begin();
            return;
        }

        _open++;
        var first = dice.Below(_stores.Length);
        var count = 1 + dice.Below(_stores.Length);
        SimStore[] used =
            [.. Enumerable.Range(0, (int)count).Select(number => _stores[(first + number) % _stores.Length])];
        // The first two are groups of the workload of voters, without a rule for quorum and with one.
        var group = _namesGroups ? dice.OneOf("g0", "g1", "g1", EmptyGroup) : "";
        new TransactionClient(this, node, dice, used, group).Begin();
    }
}
