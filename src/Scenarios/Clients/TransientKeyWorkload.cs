using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that each create their own transient entry. An entry with a time to live is rewritten, or
/// watched until it expires. An entry that ends with its client is read by that client and watched by another.
/// </summary>
internal sealed class TransientKeyWorkload(IClientEnvironment stage, Workload workload)
    : ClientWorkload(stage, workload)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    // The key of the latest entry that ends with its client; null before the first.
    private string? _lastHeldKey;
    private long _keyCount;

    protected override void StartClient(NodeId node, RandomSource random)
    {
        _keyCount++;
        var key = $"{TransientEntryChecker.Prefix}{Id}/{_keyCount}";
        if (_lastHeldKey is { } heldKey && random.Below(3) == 0)
        {
            // Watch the entry that another client holds.
            new ExpiryClient(this, node, random, heldKey).Start(CreateRead(heldKey, isWatch: true));
        }
        else if (random.Below(4) > 0)
        {
            // Write an entry with a time to live.
            new ExpiryClient(this, node, random, key).Start(CreateExpiringWrite(key, random));
        }
        else
        {
            // Hold an entry that ends with this client, and read it repeatedly.
            var holder = new RepeatingClient(this, node, random, _ => CreateRead(key, isWatch: false));
            _lastHeldKey = key;
            holder.Start(new HoldEntry(key, "", IsExclusive: false));
        }
    }

    private static ReadState CreateRead(string key, bool isWatch) =>
        new(key, IsPrefix: false, IsNewest: true, isWatch, After: 0);

    private static ChangeStateFor CreateExpiringWrite(string key, RandomSource random) =>
        new(
            Conditions: [],
            [new StateWrite(key, "x")],
            TimeSpan.FromMilliseconds(random.Between(1, 4000)),
            Once: "",
            Timeout);

    /// <summary>
    /// Writes or watches an entry, and ends once the entry is gone or a request has failed. After each write it either
    /// writes again or begins to watch.
    /// </summary>
    private sealed class ExpiryClient(ClientWorkload workload, NodeId node, RandomSource random, string key)
        : CheckedClient(workload, node, random)
    {
        private bool _hasJustWritten;

        /// <summary>Sends the next request after a write. After the watch has begun, the client only listens.</summary>
        protected override void OnTurn()
        {
            if (_hasJustWritten)
            {
                if (RandomSource.Below(2) == 0) Send(CreateExpiringWrite(key, RandomSource));
                else Send(CreateRead(key, isWatch: true));
            }

            _hasJustWritten = false;
        }

        protected override void Receive(ClientAnswer answer)
        {
            _hasJustWritten = answer is StateChanged { Result.Outcome: StateOutcome.Done };
            // If the watch reports that the entry exists, the cluster still has to report the entry's removal.
            IsWaiting = answer is StateTold { Entries.Count: > 0 };
            if (!_hasJustWritten && !IsWaiting) OnEnded();
        }
    }
}
