using Ocf.Configuration;

namespace Ocf.Changes;

/// <summary>
/// Extracts corrected fence device settings from a file that one node of a pair cannot commit yet (paper 4.4.3). That
/// node commits nothing until its peer is fenced, so otherwise a wrong password for the fence device could never be
/// corrected.
/// </summary>
/// <remarks>
/// Only the settings for reaching a device change. Everything that the peer relies on stays: targets, levels, delays
/// and watchdogs.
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

    /// <summary>
    /// Returns the device with the file's agent, parameters and timeout, or unchanged if they cannot safely be adopted.
    /// </summary>
    private static FencingDevice Corrected(FencingDevice now, ClusterConfiguration file)
    {
        var next = file.Fencing.FirstOrDefault(each => each.Id == now.Id);
        if (next is null || next.IsWatchdog || now.IsWatchdog) return now;
        var isSameKind = (now.Cuts, now.IsHeuristic, now.IsKdump) == (next.Cuts, next.IsHeuristic, next.IsKdump);
        // Parameters meant for other targets could power off the wrong machine and report the peer as fenced.
        if (!isSameKind || now.Targets != next.Targets || !now.Resources.SequenceEqual(next.Resources)) return now;
        var hasChanged =
            now.Agent != next.Agent || now.Timeout != next.Timeout || !now.Parameters.SequenceEqual(next.Parameters);
        return hasChanged ? now with { Agent = next.Agent, Parameters = next.Parameters, Timeout = next.Timeout } : now;
    }
}
