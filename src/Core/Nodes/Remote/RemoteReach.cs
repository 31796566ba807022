using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides whether another member would be a better coordinator for the remote nodes (paper 4.2.3). A remote node that
/// is in contact with a majority of the members is healthy, and must not be fenced because of the coordinator's bad
/// link (a-coordinator-that-loses-a-remote-node-hands-over).
/// </summary>
internal sealed class RemoteReach(ClusterConfiguration configuration)
{
    /// <summary>
    /// The minimum time between two handovers by one node, in tokens. A node cannot know whom a remote node hears if it
    /// does not hear that node, so members could hand over to each other in a cycle
    /// (hand-overs-for-deaf-remote-nodes-come-to-an-end).
    /// </summary>
    private const int TokensBetween = 60;

    private Instant? _lacksSince;
    private Instant _mayYieldAt;

    public void ApplyConfiguration(ClusterConfiguration next) => configuration = next;

    /// <summary>
    /// Returns the members that must become the youngest in the next view, including the coordinator, or none if it
    /// should stay. The coordinator first waits for a token, because the members notice a remote node's death at
    /// different times.
    /// </summary>
    /// <param name="headed">The view that this node coordinates; null if there is none.</param>
    public NodeSet FindYielding(Instant now, Connectivity connectivity, View? headed, Effects effects)
    {
        Invariant.That(headed is null || headed.Coordinator == connectivity.Self);
        var better = headed is null ? NodeSet.Empty : FindBetter(connectivity, headed);
        if (better.IsEmpty || headed is null)
        {
            _lacksSince = null;
            return NodeSet.Empty;
        }

        var isTooSoon = _lacksSince is null && now < _mayYieldAt;
        if (isTooSoon) return NodeSet.Empty;
        if (_lacksSince is null) effects.After(configuration.Timing.Token, LookDue.Instance);
        _lacksSince ??= now;
        if (now - _lacksSince.Value < configuration.Timing.Token) return NodeSet.Empty;
        _mayYieldAt = now + new TimeSpan(TokensBetween * configuration.Timing.Token.Ticks);
        Invariant.That(
            headed.Nodes.Contains(better) && !better.Contains(connectivity.Self)); // Else it would lead again.
        return headed.Nodes - better;
    }

    /// <summary>The members in contact with all remote nodes that are healthy; none if this node is one.</summary>
    private NodeSet FindBetter(Connectivity connectivity, View headed)
    {
        var members = headed.Nodes & connectivity.Reachable;
        Invariant.That(members.Contains(connectivity.Self));
        if (connectivity.Reachable.Contains(configuration.RemoteNodes)) return NodeSet.Empty;
        var best = members;
        var votes = new Votes(configuration.Nodes);
        var quorum = ViewQuorum.Of(headed, configuration);
        foreach (var remote in configuration.RemoteNodes)
        {
            var contacts = connectivity.Hears.Contains(remote)
                ? members & connectivity.Said[remote.Index].Hears
                : members;
            contacts -= contacts.Where(member => !connectivity.Said[member.Index].Hears.Contains(remote));
            if (votes.IsMajority(contacts) || quorum?.Decide(contacts).IsLost == false) best &= contacts;
        }

        return best.Contains(connectivity.Self)
            ? NodeSet.Empty
            : best - connectivity.SlowDisks - connectivity.NarrowAmong(members);
    }
}
