using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;

namespace Ocf.Sim.Tests;

/// <summary>Bugs in how locks are granted, and in how new masters learn of them.</summary>
internal static class LockBugs
{
    public static IEnumerable<PlantedBug> All =>
    [
        Bug("a-lost-node-has-no-locks", "A new master grants before the lost nodes are known to be off.",
            Planting.In("locks", site => Planting.Deaf<NodesKnownOff>(site.Sound, off => off with
            {
                Nodes = site.Cluster.AllNodes - site.Self,
            }))),
        Bug("a-member-brings-only-one-lock", "The rest of what it has is taken for free.",
            Planting.Does<LocksBrought>("locks", brought => brought with { Locks = [.. brought.Locks.Take(1)] })),
        Bug("a-grant-of-an-old-view-counts", "Nobody looks for which view a lock was granted.",
            Planting.In("locks", site => new Timeless(site))),
        Bug("a-dead-writer-leaves-a-good-value", "A program that has died is taken for one that released its lock.",
            Planting.Hears<CallEnded>("locks", ended => ended with { HasDied = false })),
        Bug("a-new-master-knows-no-values", "A former master does not say which values it knows.",
            Planting.Does<LocksBrought>("locks", brought => brought with
            {
                Locks = [.. brought.Locks.Select(known => known with { Value = LockValue.None })],
                Values = [.. brought.Values.Select(known => known with { Value = LockValue.None })],
            })),
        Bug("a-name-is-given-back-without-its-locks", "The master takes the locks of the node that used it for free.",
            Planting.Does<NameReturned>("locks", returned => returned with { Locks = [] })),
        Bug("tokens-begin-anew-in-each-view", "A token does not contain the epoch of the view.",
            Planting.Does<LocksDecided>("locks", decided => decided with
            {
                News = [.. decided.News.Select(news => news with { Token = news.Token & uint.MaxValue })],
            })),
        Bug("a-persistent-lock-dies-with-its-program", "The node keeps no orphan.",
            Planting.Hears<TakeLock>("locks", take => take with { Flags = take.Flags & ~(uint)LockFlags.Persistent })),
        Bug("a-purge-takes-the-orphans-of-all-programs", "A member does not look which program is meant.",
            Planting.Hears<PurgeWanted>("locks", wanted => wanted with { Text = "" })),
        Bug("a-new-master-forgets-the-lockspaces", "A second program can create a lockspace with other masters.",
            Planting.Does<LocksBrought>("locks", brought => brought with
            {
                Locks = [.. brought.Locks.Where(known => known.Name is not [.., '\u0001'])],
            })),
        Bug("a-range-loses-its-end", "A master takes a range for its first byte.",
            Planting.Hears<TakeLock>("locks", take => take with
            {
                Range = take.Range is { } range ? range with { Last = range.First } : null,
            })),
        Bug("every-conversion-may-be-demoted", "A conversion gives up its mode although the program relies on it.",
            Planting.Hears<ConvertLock>("locks", convert => convert.Patience == TimeSpan.Zero
                ? convert
                : convert with { Flags = convert.Flags | (uint)LockFlags.DemoteOnDeadlock })),
        Bug("every-holder-is-a-witness", "A lock beside a writer takes its old copy of the value for the newest.",
            Planting.Does<LocksBrought>("locks", brought => brought with
            {
                Locks = [.. brought.Locks.Select(known => known with
                {
                    IsWitness = known is { Mode: <= LockMode.ConcurrentRead, Range: null },
                })],
            })),
        Bug("a-victim-is-chosen-without-priority", "A member does not tell the priorities of its transactions.",
            Planting.Does<WaitsTold>("locks", told => told with
            {
                Locks = [.. told.Locks.Select(known => known with { Priority = 0 })],
            })),
    ];

    private static PlantedBug Bug(string id, string story, RunOptions options) =>
        new(id, "locks", story, options, MuseumSwarm.Locks);

    /// <summary>Takes every answer for one of the present view, and numbers it to fit.</summary>
    private sealed class Timeless(Site site) : IComponent
    {
        private readonly Dictionary<(ViewId, NodeId), ulong> _serials = [];
        private ViewId _view;

        public void Step(in Input input, Effects effects)
        {
            if (input.Event is QuorumDecided decided) _view = decided.View.Id;
            var heard = input.Event is LocksDecided told ? told with { View = _view } : input.Event;
            if (heard is PostedMessage posted)
            {
                var stream = (posted.View, input.From);
                heard = posted with { Serial = _serials[stream] = _serials.GetValueOrDefault(stream) + 1 };
            }

            site.Sound.Step(input with { Event = heard }, effects);
        }
    }
}
