using Ocf.Configuration;

namespace Ocf.Changes;

/// <summary>
/// What one node of a pair uses of a file that it cannot commit yet (paper 4.4.3). It commits nothing until its peer is
/// fenced, so a wrong password of the fence device could else never be corrected.
/// </summary>
/// <remarks>
/// Only the way to reach a device changes. What the peer relies on stays: targets, levels, delays and watchdogs.
/// </remarks>
internal static class DeviceCorrection
{
    /// <returns>The running configuration with the corrected devices; null if the file corrects none.</returns>
    public static ClusterConfiguration? Between(ClusterConfiguration now, ClusterConfiguration next)
    {
        FencingDevice[] devices = [.. now.Fencing.Select(device => Corrected(device, next))];
        if (devices.SequenceEqual(now.Fencing)) return null;
        return now with
        {
            Fencing = devices,
            Topology =
            [
                .. now.Topology.Select(
                    level => new FencingLevel(level.Target, [.. level.Devices.Select(each => devices[each.Index])])),
            ],
        };
    }

    private static FencingDevice Corrected(FencingDevice now, ClusterConfiguration file) =>
        file.Fencing.FirstOrDefault(each => each.Id == now.Id) is { IsWatchdog: false } next && !now.IsWatchdog
        && (now.Cuts, now.IsHeuristic, now.IsKdump) == (next.Cuts, next.IsHeuristic, next.IsKdump)
        // Parameters that are meant for other targets could switch another machine off, and confirm the peer.
        && now.Targets == next.Targets && now.Resources.SequenceEqual(next.Resources)
        && (now.Agent != next.Agent || now.Timeout != next.Timeout || !now.Parameters.SequenceEqual(next.Parameters))
            ? now with { Agent = next.Agent, Parameters = next.Parameters, Timeout = next.Timeout }
            : now;
}
