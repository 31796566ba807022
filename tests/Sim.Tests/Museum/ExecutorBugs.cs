using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>Bugs in how a node runs its resources.</summary>
internal static class ExecutorBugs
{
    public static IEnumerable<PlantedBug> All =>
    [
        Bug("an-agent-that-never-ended-has-done-it", "A timeout is taken for an exit with 0.",
            Planting.Hears<AgentReply>("instantiation", reply => reply.Outcome == AgentOutcome.TimedOut
                ? reply with { Outcome = AgentOutcome.Exited, ExitCode = AgentVerdict.Success }
                : reply)),
        Bug("a-stop-that-failed-has-done-it", "The exit code of a stop is not looked at.",
            OfLast(AgentAction.Stop, reply => reply with { ExitCode = AgentVerdict.Success })),
        Bug("running-resources-are-not-probed", "After a start of the daemon every resource counts as stopped.",
            Planting.In("instantiation", site => Probing(site.Sound, reply => reply with
            {
                Outcome = AgentOutcome.Exited, ExitCode = AgentVerdict.NotRunning,
            }))),
        Bug("a-probe-that-timed-out-found-nothing", "A probe without an answer counts as 'not running'.",
            Planting.In("instantiation", site => Probing(site.Sound, reply => reply.Outcome == AgentOutcome.TimedOut
                ? reply with { Outcome = AgentOutcome.Exited, ExitCode = AgentVerdict.NotRunning }
                : reply))) with { Swarm = MuseumSwarm.Moves },
        Bug("a-failed-resource-counts-as-stopped", "A resource that failed is reported as stopped.",
            Reports(ResourceState.Failed, ResourceState.Stopped)),
        Bug("a-stop-under-way-counts-as-done", "The end of a stop is reported at its beginning.",
            Reports(ResourceState.Stopping, ResourceState.Stopped)),
        Bug("a-demotion-under-way-counts-as-done", "The end of a demotion is reported at its beginning.",
            Reports(ResourceState.Demoting, ResourceState.Started)) with { Swarm = MuseumSwarm.Roles },
        Bug("a-promoted-instance-is-not-told", "The role is left out of what a node reports.",
            Reports(ResourceState.Promoted, ResourceState.Started)) with { Swarm = MuseumSwarm.Roles },
        Bug("what-may-come-alive-counts-as-stopped", "The target of a live migration looks as if it was not told.",
            Reports(ResourceState.Expected, ResourceState.Stopped)) with { Swarm = MuseumSwarm.Migrations },
        Bug("a-restart-forgets-what-may-come-alive", "What a live migration may yet bring is not read back.",
            Planting.Hears<Started>("instantiation", started => started with { Records = [new ExpectedRecord([])] }))
            with { Swarm = MuseumSwarm.Migrations },
        Bug("an-agent-is-not-told-which-peer-changes", "The variables that name the instance are left empty.",
            Planting.Does<AgentCall>("instantiation", call => call.News is { } news
                ? call with { News = news with { Subjects = NodeSet.Empty } }
                : call)) with { Swarm = MuseumSwarm.Peers },
        Bug("a-lost-peer-is-not-told-of", "Agents hear only of instances that stop in good order.",
            Planting.Does<AgentCall>("instantiation", call =>
                call.News is { IsBefore: false, Action: AgentAction.Stop } news
                    ? call with { News = news with { Subjects = news.Subjects & news.Active } }
                    : call)) with { Swarm = MuseumSwarm.Peers },
        Bug("a-start-under-way-is-not-told", "A new coordinator is told of no action that has not ended.",
            Planting.Does<NodeReport>("instantiation", report => report with
            {
                Statuses = [.. report.Statuses.Select(Named(ResourceState.Starting, ResourceState.Stopped))],
            })),
        Bug("a-failure-is-not-told", "Only the ends of what was ordered are reported.",
            Planting.Does<ResourceReport>(
                "instantiation", report => report.Status.State == ResourceState.Failed ? null : report)),
        Bug("health-is-checked-once", "The timer of the monitor is not set again.",
            Planting.In("instantiation", site =>
            {
                var armed = new HashSet<int>();
                return Planting.Lame<MonitorDue>(site.Sound, due => armed.Add(due.Resource) ? due : null);
            })),
        Bug("a-monitor-that-fails-is-not-heeded", "Only a monitor that does not end counts as a failure.",
            OfLast(AgentAction.Monitor, reply => reply with { ExitCode = AgentVerdict.Success })),
    ];

    private static PlantedBug Bug(string id, string story, RunOptions options) => new(id, "executor", story, options);

    private static Func<ResourceStatus, ResourceStatus> As(ResourceState from, ResourceState to) =>
        status => status.State == from ? status with { State = to } : status;

    private static Func<NamedStatus, NamedStatus> Named(ResourceState from, ResourceState to) =>
        each => each with { Status = As(from, to)(each.Status) };

    private static RunOptions Reports(ResourceState from, ResourceState to) => Planting.In(
        "instantiation",
        site => new Altered(site.Sound, heard => heard, effect => effect.Event switch
        {
            ResourceReport report => effect with { Event = report with { Status = As(from, to)(report.Status) } },
            NodeReport report => effect with
            {
                Event = report with { Statuses = [.. report.Statuses.Select(Named(from, to))] },
            },
            _ => effect,
        }));

    /// <summary>Answers of an agent that exited, to that action.</summary>
    private static RunOptions OfLast(AgentAction action, Func<AgentReply, AgentReply> change) => Planting.In(
        "instantiation",
        site =>
        {
            var asked = new HashSet<long>();
            return new Altered(
                site.Sound,
                heard => heard is AgentReply { Outcome: AgentOutcome.Exited } reply && asked.Contains(reply.Id)
                    ? change(reply)
                    : heard,
                effect =>
                {
                    if (effect.Event is AgentCall call && call.Action == action && IsLater(call)) asked.Add(call.Id);
                    return effect;
                });
        });

    private static bool IsLater(AgentCall call) => call.Action != AgentAction.Monitor || call.Interval > TimeSpan.Zero;

    private static IComponent Probing(IComponent sound, Func<AgentReply, AgentReply> change)
    {
        var probes = new HashSet<long>();
        return new Altered(
            sound,
            heard => heard is AgentReply reply && probes.Contains(reply.Id) ? change(reply) : heard,
            effect =>
            {
                if (effect.Event is AgentCall call && call.Action == AgentAction.Monitor && !IsLater(call))
                    probes.Add(call.Id);
                return effect;
            });
    }
}
