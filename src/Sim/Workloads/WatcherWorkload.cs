using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates clients that watch the replicated state, each reading at its own pace. A client must be notified if it
/// misses anything, so all clients that are complete up to the same revision must have the same state.
/// </summary>
internal sealed class WatcherWorkload(World world, Workload workload) : SimWorkload(world, workload)
{
    private const int MaxRevisions = 100_000;

    /// <summary>By revision: the hash of the state of the first client that was complete up to that revision.</summary>
    private readonly Dictionary<ulong, ulong> _known = [];

    protected override void BeginOn(SimNode node, RandomSource random) => new Client(this, node, random).Begin();

    private void Compare(SimNode node, ulong revision, ulong hash)
    {
        if (_known.Count < MaxRevisions && _known.TryAdd(revision, hash)) return;
        if (!_known.TryGetValue(revision, out var known) || known == hash) return;
        if (ReplicatedStateLostExemption.Excuses(World.Facts, OperatorsTestbed.Answered.Id)) return;
        var name = World.Configuration.NameOf(node.Id);
        World.ReportWrongAnswer($"a client on {name} knows something else of revision {revision} than others do");
    }

    private enum Habit
    {
        /// <summary>The client reads all answers on every turn.</summary>
        Prompt,

        /// <summary>The client reads one answer per turn.</summary>
        Slow,

        /// <summary>The client reads nothing for a long time, and then everything.</summary>
        Rare,

        Never,
    }

    private sealed class Client(WatcherWorkload workload, SimNode node, RandomSource random) : IWorker
    {
        private const int TurnsOfRest = 300;

        private readonly SimConnection _connection =
            node.Clients.Open(workload.World, node, ClientAccess.Read);

        private readonly Habit _habit = random.OneOf(Habit.Prompt, Habit.Slow, Habit.Rare, Habit.Never);
        private readonly SortedDictionary<string, EntryTold> _entries = new(StringComparer.Ordinal);
        // The parts of the current answer that have arrived so far.
        private readonly List<StateTold> _parts = [];
        private long _turns = random.Between(100, 1000);
        private ulong _call;
        private ulong _revision;

        public void Begin()
        {
            Watch();
            workload.Work(this, random);
        }

        public void OnWake()
        {
            var reads = _habit switch
            {
                Habit.Prompt => int.MaxValue,
                Habit.Slow => 1,
                Habit.Rare when _turns % TurnsOfRest == 0 => int.MaxValue,
                _ => 0,
            };
            for (; reads > 0; reads--)
            {
                if (_connection.Read() is not { } response) break;
                Receive(response);
            }

            var hasTurnsLeft = _turns > 0;
            _turns--;
            if (hasTurnsLeft && !_connection.HasEnded)
            {
                workload.Work(this, random);
                return;
            }

            _connection.End();
            workload.BeginAnother(random);
        }

        /// <summary>Starts a watch from the last revision that the client knows.</summary>
        private void Watch()
        {
            _parts.Clear();
            _connection.Ask(++_call, new ReadState(Key: "", IsPrefix: true, IsNewest: false, IsWatch: true, _revision));
        }

        private void Receive(ClientTold response)
        {
            if (response.Call != _call) return;
            if (response.Answer is StateTold part)
            {
                _parts.Add(part);
                if (!part.IsMore) Learn();
            }
            else
            {
                Invariant.That(response.Status == ClientStatus.Lost);
                Watch();
            }
        }

        /// <summary>
        /// Applies a complete answer to the client's copy of the state, and compares it with the other clients' copies.
        /// </summary>
        private void Learn()
        {
            if (_parts[0].IsWhole) _entries.Clear();
            foreach (var part in _parts)
            {
                foreach (var gone in part.Gone) _entries.Remove(gone.Key);
                foreach (var entry in part.Entries) _entries[entry.Key] = entry;
            }

            _revision = _parts[^1].Revision;
            _parts.Clear();
            var hash = 0UL;
            foreach (var entry in _entries.Values)
                hash = StableHash.Mix(StableHash.Of(entry.Value, StableHash.Mix(hash, entry.Changed)), entry.Created);
            workload.Compare(node, _revision, hash);
        }
    }
}
