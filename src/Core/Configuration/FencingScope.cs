namespace Ocf.Configuration;

/// <summary>
/// What a fence device takes away from a node, widest scope first (paper 4.4.3: levels of granularity).
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum FencingScope
{
    /// <summary>The node is powered off, so nothing runs on it.</summary>
    Power,

    /// <summary>
    /// The node keeps running, but reaches neither its clients nor its storage. It must be unfenced later.
    /// </summary>
    Network,

    /// <summary>The node keeps running, but cannot read or write shared storage. It must be unfenced later.</summary>
    Storage,
}

/// <summary>Why a device has its <see cref="FencingScope"/>.</summary>
internal enum ScopeOrigin
{
    /// <summary>The cluster file, or the name of the agent.</summary>
    Configured,

    /// <summary>The cluster file writes out the default <c>cuts: power</c>, which overrules the meta-data.</summary>
    ExplicitPower,

    /// <summary>The meta-data of the agent on this node says that it needs unfencing.</summary>
    MetaData,
}

/// <summary>The fencing scopes of well-known fence agents.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FencingScopes
{
    private static readonly string[] StorageAgents =
        ["sim:storage", "fence_scsi", "fence_mpath", "fence_brocade", "fence_cisco_mds", "fence_sanbox2"];

    /// <summary>Returns the scope of an agent's devices if the agent is known; else power.</summary>
    public static FencingScope Of(string agent)
    {
        if (StorageAgents.Contains(agent)) return FencingScope.Storage;
        if (agent is "sim:network" or "fence_ifmib") return FencingScope.Network;
        return FencingScope.Power;
    }

    /// <summary>Whether the agent fences by SCSI persistent reservations on a shared disk.</summary>
    internal static bool UsesReservations(string agent) => agent is "fence_scsi" or "fence_mpath";
}
