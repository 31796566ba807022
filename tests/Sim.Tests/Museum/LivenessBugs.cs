using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Sim.Tests;

/// <summary>Bugs in which nodes are taken for alive.</summary>
internal static class LivenessBugs
{
    public static IEnumerable<PlantedBug> All =>
    [
        Bug("one-lost-heartbeat-ends-contact", "The token is set hardly longer than the time between two heartbeats.",
            Planting.In("liveness", Impatient)),
        Bug("messages-of-an-earlier-life-count", "The number of the life is not looked at.",
            Planting.Hears<Heartbeat>("liveness", beat => beat with { Incarnation = 1 })),
    ];

    private static PlantedBug Bug(string id, string story, RunOptions options) => new(id, "liveness", story, options);

    private static IComponent Impatient(Site site)
    {
        var timing = site.Cluster.Timing;
        var hasty = timing with { Token = timing.Heartbeat + new TimeSpan(timing.Heartbeat.Ticks / 4) };
        var beats = 0;
        return Planting.Lame<Heartbeat>(
            new HeartbeatLiveness(
                site.Self, site.Cluster.AllNodes, hasty, SettingList.Of(site.Cluster).Hash, site.Cluster.NameOf),
            beat => beats++ % 4 == 0 ? beat : null);
    }
}
