using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Configuration;

/// <summary>
/// One way to fence a node (paper 4.4.3): a set of devices that are all needed, such as the switches of its two power
/// supplies. The node is off when all of them confirm it.
/// </summary>
/// <remarks>
/// A device is either a switch, which cuts the node's power, network or storage, or a heuristic, which only checks
/// whether fencing should go ahead. An attempt has three steps: the heuristics, the fencing action, and its
/// confirmation.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FencingLevel(NodeId Target, IReadOnlyList<FencingDevice> Devices)
{
    public const int MaxDevices = 4;

    /// <summary>The ids of the devices, joined by '+', which no id contains.</summary>
    public string Id { get; } =
        Devices is [var only] ? only.Id : string.Join('+', Devices.Select(device => device.Id));

    /// <summary>
    /// What the level cuts: the widest scope among its switches. The scopes are declared from the widest (power) to the
    /// narrowest (storage), so the widest is the minimum.
    /// </summary>
    public FencingScope Cuts { get; } =
        Devices is [var only] ? only.Cuts : SelectNonHeuristics(Devices).Min(each => each.Cuts);

    /// <summary>The devices that actually fence: all but the <see cref="Heuristics"/>.</summary>
    internal IReadOnlyList<FencingDevice> FencingSwitches => SelectNonHeuristics(Devices);

    /// <summary>
    /// The level's heuristics: checks that must all succeed before a switch is used. Empty if the level has nothing but
    /// heuristics, because they then count as its switches.
    /// </summary>
    internal IEnumerable<FencingDevice> Heuristics =>
        Devices.Where(device => device.IsHeuristic && IsSharedBy(device));

    /// <summary>
    /// How long one step of an attempt may take. The devices work in parallel, so the slowest counts.
    /// </summary>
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
    /// Returns the devices that leave the node powered, and each block one of the resource's access paths, such as one
    /// of two storage fabrics.
    /// </summary>
    public IReadOnlyList<FencingDevice> PathsOf(Resource resource) =>
        [.. Devices.Where(device => device.LeavesPower && device.Covers(resource))];

    /// <summary>Whether the level has a switch other than the given device.</summary>
    public bool IsSharedBy(FencingDevice device) => Devices.Any(other => other.Id != device.Id && !other.IsHeuristic);

    /// <summary>
    /// Returns the fixed delay of the node that does the fencing. If two nodes try to fence each other, different
    /// delays let one of them win.
    /// </summary>
    public TimeSpan DelayOf(NodeId node) => Devices.Max(device => device.Delays[node.Index]);

    /// <summary>
    /// Returns the whole delay before <paramref name="node"/> fences the target. The fixed part is the longer of two
    /// delays: the one configured for the fencing node, and the one configured for the target. A random part is added.
    /// </summary>
    /// <param name="random">A random number, which selects a delay between the fixed one and the maximum.</param>
    internal TimeSpan DelayOf(NodeId node, ushort random)
    {
        var targetDelays = Devices.Select(device => device.TargetDelays.ElementAtOrDefault(Target.Index));
        var fixedDelay = targetDelays.Append(DelayOf(node)).Max();
        var randomRangeTicks = Math.Max(0, (Devices.Max(device => device.DelayMax) - fixedDelay).Ticks);
        return fixedDelay + new TimeSpan(randomRangeTicks / ushort.MaxValue * random);
    }

    /// <summary>
    /// Returns the devices that are not heuristics. If a level has only heuristics, they are treated as switches, and
    /// refuse to fence.
    /// </summary>
    private static IReadOnlyList<FencingDevice> SelectNonHeuristics(IReadOnlyList<FencingDevice> devices) =>
        devices.Any(each => each.IsHeuristic) && devices.Any(each => !each.IsHeuristic)
            ? [.. devices.Where(each => !each.IsHeuristic)]
            : devices;
}
