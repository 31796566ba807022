using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>
/// Adjusts the fencing delays of a two-node SBD cluster so that they keep their purpose: when the link fails, one node
/// must be reset before it can write a poison pill for the other. In Ocf that needs a head start of a quarter of the
/// pill's timeout, which a random or short delay does not ensure.
/// </summary>
/// <remarks>
/// Each of the two nodes waits for its fencing delay, and then writes a pill for the other. The "fast" node is the one
/// with the shorter fixed delay, and is meant to win. It is sure to win only if the slow node's shortest delay exceeds
/// the fast node's longest by the head start.
/// </remarks>
internal static class PoisonPillDelayAdjuster
{
    /// <summary>Returns the cluster with delays that let one node win the race, and reports each change.</summary>
    public static ClusterConfiguration AdjustDelays(
        ClusterConfiguration cluster, Attributes options, ImportLedger ledger)
    {
        if (!cluster.Quorum.TwoNode || ListNodesByDelay(cluster) is not [var fast, var slow]) return cluster;
        var headStart = TimeSpan.FromSeconds(Math.Ceiling(fast.Pill.Timeout.TotalSeconds / 4));
        var hasPriority = cluster.Properties.PriorityFencingDelay > TimeSpan.Zero
            && cluster.Groups.Any(group => group.Priority != 0);
        // If both nodes always wait equally long and there is no priority delay, nothing favours one node. Such a
        // cluster is unsafe under Pacemaker too, so the problem is reported as inherited, and nothing is changed.
        // fast.MinDelay is the least of the four bounds, so the two comparisons show that all four are equal.
        var haveSameFixedDelay = fast.MinDelay == slow.MaxDelay && fast.MinDelay == fast.MaxDelay;
        if (haveSameFixedDelay && cluster.Properties.PriorityFencingDelay == TimeSpan.Zero)
        {
            ledger.AddInherited(
                slow.Pill.Id, ImportImpact.Fencing,
                $"with {slow.Pill.Id} a cut link can reset both nodes, in Pacemaker too: give one a 'delay' of "
                + TimeText.Write(headStart));
            return cluster;
        }

        // If the head start is too short, drop the random delays and give the slow node a longer fixed one.
        if (slow.MinDelay - fast.MaxDelay < fast.Pill.Timeout / 4)
        {
            cluster = cluster.WithDevices(device => device.IsPoisonPill ? device with { DelayMax = default } : device);
            var delays = slow.Pill.Delays.ToArray();
            // Ask again for the fast node's longest delay, because dropping the random delays may have shortened it.
            var fastWithoutRandomDelay = ListNodesByDelay(cluster)[0];
            delays[slow.Node.Index] = fastWithoutRandomDelay.MaxDelay + headStart;
            cluster = cluster.WithDevices(each => each.Id == slow.Pill.Id ? each with { Delays = delays } : each);
            ledger.AddRemark(
                slow.Pill.Id, ImportImpact.Fencing,
                $"the delay of {slow.Pill.Id}, up to {TimeText.Write(slow.MaxDelay)}, "
                + $"became a fixed {TimeText.Write(delays[slow.Node.Index])} for "
                + $"{cluster.NameOf(slow.Node)}, so that {cluster.NameOf(fast.Node)} survives a cut link"
                + $"{(hasPriority ? " at equal priorities" : "")}: a random or shorter one can reset both nodes here");
        }

        return hasPriority ? WithSufficientPriorityDelay(cluster, options) : cluster;
    }

    /// <summary>
    /// Raises <c>priority-fencing-delay</c> if needed. The less important node waits for that delay in addition to its
    /// own. The sum must be long enough that the more important node wins, even if that is the slow node.
    /// </summary>
    private static ClusterConfiguration WithSufficientPriorityDelay(ClusterConfiguration cluster, Attributes options)
    {
        var racers = ListNodesByDelay(cluster);
        var fast = racers[0];
        var slow = racers[1];
        // The worst case is that the slow node has the higher priority. The fast node then waits for the priority delay
        // too, and must lose by the head start.
        var requiredDelay = slow.MaxDelay - fast.MinDelay + slow.Pill.Timeout / 4;
        if (cluster.Properties.PriorityFencingDelay >= requiredDelay) return cluster;
        requiredDelay = TimeSpan.FromSeconds(Math.Ceiling(requiredDelay.TotalSeconds));
        options.AddRemark(
            "priority-fencing-delay", ImportImpact.Fencing,
            $"became {TimeText.Write(requiredDelay)}, so that the more important node survives a cut link");
        return cluster with { Properties = cluster.Properties with { PriorityFencingDelay = requiredDelay } };
    }

    /// <summary>
    /// Returns the nodes that can write a poison pill for the other node, the one with the shorter fixed delay first.
    /// </summary>
    private static List<FencingNodeDelays> ListNodesByDelay(ClusterConfiguration cluster) =>
    [
        .. from node in cluster.MemberNodes.Select(each => each)
           let peer = (cluster.MemberNodes - node).Lowest
           let levels = cluster.LevelsOf(peer).ToList()
           // A node without a pill for its peer yields no racer.
           from pill in levels.SelectMany(level => level.Devices).Where(each => each.IsPoisonPill).Take(1)
           // The delays of the pill's level and of all levels before it hold back the pill.
           let levelsUpToPill = levels[..(levels.FindIndex(level => level.Devices.Contains(pill)) + 1)]
           let earliest = levelsUpToPill.Max(level => level.DelayOf(node, random: 0))
           let maxRandomDelay = levelsUpToPill.SelectMany(level => level.Devices).Max(each => each.DelayMax)
           let latest = maxRandomDelay > earliest ? maxRandomDelay : earliest
           orderby earliest
           select new FencingNodeDelays(node, pill, earliest, latest),
    ];

    /// <summary>A node, the poison pill that it writes for its peer, and its shortest and longest delay.</summary>
    private sealed record FencingNodeDelays(NodeId Node, FencingDevice Pill, TimeSpan MinDelay, TimeSpan MaxDelay);
}
