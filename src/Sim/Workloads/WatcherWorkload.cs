using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates clients that watch the replicated state, each reading at its own pace and keeping its own copy of the
/// state. The node must tell a client if it has missed changes, so all clients that have reached the same revision
/// must have the same copy. The workload checks this by comparing hashes.
/// </summary>
internal sealed class WatcherWorkload(World world, Workload workload) : SimWorkload(world, workload)
{
    private const int MaxRevisions = 100_000;

    /// <summary>By revision: the hash of the state of the first client that reached that revision.</summary>
    private readonly Dictionary<ulong, ulong> _stateHashByRevision = [];

    protected override void BeginOn(SimNode node, RandomSource random) => new Client(this, node, random).Begin();

    private void CheckStateHash(SimNode node, ulong revision, ulong hash)
    {
        // The first client to reach a revision sets the expected hash, unless the table is full.
        if (_stateHashByRevision.Count < MaxRevisions && _stateHashByRevision.TryAdd(revision, hash)) return;
        if (!_stateHashByRevision.TryGetValue(revision, out var expectedHash) || expectedHash == hash) return;

        // Clients may disagree if the scenario has destroyed the replicated state.
        if (ReplicatedStateLostExemption.Excuses(World.Facts, OperatorsTestbed.Answered.Id)) return;
        var name = World.Configuration.NameOf(node.Id);
        World.ReportWrongAnswer($"a client on {name} knows something else of revision {revision} than others do");
    }

    private enum ReadPace
    {
        /// <summary>The client reads all answers on every turn.</summary>
        Prompt,

        /// <summary>The client reads one answer per turn.</summary>
        Slow,

        /// <summary>The client reads nothing for a long time, and then everything.</summary>
        Rare,

        Never,
    }

    private sealed class Client(WatcherWorkload workload, SimNode node, RandomSource random) : ITimerTarget
    {
        private const int TurnsBetweenRareReads = 300;

        private readonly SimConnection _connection =
            node.Clients.OpenConnection(workload.World, node, ClientAccess.Read);

        private readonly ReadPace _pace = random.OneOf(ReadPace.Prompt, ReadPace.Slow, ReadPace.Rare, ReadPace.Never);
        private readonly SortedDictionary<string, EntryTold> _entries = new(StringComparer.Ordinal);

        // The parts of the current answer that have arrived so far.
        private readonly List<StateTold> _parts = [];

        // A turn is one wake-up. After its last turn, the client is replaced by a new one.
        private long _turnsLeft = random.Between(100, 1000);

        // The number of the current watch request. Answers to earlier requests are ignored.
        private ulong _watchCallNumber;
        private ulong _revision;

        public void Begin()
        {
            StartWatch();
            workload.WakeAfterThinkTime(this, random);
        }

        public void OnWake()
        {
            var readsLeft = _pace switch
            {
                ReadPace.Prompt => int.MaxValue,
                ReadPace.Slow => 1,
                ReadPace.Rare when _turnsLeft % TurnsBetweenRareReads == 0 => int.MaxValue,
                _ => 0,
            };
            for (; readsLeft > 0; readsLeft--)
            {
                if (_connection.Read() is not { } response) break;
                Receive(response);
            }

            var hasTurnsLeft = _turnsLeft > 0;
            _turnsLeft--;
            if (hasTurnsLeft && !_connection.HasEnded)
            {
                workload.WakeAfterThinkTime(this, random);
                return;
            }

            _connection.Close();
            workload.StartReplacementClient(random);
        }

        /// <summary>Starts a watch from the last revision that the client knows.</summary>
        private void StartWatch()
        {
            _parts.Clear();
            _connection.SendRequest(
                ++_watchCallNumber, new ReadState(Key: "", IsPrefix: true, IsNewest: false, IsWatch: true, _revision));
        }

        private void Receive(ClientTold response)
        {
            if (response.Call != _watchCallNumber) return;
            if (response.Answer is StateTold part)
            {
                _parts.Add(part);
                if (!part.IsMore) ApplyAnswer();
            }
            else
            {
                // The node has ended the watch, so start a new one.
                Invariant.That(response.Status == ClientStatus.Lost);
                StartWatch();
            }
        }

        /// <summary>
        /// Applies a complete answer to the client's copy of the state, and compares it with the other clients' copies.
        /// </summary>
        private void ApplyAnswer()
        {
            // A whole answer replaces the client's copy. Any other answer lists only the changes.
            if (_parts[0].IsWhole) _entries.Clear();
            foreach (var part in _parts)
            {
                foreach (var gone in part.Gone) _entries.Remove(gone.Key);
                foreach (var entry in part.Entries) _entries[entry.Key] = entry;
            }

            _revision = _parts[^1].Revision;
            _parts.Clear();

            // Hash each entry's value, and the revisions at which it was changed and created.
            var hash = 0UL;
            foreach (var entry in _entries.Values)
                hash = StableHash.Mix(StableHash.Of(entry.Value, StableHash.Mix(hash, entry.Changed)), entry.Created);
            workload.CheckStateHash(node, _revision, hash);
        }
    }
}
