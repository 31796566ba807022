using System.Globalization;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Configuration;

/// <summary>A power switch, or another device that can fence nodes, and these nodes.</summary>
/// <param name="Delays">By node index: how long that node waits before it shoots, so that one side wins a race.</param>
public sealed record FencingDevice(
    int Index,
    string Id,
    string Agent,
    NodeSet Targets,
    IReadOnlyList<KeyValuePair<string, string>> Parameters,
    TimeSpan Timeout,
    IReadOnlyList<TimeSpan> Delays)
{
    /// <summary>The agent that stands for the watchdogs of the nodes, as in Pacemaker.</summary>
    public const string WatchdogAgent = "fence_watchdog";

    /// <summary>The agent that stands for a disk on which the nodes tell each other to reset themselves.</summary>
    public const string PoisonPillAgent = "fence_poison_pill";

    /// <summary>
    /// No node can use it against another: each node resets itself when it is cut off from most others.
    /// </summary>
    public bool IsWatchdog => Agent == WatchdogAgent || IsPoisonPill;

    /// <summary>
    /// A node that is cut off from the others goes on for as long as it reads on a shared disk that it may.
    /// </summary>
    public bool IsPoisonPill => Agent == PoisonPillAgent;

    /// <summary>It switches nothing, and only waits for a message from the crash kernel of the node.</summary>
    public bool IsKdump => Agent == "fence_kdump";

    /// <summary>It switches nothing. Its success lets the other devices of its level act.</summary>
    internal bool IsHeuristic => Agent.StartsWith("fence_heuristics_", StringComparison.Ordinal);

    /// <summary>It can be asked whether it works.</summary>
    public bool IsShared => !IsWatchdog || IsPoisonPill;

    public FencingScope Cuts { get; init; } = FencingScopes.Of(Agent);

    /// <summary>Where <see cref="Cuts"/> comes from.</summary>
    internal ScopeOrigin Origin { get; init; }

    /// <summary>What it cuts by the cluster file alone, on which all nodes agree.</summary>
    internal FencingScope CutsByFile => Origin == ScopeOrigin.MetaData ? FencingScope.Power : Cuts;

    /// <summary>It gives a node its power back as soon as the node is confirmed off.</summary>
    public bool Reboots { get; init; }

    /// <summary>The ids of the resources whose path it cuts, such as one export; empty for all resources.</summary>
    public IReadOnlyList<string> Resources { get; init; } = [];

    /// <summary>By node index: how long the others wait before they fence that node. It may end early.</summary>
    internal IReadOnlyList<TimeSpan> TargetDelays { get; init; } = [];

    /// <summary>A shorter delay is extended by a random time, to at most this (<c>pcmk_delay_max</c>).</summary>
    internal TimeSpan DelayMax { get; init; }

    /// <summary>No node waits longer before it uses the device.</summary>
    public TimeSpan LongestDelay => Delays.Concat(TargetDelays).Append(DelayMax).Max();

    /// <summary>The agent sleeps so long before it switches a node off. That counts against its timeout.</summary>
    internal TimeSpan AgentDelay => TimeSpan.FromSeconds(ushort.TryParse(
        Parameters.FirstOrDefault(each => each.Key == "delay").Value?.TrimEnd('s'),
        CultureInfo.InvariantCulture, out var seconds) ? (long)seconds : 0);

    /// <summary>A node that it has fenced runs on, and must be let in again.</summary>
    public bool LeavesPower => Cuts != FencingScope.Power;

    /// <summary>Whether the setting with that path belongs to this device.</summary>
    public bool Owns(string path) => path.StartsWith($"fencing.{Id}.", StringComparison.Ordinal);

    /// <summary>
    /// Whether the cluster recovers the resource from a node that this device has fenced. That follows from what the
    /// configuration declares; <see cref="Stops"/> says whether it is true.
    /// </summary>
    public bool Covers(Resource resource) => (Resources.Count == 0 || Resources.Contains(resource.Id)) && Cuts switch
    {
        FencingScope.Network => resource.Requires != Requirement.Fencing,
        FencingScope.Storage => resource.Requires == Requirement.Unfencing,
        _ => true,
    };

    /// <summary>
    /// Whether the resource really ends on a node that this device has fenced. An address needs no storage. A
    /// reservation protects a shared disk, on which a database with its own copy is not, unless the device lists it.
    /// </summary>
    internal bool Stops(Resource resource)
    {
        if (!Covers(resource)) return false;
        if (Cuts != FencingScope.Storage) return true;
        var isOnOtherDisk = resource.HasLocalData && FencingScopes.UsesReservations(Agent) && Resources.Count == 0;
        return !resource.IsAddress && !isOnOtherDisk;
    }
}
