using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that each create their own transient entry. An entry with a time to live is rewritten, or
/// watched until it expires. An entry that ends with its client is read by that client and watched by another.
/// </summary>
internal sealed class TransientKeyWorkload(IClientStage stage, Workload workload) : ClientWorkload(stage, workload)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    // The key of the latest entry that ends with its client; null before the first.
    private string? _held;
    private long _made;

    protected override void BeginOn(NodeId node, RandomSource random)
    {
        _made++;
        var key = $"{TransientEntries.Prefix}{Id}/{_made}";
        if (_held is { } held && random.Below(3) == 0)
        {
            new Expiring(this, node, random, held).Begin(Read(held, isWatch: true));
        }
        else if (random.Below(4) > 0)
        {
            new Expiring(this, node, random, key).Begin(Write(key, random));
        }
        else
        {
            var holder = new AskingClient(this, node, random, _ => Read(key, isWatch: false));
            _held = key;
            holder.Begin(new HoldEntry(key, "", IsExclusive: false));
        }
    }

    private static ReadState Read(string key, bool isWatch) =>
        new(key, IsPrefix: false, IsNewest: true, isWatch, After: 0);

    private static ChangeStateFor Write(string key, RandomSource random) =>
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
    private sealed class Expiring(ClientWorkload workload, NodeId node, RandomSource random, string key)
        : JudgedClient(workload, node, random)
    {
        private bool _isWritten;

        protected override void OnTurn()
        {
            if (_isWritten) Ask(RandomSource.Below(2) == 0 ? Write(key, RandomSource) : Read(key, isWatch: true));
            _isWritten = false;
        }

        protected override void Receive(ClientAnswer answer)
        {
            _isWritten = answer is StateChanged { Result.Outcome: StateOutcome.Done };
            IsWaiting = answer is StateTold { Entries.Count: > 0 };
            if (!_isWritten && !IsWaiting) Ended();
        }
    }
}
