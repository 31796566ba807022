using System.Globalization;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Configuration;

/// <summary>A power switch or other fence device, with the nodes that it can fence.</summary>
/// <param name="Delays">
/// How long each node waits before it fences another with this device, so that one side wins a fence race. The index is
/// that of the fencing node. For delays by fenced node, see <c>TargetDelays</c>.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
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
    /// Whether the device works through a watchdog, which is true of both a plain watchdog and a poison pill. With such
    /// a device no node switches another off: the lost node resets itself.
    /// </summary>
    public bool IsWatchdog => Agent == WatchdogAgent || IsPoisonPill;

    /// <summary>
    /// Whether the device is a poison pill. A node that has lost contact with the others keeps running for as long as
    /// the shared disk allows it to.
    /// </summary>
    public bool IsPoisonPill => Agent == PoisonPillAgent;

    /// <summary>
    /// Whether the device only waits for a message from the node's crash kernel, and switches nothing.
    /// </summary>
    public bool IsKdump => Agent == "fence_kdump";

    /// <summary>
    /// Whether the device is a heuristic, which switches nothing. Its success lets the other devices of its level act.
    /// </summary>
    internal bool IsHeuristic => Agent.StartsWith("fence_heuristics_", StringComparison.Ordinal);

    /// <summary>
    /// Whether the device is outside the node, and so can be checked. That holds for every device but a plain watchdog.
    /// </summary>
    public bool IsShared => !IsWatchdog || IsPoisonPill;

    /// <summary>The device's fencing scope: whether it cuts a node's power, network or storage.</summary>
    public FencingScope Cuts { get; init; } = FencingScopes.Of(Agent);

    /// <summary>Where <see cref="Cuts"/> comes from.</summary>
    internal ScopeOrigin ScopeSource { get; init; }

    /// <summary>
    /// The fencing scope according to the cluster file alone, on which all nodes agree. A scope that was read from the
    /// agent's meta-data is not in the file, so it counts as power here.
    /// </summary>
    internal FencingScope ConfiguredScope => ScopeSource == ScopeOrigin.MetaData ? FencingScope.Power : Cuts;

    /// <summary>Whether the device powers a node on again as soon as the node is confirmed off.</summary>
    public bool Reboots { get; init; }

    /// <summary>
    /// The ids of the resources whose access the device blocks, such as one export; empty for all resources.
    /// </summary>
    public IReadOnlyList<string> Resources { get; init; } = [];

    /// <summary>
    /// By node index: how long the others wait before they fence that node. The list may omit the last nodes.
    /// </summary>
    internal IReadOnlyList<TimeSpan> TargetDelays { get; init; } = [];

    /// <summary>
    /// The upper limit of a random delay (<c>pcmk_delay_max</c>). A fixed delay below this limit is extended by a
    /// random time.
    /// </summary>
    internal TimeSpan DelayMax { get; init; }

    /// <summary>The longest time that any node waits before it uses the device.</summary>
    public TimeSpan LongestDelay => Delays.Concat(TargetDelays).Append(DelayMax).Max();

    /// <summary>How long the agent sleeps before it switches a node off. That counts against its timeout.</summary>
    internal TimeSpan AgentDelay
    {
        get
        {
            var text = Parameters.FirstOrDefault(each => each.Key == "delay").Value?.TrimEnd('s');
            if (!ushort.TryParse(text, CultureInfo.InvariantCulture, out var seconds)) return TimeSpan.Zero;
            return TimeSpan.FromSeconds((long)seconds);
        }
    }

    /// <summary>Whether a node fenced by this device keeps running, and must be unfenced later.</summary>
    public bool LeavesPower => Cuts != FencingScope.Power;

    /// <summary>Whether the setting with that path belongs to this device.</summary>
    public bool Owns(string path) => path.StartsWith($"fencing.{Id}.", StringComparison.Ordinal);

    /// <summary>
    /// Whether the cluster recovers the resource from a node that this device has fenced. That follows from what the
    /// configuration declares; <see cref="StopsResource"/> tells whether the resource is really stopped.
    /// </summary>
    public bool Covers(Resource resource)
    {
        var isListed = Resources.Count == 0 || Resources.Contains(resource.Id);
        if (!isListed) return false;
        return Cuts switch
        {
            FencingScope.Network => resource.Requires != Requirement.Fencing,
            FencingScope.Storage => resource.Requires == Requirement.Unfencing,
            _ => true,
        };
    }

    /// <summary>
    /// Whether the resource really stops on a node that this device has fenced. Storage fencing does not stop an IP
    /// address, which needs no storage. A SCSI reservation protects only the shared disk, so it does not stop a
    /// database with its own copy of the data, unless the device lists that database.
    /// </summary>
    internal bool StopsResource(Resource resource)
    {
        if (!Covers(resource)) return false;
        if (Cuts != FencingScope.Storage) return true;
        var isOnOtherDisk = resource.HasLocalData && FencingScopes.UsesReservations(Agent) && Resources.Count == 0;
        return !resource.IsAddress && !isOnOtherDisk;
    }
}
