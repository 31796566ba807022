using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>Bugs in what the members keep in common.</summary>
internal static class StateBugs
{
    public static IEnumerable<PlantedBug> All =>
    [
        Bug("an-entry-of-the-log-is-not-written", "A member says that it holds an entry, and keeps it in memory only.",
            Planting.Does<LogRecord>("state", _ => null)),
        Bug("what-is-sent-counts-as-agreed", "The leader does not wait for the disks of the others.",
            Planting.Does<EntriesGiven>("state", given => given with
            {
                Agreed = given.Previous.Position + (ulong)given.Entries.Count,
            })),
        Bug("any-member-may-lead", "The coordinator does not compare how far the logs go.",
            Planting.Does<LogReport>("state", report => report with { Last = default, Applied = default })),
        Bug("a-read-is-answered-from-memory", "Nobody asks the leader how far the newest state is.",
            Planting.Hears<ReadState>("state", read => read with { IsNewest = false })),
        Bug("a-lost-node-holds-nothing", "An exclusive entry is passed on when the view changes.",
            Planting.In("state", site => new Hasty(site))),
        new("an-expired-session-counts-as-new", "state", "A retry whose result is forgotten is applied again.",
            Planting.In("state", site => new Forgetful(site.Sound)), MuseumSwarm.Retries),
        new("events-and-queues-have-no-session", "state", "The command of a request is made without its session.",
            Planting.Hears<ProgramCommand>(
                "state", asked => asked with { Command = asked.Command with { Session = null } }),
            MuseumSwarm.Retries),
        new("a-semaphore-admits-one-more", "state", "The limit counts the others in the line, and not the client.",
            Planting.Hears<HoldPermit>("state", permit => permit with { Limit = permit.Limit + 1 }),
            MuseumSwarm.Limits),
        new("a-time-to-live-ends-early", "state", "A tenth is taken off, as for the holder of a lease.",
            Planting.Hears<ChangeStateFor>("state", change => change with { TimeToLive = change.TimeToLive * 0.9 }),
            MuseumSwarm.Limits),
        new("a-time-to-live-never-ends", "state", "The time is taken in the wrong unit.",
            Planting.Hears<ChangeStateFor>("state", change => change with { TimeToLive = change.TimeToLive * 10_000 }),
            MuseumSwarm.Limits),
    ];

    private static PlantedBug Bug(string id, string story, RunOptions options) =>
        new(id, "state", story, options, MuseumSwarm.State);

    /// <summary>Applies a change without its session once that has expired.</summary>
    private sealed class Forgetful(IComponent sound) : IComponent
    {
        private readonly Dictionary<ClientCall, ChangeState> _asked = [];

        public void Step(in Input input, Effects effects)
        {
            if (input.Event is ChangeState change) _asked[change.Call] = change;
            var expired = new List<ChangeState>();
            Planting.Lame<Kernel.Answered>(sound, answered =>
            {
                if (!_asked.Remove(answered.Call, out var asked)) return answered;
                if (answered.Answer is not StateChanged { Result.Outcome: StateOutcome.SessionExpired })
                    return answered;
                expired.Add(asked with { Session = null });
                return null;
            }).Step(input, effects);
            foreach (var again in expired) sound.Step(input with { Event = again }, effects);
        }
    }

    /// <summary>Takes every node outside the view for fenced, whatever fencing says.</summary>
    private sealed class Hasty(Site site) : IComponent
    {
        private NodeSet _lost;

        public void Step(in Input input, Effects effects)
        {
            if (input.Event is QuorumDecided { View: var view }) _lost = site.Cluster.AllNodes - view.Nodes;
            var heard = input.Event is NodesKnownOff ? new NodesKnownOff(_lost, _lost) : input.Event;
            site.Sound.Step(input with { Event = heard }, effects);
        }
    }
}
