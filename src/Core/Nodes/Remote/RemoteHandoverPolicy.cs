using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides whether another member would be a better coordinator for the remote nodes (paper 4.2.3). A remote node that
/// is in contact with a majority of the members is healthy, and must not be fenced because of the coordinator's bad
/// link (scenario a-coordinator-that-loses-a-remote-node-hands-over).
/// </summary>
/// <remarks>
/// The oldest member coordinates. So the coordinator hands over by having itself, and every other unsuitable member,
/// counted as the youngest in the next view. Such members are called demoted.
/// </remarks>
internal sealed class RemoteHandoverPolicy(ClusterConfiguration configuration)
{
    /// <summary>
    /// The minimum time between two handovers by one node, in tokens. A member that does not hear a remote node must
    /// guess which members that node hears. With wrong guesses, members could hand over to each other forever
    /// (scenario hand-overs-for-deaf-remote-nodes-come-to-an-end).
    /// </summary>
    private const int TokensBetweenHandovers = 60;

    // Since when a better coordinator has existed; null while none does.
    private Instant? _betterMemberSince;

    // The earliest time at which the wait for another handover may begin.
    private Instant _nextHandoverAt;

    public void ApplyConfiguration(ClusterConfiguration next) => configuration = next;

    /// <summary>
    /// Returns the members that must become the youngest in the next view, including the coordinator, or none if it
    /// should stay. The coordinator first waits for a token, because the members notice a remote node's death at
    /// different times.
    /// </summary>
    /// <param name="coordinatedView">The view that this node coordinates; null if there is none.</param>
    public NodeSet FindMembersToDemote(Instant now, Connectivity connectivity, View? coordinatedView, Effects effects)
    {
        Invariant.That(coordinatedView is null || coordinatedView.Coordinator == connectivity.Self);
        var betterCoordinators =
            coordinatedView is null ? NodeSet.Empty : FindBetterCoordinators(connectivity, coordinatedView);
        if (coordinatedView is null || betterCoordinators.IsEmpty)
        {
            _betterMemberSince = null;
            return NodeSet.Empty;
        }

        if (_betterMemberSince is null)
        {
            // Begin the wait of one token, unless the last handover was too recent.
            if (now < _nextHandoverAt) return NodeSet.Empty;
            // This timer causes another call when the wait is over.
            effects.After(configuration.Timing.Token, LookDue.Instance);
            _betterMemberSince = now;
        }

        if (now - _betterMemberSince.Value < configuration.Timing.Token) return NodeSet.Empty;
        _nextHandoverAt = now + new TimeSpan(TokensBetweenHandovers * configuration.Timing.Token.Ticks);

        // The better members must not include this node, or it would coordinate the next view again.
        Invariant.That(
            coordinatedView.Nodes.Contains(betterCoordinators) && !betterCoordinators.Contains(connectivity.Self));
        return coordinatedView.Nodes - betterCoordinators;
    }

    /// <summary>
    /// Returns the members that are fit to coordinate and in contact with all healthy remote nodes. Returns none if
    /// this node is in contact with them all.
    /// </summary>
    private NodeSet FindBetterCoordinators(Connectivity connectivity, View coordinatedView)
    {
        var members = coordinatedView.Nodes & connectivity.Reachable;
        Invariant.That(members.Contains(connectivity.Self));
        var reachesAllRemotes = connectivity.Reachable.Contains(configuration.RemoteNodes);
        if (reachesAllRemotes) return NodeSet.Empty;
        var candidates = members;
        var votes = new Votes(configuration.Nodes);
        var quorum = ViewQuorum.ForView(coordinatedView, configuration); // Null if the plain majority applies.
        foreach (var remote in configuration.RemoteNodes)
        {
            // Find the members that the remote node hears, according to its last heartbeat (Said holds the last
            // heartbeat of each node). If this node does not hear the remote node, assume that it hears all members.
            var heardByRemote = connectivity.Hears.Contains(remote)
                ? members & connectivity.Said[remote.Index].Hears
                : members;

            // Contact also requires that the member hears the remote node.
            var membersInContact =
                heardByRemote.Where(member => connectivity.Said[member.Index].Hears.Contains(remote));

            // The remote node is healthy if the members in contact with it would have quorum.
            var isHealthy = votes.IsMajority(membersInContact) || quorum?.Decide(membersInContact) is { IsLost: false };
            if (isHealthy) candidates &= membersInContact;
        }

        if (candidates.Contains(connectivity.Self)) return NodeSet.Empty;

        // A member is unfit to coordinate if its disk is slow, or if its links lose large packets.
        var losingLargePackets = connectivity.NarrowAmong(members);
        return candidates - connectivity.SlowDisks - losingLargePackets;
    }
}
