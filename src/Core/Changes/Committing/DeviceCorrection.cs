using Ocf.Configuration;

namespace Ocf.Changes;

/// <summary>
/// Extracts corrected fence device settings from a file that a node of a two-node cluster cannot commit yet (paper
/// 4.4.3). That node commits nothing until its lost peer is fenced, so otherwise a wrong password for the fence device
/// could never be corrected.
/// </summary>
/// <remarks>
/// Only the settings for reaching a device change. Everything that the peer relies on stays: targets, levels, delays
/// and watchdogs.
/// </remarks>
internal static class DeviceCorrection
{
    /// <returns>The running configuration with the corrected devices; null if the file corrects none.</returns>
    public static ClusterConfiguration? ApplyCorrections(ClusterConfiguration current, ClusterConfiguration next)
    {
        FencingDevice[] devices = [.. current.Fencing.Select(device => CorrectDevice(device, next))];
        if (devices.SequenceEqual(current.Fencing)) return null;
        return current with
        {
            Fencing = devices,
            // The fencing levels refer to the device objects, so rebuild them with the corrected ones.
            Topology =
            [
                .. current.Topology.Select(
                    level => new FencingLevel(level.Target, [.. level.Devices.Select(each => devices[each.Index])])),
            ],
        };
    }

    /// <summary>
    /// Returns the device with the file's agent, parameters and timeout, or unchanged if they cannot safely be adopted.
    /// </summary>
    private static FencingDevice CorrectDevice(FencingDevice current, ClusterConfiguration file)
    {
        var requested = file.Fencing.FirstOrDefault(each => each.Id == current.Id);
        if (requested is null || requested.IsWatchdog || current.IsWatchdog) return current;
        // Cuts is the device's fencing scope: whether it cuts a node's power, network or storage.
        var isSameKind = current.Cuts == requested.Cuts
            && current.IsHeuristic == requested.IsHeuristic
            && current.IsKdump == requested.IsKdump;
        if (!isSameKind) return current;

        // Parameters meant for other targets could power off the wrong machine and report the peer as fenced.
        if (current.Targets != requested.Targets || !current.Resources.SequenceEqual(requested.Resources))
            return current;

        var hasChanged =
            current.Agent != requested.Agent || current.Timeout != requested.Timeout
                || !current.Parameters.SequenceEqual(requested.Parameters);
        return hasChanged
            ? current with { Agent = requested.Agent, Parameters = requested.Parameters, Timeout = requested.Timeout }
            : current;
    }
}
