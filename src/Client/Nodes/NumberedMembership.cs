using System.Globalization;
using System.Runtime.CompilerServices;
using Ocf.Events;

namespace Ocf.Client;

/// <summary>
/// One element of the cluster-wide sequence of memberships with quorum (paper 4.2.3). It may already have been
/// superseded when it is read.
/// </summary>
/// <param name="Sequence">
/// The membership's number, which is the same on all nodes, even after restarts. It is 1 for the membership in which a
/// client first asked, and grows by one with each different set of members. Losing quorum and regaining it with the
/// same members does not change it.
/// </param>
/// <param name="Members">In the order of their numbers in the configuration.</param>
public sealed record NumberedMembership(ulong Sequence, IReadOnlyList<Member> Members)
{
    /// <summary>
    /// The kind of change. The members and the sequence differ from the previous report only for a new membership.
    /// </summary>
    public MembershipEvent Event { get; init; }

    /// <summary>
    /// Watches the last membership with quorum and each further one, until the caller stops. It also reports when the
    /// node ends or loses quorum. When quorum returns, it reports either that the same membership is restored, or the
    /// memberships that the other nodes have had meanwhile, as far as they are still stored. A gap in the sequence
    /// shows how many are not.
    /// </summary>
    internal static async IAsyncEnumerable<NumberedMembership> WatchAsync(
        ClusterState state, [EnumeratorCancellation] CancellationToken cancellation)
    {
        await MembershipCalls.EnsureNodeAsync(state.Link, cancellation).ConfigureAwait(false);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var views = MembershipCalls.WatchAsync(state.Link, ended.Token).GetAsyncEnumerator(ended.Token);
        await using var closing = views.ConfigureAwait(false);
        var next = views.MoveNextAsync().AsTask();
        NumberedMembership? membership = null;
        try
        {
            while (await next.ConfigureAwait(false))
            {
                var now = views.Current;
                // Start waiting for the next view now, because its arrival ends the reading for the current one.
                next = views.MoveNextAsync().AsTask();
                var lost = now.Members.Count == 0 ? MembershipEvent.Evicted : MembershipEvent.NotPrimary;
                if (now.IsQuorate)
                {
                    var updates = UntilAsync(next, FollowAsync(state, now, membership));
                    await foreach (var each in updates.ConfigureAwait(false))
                    {
                        membership = each;
                        yield return each;
                    }
                }
                else if (membership is { Event: not MembershipEvent.Evicted } && membership.Event != lost)
                {
                    membership = membership with { Event = lost };
                    yield return membership;
                }
            }
        }
        finally
        {
            await CancelAsync(ended, next).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Yields the memberships after the last reported one, while the node stays in one view with quorum.
    /// </summary>
    private static async IAsyncEnumerable<NumberedMembership> FollowAsync(
        ClusterState state, Membership now, NumberedMembership? membership,
        [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        // The cluster publishes each membership as an event in this topic. The event's number is its sequence.
        var topic = new Topic(state, Topics.Lives);
        var last = await topic.UseWithRetryAsync(TopicAct.Open, cursor: "", number: null, cancellation)
            .ConfigureAwait(false);
        // Compare the sequence too: even with equal members, the others may have continued without this node meanwhile.
        if (membership is { Event: MembershipEvent.NotPrimary or MembershipEvent.Evicted }
            && membership.Sequence == last
            && now.Members.ToHashSet().SetEquals(membership.Members))
            yield return membership with { Event = MembershipEvent.PrimaryRestored };

        // If nothing was reported yet, begin with the latest membership.
        var after = membership?.Sequence ?? Math.Max(last, 1) - 1;
        await foreach (var read in topic.ReadAsync(after, cancellation).ConfigureAwait(false))
        {
            // The text has the form "lives=NAME:INCARNATION,NAME:INCARNATION".
            var entries = read.Text["lives=".Length..].Split(',');
            yield return new NumberedMembership(read.Number, [.. entries.Select(MemberOf)]);
        }
    }

    /// <summary>Yields the items of a stream until it ends or the given task completes.</summary>
    private static async IAsyncEnumerable<T> UntilAsync<T>(Task end, IAsyncEnumerable<T> source)
    {
        using var ended = new CancellationTokenSource();
        var items = source.GetAsyncEnumerator(ended.Token);
        await using var closing = items.ConfigureAwait(false);
        var next = items.MoveNextAsync().AsTask();
        while (await Task.WhenAny(end, next).ConfigureAwait(false) == next && await next.ConfigureAwait(false))
        {
            yield return items.Current;
            next = items.MoveNextAsync().AsTask();
        }

        await CancelAsync(ended, next).ConfigureAwait(false);
    }

    /// <summary>
    /// Cancels and awaits a pending read, because an enumerator cannot be disposed while one is in progress.
    /// </summary>
    private static async Task CancelAsync(CancellationTokenSource source, Task asking)
    {
        await source.CancelAsync().ConfigureAwait(false);
        await asking.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static Member MemberOf(string incarnation)
    {
        var colon = incarnation.LastIndexOf(':');
        return new Member(incarnation[..colon], ulong.Parse(incarnation[(colon + 1)..], CultureInfo.InvariantCulture));
    }
}
