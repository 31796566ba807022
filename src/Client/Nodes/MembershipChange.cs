using System.Runtime.CompilerServices;

namespace Ocf.Client;

/// <summary>The events of membership in the drafts of the OCF event interface (paper 4.2.3 and 4.8.3).</summary>
public enum MembershipEvent
{
    /// <summary>A different set of members has quorum.</summary>
    NewMembership,

    /// <summary>This node is in a partition without quorum.</summary>
    NotPrimary,

    /// <summary>Quorum is back, with the same incarnations of the same nodes that had it last.</summary>
    PrimaryRestored,

    /// <summary>This node has left the cluster, or has ended.</summary>
    Evicted,
}

/// <summary>A change of the membership, compared with the last membership that had quorum.</summary>
/// <param name="Event">The kind of change.</param>
/// <param name="Sequence">
/// Counts the new memberships of this watch from one, without gaps. <see cref="NumberedMembership"/> has a number that
/// is the same on all nodes.
/// </param>
/// <param name="Now">The whole membership after the change.</param>
/// <param name="Joined">
/// For a new membership, the new members. A node that restarted counts as having left and joined.
/// </param>
/// <param name="Left">For a new membership, the members that are gone.</param>
public sealed record MembershipChange(
    MembershipEvent Event, long Sequence, Membership Now, IReadOnlyList<Member> Joined, IReadOnlyList<Member> Left);

/// <summary>Extension methods that filter a stream of memberships, or convert it into a stream of changes.</summary>
public static class MembershipChanges
{
    /// <summary>
    /// Filters <see cref="Cluster.WatchMembershipAsync"/> to the node on this machine, like <c>SA_TRACK_LOCAL</c>.
    /// Reports at once, and again when the node joins, leaves or restarts, and when it loses or regains quorum.
    /// <see cref="Membership.Members"/> lists no other node.
    /// </summary>
    public static async IAsyncEnumerable<Membership> LocalOnlyAsync(
        this IAsyncEnumerable<Membership> watch, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        (Member? Own, bool IsQuorate)? last = null;
        await foreach (var current in watch.WithCancellation(cancellation).ConfigureAwait(false))
        {
            var localNode = current.Members.FirstOrDefault(member => member.Name == current.Node);
            if (last == (localNode, current.IsQuorate)) continue;
            last = (localNode, current.IsQuorate);
            yield return current with { Members = localNode is null ? [] : [localNode] };
        }
    }

    /// <summary>
    /// Yields the changes in <see cref="Cluster.WatchMembershipAsync"/>. The first is reported once there is quorum,
    /// and lists all members as joined. A new view with the same members does not count as a change.
    /// </summary>
    public static async IAsyncEnumerable<MembershipChange> ChangesAsync(
        this IAsyncEnumerable<Membership> watch, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        var lastQuorate = Membership.Unknown;
        var sequence = 0L;
        // The outage that was last reported; null while there is quorum. Starting as evicted suppresses all reports
        // before the first quorum.
        MembershipEvent? reportedOutage = MembershipEvent.Evicted;
        await foreach (var current in watch.WithCancellation(cancellation).ConfigureAwait(false))
        {
            if (current.IsQuorate)
            {
                Member[] joined = [.. current.Members.Except(lastQuorate.Members)];
                Member[] left = [.. lastQuorate.Members.Except(current.Members)];
                if (joined.Length + left.Length > 0)
                {
                    sequence++;
                    yield return new(MembershipEvent.NewMembership, sequence, current, joined, left);
                }
                else if (reportedOutage is not null)
                {
                    yield return new(MembershipEvent.PrimaryRestored, sequence, current, Joined: [], Left: []);
                }

                lastQuorate = current;
                reportedOutage = null;
                continue;
            }

            var currentOutage = current.Members.Count == 0 ? MembershipEvent.Evicted : MembershipEvent.NotPrimary;
            // Report each kind of outage once, and nothing after an eviction until quorum is back.
            if (reportedOutage == currentOutage || reportedOutage == MembershipEvent.Evicted) continue;
            reportedOutage = currentOutage;
            yield return new(currentOutage, sequence, current, Joined: [], Left: []);
        }
    }
}
