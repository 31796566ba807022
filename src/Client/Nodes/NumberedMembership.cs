using System.Globalization;
using System.Runtime.CompilerServices;
using Ocf.Events;

namespace Ocf.Client;

/// <summary>
/// One element of the cluster-wide sequence of memberships with quorum. It may already have been superseded when it is
/// read.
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
        await MembershipCalls.EnsureNodeAnswersAsync(state.Link, cancellation).ConfigureAwait(false);
        using var stopSource = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var views = MembershipCalls.WatchAsync(state.Link, stopSource.Token).GetAsyncEnumerator(stopSource.Token);
        await using var enumeratorDisposal = views.ConfigureAwait(false);
        var nextView = views.MoveNextAsync().AsTask();
        NumberedMembership? lastReported = null;
        try
        {
            while (await nextView.ConfigureAwait(false))
            {
                var view = views.Current;
                // Start waiting for the next view now, because its arrival ends the reading for the current one.
                nextView = views.MoveNextAsync().AsTask();
                // A view without members means that this node has left or ended. NotPrimary means "no quorum".
                var outageEvent = view.Members.Count == 0 ? MembershipEvent.Evicted : MembershipEvent.NotPrimary;
                if (view.IsQuorate)
                {
                    var updates = ReadUntilAsync(nextView, FollowAsync(state, view, lastReported));
                    await foreach (var update in updates.ConfigureAwait(false))
                    {
                        lastReported = update;
                        yield return update;
                    }
                }
                else if (lastReported is { Event: not MembershipEvent.Evicted } && lastReported.Event != outageEvent)
                {
                    // Report an outage once, and only after a first membership. An eviction outranks a lost quorum.
                    lastReported = lastReported with { Event = outageEvent };
                    yield return lastReported;
                }
            }
        }
        finally
        {
            await CancelPendingReadAsync(stopSource, nextView).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Yields the memberships after the last reported one, while the node stays in one view with quorum.
    /// </summary>
    private static async IAsyncEnumerable<NumberedMembership> FollowAsync(
        ClusterState state, Membership view, NumberedMembership? lastReported,
        [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        // The cluster publishes each membership as an event in this topic. The event's number is its sequence.
        var topic = new Topic(state, Topics.Lives);
        var latestSequence = await topic.ExecuteWithRetryAsync(TopicAct.Open, cursor: "", number: null, cancellation)
            .ConfigureAwait(false);
        // After an outage, report that the same membership is restored if nothing has changed. Equal members are not
        // enough, because the other nodes may have had further memberships meanwhile. So compare the sequence too.
        if (lastReported is { Event: MembershipEvent.NotPrimary or MembershipEvent.Evicted }
            && lastReported.Sequence == latestSequence
            && view.Members.ToHashSet().SetEquals(lastReported.Members))
            yield return lastReported with { Event = MembershipEvent.PrimaryRestored };

        // If nothing was reported yet, begin with the latest membership.
        var afterSequence = lastReported?.Sequence ?? Math.Max(latestSequence, 1) - 1;
        await foreach (var topicEvent in topic.ReadAsync(afterSequence, cancellation).ConfigureAwait(false))
        {
            // The text has the form "lives=NAME:INCARNATION,NAME:INCARNATION".
            var entries = topicEvent.Text["lives=".Length..].Split(',');
            yield return new NumberedMembership(topicEvent.Number, [.. entries.Select(ParseMember)]);
        }
    }

    /// <summary>Yields the items of a stream until it ends or the given task completes.</summary>
    private static async IAsyncEnumerable<T> ReadUntilAsync<T>(Task stopSignal, IAsyncEnumerable<T> source)
    {
        using var stopSource = new CancellationTokenSource();
        var items = source.GetAsyncEnumerator(stopSource.Token);
        await using var enumeratorDisposal = items.ConfigureAwait(false);
        var next = items.MoveNextAsync().AsTask();
        while (await Task.WhenAny(stopSignal, next).ConfigureAwait(false) == next && await next.ConfigureAwait(false))
        {
            yield return items.Current;
            next = items.MoveNextAsync().AsTask();
        }

        await CancelPendingReadAsync(stopSource, next).ConfigureAwait(false);
    }

    /// <summary>
    /// Cancels and awaits a pending read, because an enumerator cannot be disposed while one is in progress.
    /// </summary>
    private static async Task CancelPendingReadAsync(CancellationTokenSource source, Task pendingRead)
    {
        await source.CancelAsync().ConfigureAwait(false);
        await pendingRead.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static Member ParseMember(string text)
    {
        var colon = text.LastIndexOf(':');
        return new Member(text[..colon], ulong.Parse(text[(colon + 1)..], CultureInfo.InvariantCulture));
    }
}
