using System.Globalization;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates clients that append to lists in the stores of several nodes within transactions. A transaction has one
/// "branch" in each store. Other clients recover the branches that a dead client has left unfinished. MODEL: a client
/// reaches the stores of all nodes, and dies when it loses the connection to its own node.
/// </summary>
internal sealed class AppendWorkload(World world, Workload workload) : SimWorkload(world, workload)
{
    /// <summary>
    /// How many transactions end between two checks of the history. A check takes longer as the history grows.
    /// </summary>
    private const int TransactionsPerCheck = 200;

    private readonly SerialHistory _history = new();
    private long _lastValue;
    private int _endedSinceCheck;

    /// <summary>Always true, because recovery clients keep running for the whole run.</summary>
    public override bool IsActive => true;

    public static string GetStoreName(SimNode store) =>
        string.Create(CultureInfo.InvariantCulture, $"store-{store.Id.Index}");

    public void RecordTransaction(ListTransaction transaction) => _history.Add(transaction);

    /// <summary>Records the outcome of the transaction that appended this value, which identifies it.</summary>
    public void RecordOutcome(string value, TransactionOutcome outcome)
    {
        if (outcome == TransactionOutcome.Open) return;
        if (outcome == TransactionOutcome.Committed) _history.Committed(value);
        else if (outcome is TransactionOutcome.RolledBack or TransactionOutcome.TimedOut
                 or TransactionOutcome.NoGroupQuorum)
            _history.RolledBack(value);
        _endedSinceCheck++;
        if (_endedSinceCheck % TransactionsPerCheck == 0) CheckHistory();
    }

    protected override void BeginOn(SimNode node, RandomSource random)
    {
        // The base class says whether the workload's period, in which new transactions begin, is still running.
        var hasPeriodEnded = !base.IsActive;
        if (hasPeriodEnded && _endedSinceCheck > 0) CheckHistory();
        // One client in four does recovery instead of a transaction. Once no more transactions begin, all do.
        if (hasPeriodEnded || random.Below(4) == 0)
        {
            var store = World.Nodes.ElementAt((int)random.Below(World.Nodes.Count()));
            new AppendRecoveryClient(this, node, store, random).Begin();
            return;
        }

        // The transaction involves a random subset of the stores, and appends a value that no other transaction uses.
        var parts =
            World.Nodes.Where(_ => random.CoinFlip())
                .Select(store => new AppendTransactionPart(store, [.. DrawKeys(random)]));
        _lastValue++;
        var value = string.Create(CultureInfo.InvariantCulture, $"{_lastValue}");
        new AppendTransaction(this, node, random, value, [.. parts]).Begin();
    }

    /// <summary>Draws one key or two consecutive keys. Each is read, and by a coin flip also appended to.</summary>
    private IEnumerable<(string Key, bool IsAppended)> DrawKeys(RandomSource random)
    {
        var first = random.Below(KeyCount);
        for (var i = 0L; i < Math.Min(KeyCount, 1 + random.Below(2)); i++)
            yield return (string.Create(CultureInfo.InvariantCulture, $"k{(first + i) % KeyCount}"), random.CoinFlip());
    }

    private void CheckHistory()
    {
        _endedSinceCheck = 0;
        if (_history.FindAnomaly() is not { } anomaly) return;

        // Record the violation, and mark a change, so that the checkers run and find it.
        World.Transactions.Blame(anomaly);
        World.Truth.ChangedAspects |= Aspect.Operators;
    }
}
