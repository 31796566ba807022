using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Configuration;

/// <summary>
/// One way to fence a node (paper 4.4.3): a set of devices that are all needed, such as the switches of its two power
/// supplies. The node is off when all of them confirm it.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FencingLevel(NodeId Target, IReadOnlyList<FencingDevice> Devices)
{
    public const int MaxDevices = 4;

    /// <summary>The ids of the devices, joined by '+', which no id contains.</summary>
    public string Id { get; } =
        Devices is [var only] ? only.Id : string.Join('+', Devices.Select(device => device.Id));

    /// <summary>
    /// The widest fencing scope among the level's devices. The enum lists the widest first, so that is the minimum.
    /// </summary>
    public FencingScope Cuts { get; } =
        Devices is [var only] ? only.Cuts : SelectSwitches(Devices).Min(each => each.Cuts);

    /// <summary>The devices that actually fence: all but the <see cref="Heuristics"/>.</summary>
    internal IReadOnlyList<FencingDevice> Switches => SelectSwitches(Devices);

    /// <summary>
    /// The level's heuristics: checks that must all succeed before a switch is used. Empty if the level has nothing but
    /// heuristics, because they then count as its switches.
    /// </summary>
    internal IEnumerable<FencingDevice> Heuristics =>
        Devices.Where(device => device.IsHeuristic && IsSharedBy(device));

    /// <summary>How long each step may take: all devices work at the same time.</summary>
    public TimeSpan Timeout => Devices.Max(device => device.Timeout);

    /// <summary>How long the heuristics, the fencing action and its confirmation may take together.</summary>
    internal TimeSpan AttemptTimeout
    {
        get
        {
            var heuristicsTimeout = Heuristics.Select(each => each.Timeout).DefaultIfEmpty().Max();
            // The fencing action and its confirmation get one Timeout each.
            return heuristicsTimeout + Timeout + Timeout;
        }
    }

    /// <summary>
    /// Returns the devices that each block one access path of the resource, such as one of two fabrics.
    /// </summary>
    public IReadOnlyList<FencingDevice> PathsOf(Resource resource) =>
        [.. Devices.Where(device => device.LeavesPower && device.Covers(resource))];

    /// <summary>
    /// Whether the level has a device besides the given one that fences the node, and is not a heuristic.
    /// </summary>
    public bool IsSharedBy(FencingDevice device) => Devices.Any(other => other.Id != device.Id && !other.IsHeuristic);

    /// <summary>How long a node waits before it fences the target, so that one side wins a race.</summary>
    public TimeSpan DelayOf(NodeId node) => Devices.Max(device => device.Delays[node.Index]);

    /// <summary>
    /// Returns how long a node waits before it fences the target, including the target's own delay and the random part.
    /// </summary>
    /// <param name="random">A random number, which selects a delay between the fixed one and the maximum.</param>
    internal TimeSpan DelayOf(NodeId node, ushort random)
    {
        var fixedDelay = Devices.Select(device => device.TargetDelays.ElementAtOrDefault(Target.Index))
            .Append(DelayOf(node)).Max();
        var randomRangeTicks = Math.Max(0, (Devices.Max(device => device.DelayMax) - fixedDelay).Ticks);
        return fixedDelay + new TimeSpan(randomRangeTicks / ushort.MaxValue * random);
    }

    /// <summary>
    /// Returns the devices that are not heuristics. If a level has only heuristics, they are treated as switches, and
    /// refuse to fence.
    /// </summary>
    private static IReadOnlyList<FencingDevice> SelectSwitches(IReadOnlyList<FencingDevice> devices) =>
        devices.Any(each => each.IsHeuristic) && devices.Any(each => !each.IsHeuristic)
            ? [.. devices.Where(each => !each.IsHeuristic)]
            : devices;
}
