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
        await foreach (var now in watch.WithCancellation(cancellation).ConfigureAwait(false))
        {
            var own = now.Members.FirstOrDefault(member => member.Name == now.Node);
            if (last == (own, now.IsQuorate)) continue;
            last = (own, now.IsQuorate);
            yield return now with { Members = own is null ? [] : [own] };
        }
    }

    /// <summary>
    /// Yields the changes in <see cref="Cluster.WatchMembershipAsync"/>. The first is reported once there is quorum,
    /// and lists all members as joined. A new view with the same members does not count as a change.
    /// </summary>
    public static async IAsyncEnumerable<MembershipChange> ChangesAsync(
        this IAsyncEnumerable<Membership> watch, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        var primary = Membership.Unknown;
        var sequence = 0L;
        // The outage that was last reported; null while there is quorum. Starting as evicted suppresses all reports
        // before the first quorum.
        MembershipEvent? outage = MembershipEvent.Evicted;
        await foreach (var now in watch.WithCancellation(cancellation).ConfigureAwait(false))
        {
            if (now.IsQuorate)
            {
                Member[] joined = [.. now.Members.Except(primary.Members)];
                Member[] left = [.. primary.Members.Except(now.Members)];
                if (joined.Length + left.Length > 0)
                {
                    sequence++;
                    yield return new(MembershipEvent.NewMembership, sequence, now, joined, left);
                }
                else if (outage is not null)
                {
                    yield return new(MembershipEvent.PrimaryRestored, sequence, now, Joined: [], Left: []);
                }

                primary = now;
                outage = null;
                continue;
            }

            var lost = now.Members.Count == 0 ? MembershipEvent.Evicted : MembershipEvent.NotPrimary;
            // Report each kind of outage once, and nothing after an eviction until quorum is back.
            if (outage == lost || outage == MembershipEvent.Evicted) continue;
            outage = lost;
            yield return new(lost, sequence, now, Joined: [], Left: []);
        }
    }
}
