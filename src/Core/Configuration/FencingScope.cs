namespace Ocf.Configuration;

/// <summary>What a fence device takes from a node (paper 4.4.3: levels of granularity), the most first.</summary>
public enum FencingScope
{
    /// <summary>Nothing runs there any more.</summary>
    Power,

    /// <summary>The node runs on, but reaches neither its clients nor its storage. It must be let in again.</summary>
    Network,

    /// <summary>
    /// The node runs on, but reads and writes no storage that it shares with others. It must be let in again.
    /// </summary>
    Storage,
}

/// <summary>Why a device has its <see cref="FencingScope"/>.</summary>
internal enum ScopeOrigin
{
    /// <summary>The cluster file, or the name of the agent.</summary>
    Configured,

    /// <summary>The cluster file writes out the default <c>cuts: power</c>, which overrules the meta-data.</summary>
    ExplicitPower,

    /// <summary>The agent on this node asks for unfencing.</summary>
    MetaData,
}

public static class FencingScopes
{
    private static readonly string[] StorageAgents =
        ["sim:storage", "fence_scsi", "fence_mpath", "fence_brocade", "fence_cisco_mds", "fence_sanbox2"];

    /// <summary>What the devices of an agent take, as far as that is known; else the power.</summary>
    public static FencingScope Of(string agent) =>
        StorageAgents.Contains(agent) ? FencingScope.Storage
        : agent is "sim:network" or "fence_ifmib" ? FencingScope.Network
        : FencingScope.Power;

    internal static bool UsesReservations(string agent) => agent is "fence_scsi" or "fence_mpath";
}
