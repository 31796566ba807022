using System.Globalization;
using System.Runtime.CompilerServices;
using Ocf.Events;

namespace Ocf.Client;

/// <summary>One in the sequence of memberships with quorum (paper 4.2.3). It may be over when it is read.</summary>
/// <param name="Sequence">
/// The same on all nodes, also after they have restarted. One for the membership in which a client first asked, and
/// one more for each other set of members. Quorum that is lost and comes back to the same members changes nothing.
/// </param>
/// <param name="Members">In the order of their numbers in the configuration.</param>
public sealed record NumberedMembership(ulong Sequence, IReadOnlyList<Member> Members)
{
    /// <summary>Only a new membership has other members, and another sequence, than what was told before.</summary>
    public MembershipEvent Event { get; init; }

    /// <summary>
    /// The last membership with quorum, and each further one, until the caller stops. The watch also tells when the
    /// node ends or loses quorum. With quorum it then tells that the same membership is restored, or the memberships
    /// that the others have had meanwhile, as far as they are kept: a jump of the sequence says how many are not.
    /// </summary>
    internal static async IAsyncEnumerable<NumberedMembership> WatchAsync(
        ClusterState state, [EnumeratorCancellation] CancellationToken cancellation)
    {
        await MembershipCalls.EnsureNodeAsync(state.Link, cancellation).ConfigureAwait(false);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var views = MembershipCalls.WatchAsync(state.Link, ended.Token).GetAsyncEnumerator(ended.Token);
        await using var closing = views.ConfigureAwait(false);
        var next = views.MoveNextAsync().AsTask();
        NumberedMembership? told = null;
        try
        {
            while (await next.ConfigureAwait(false))
            {
                var now = views.Current;
                next = views.MoveNextAsync().AsTask();
                var lost = now.Members.Count == 0 ? MembershipEvent.Evicted : MembershipEvent.NotPrimary;
                if (now.IsQuorate)
                    await foreach (var each in UntilAsync(next, FollowAsync(state, now, told)).ConfigureAwait(false))
                        yield return told = each;
                else if (told is { Event: not MembershipEvent.Evicted } && told.Event != lost)
                    yield return told = told with { Event = lost };
            }
        }
        finally
        {
            await CancelAsync(ended, next).ConfigureAwait(false);
        }
    }

    /// <summary>What follows that which was told, while the node is in one view with quorum.</summary>
    private static async IAsyncEnumerable<NumberedMembership> FollowAsync(
        ClusterState state, Membership now, NumberedMembership? told,
        [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        // Equal members prove nothing, because the others may have gone on without this node meanwhile.
        var topic = new Topic(state, Topics.Lives);
        var last = await topic.InsistAsync(TopicAct.Open, "", null, cancellation).ConfigureAwait(false);
        if (told is { Event: MembershipEvent.NotPrimary or MembershipEvent.Evicted } && told.Sequence == last
            && now.Members.ToHashSet().SetEquals(told.Members))
            yield return told with { Event = MembershipEvent.PrimaryRestored };
        var after = told?.Sequence ?? Math.Max(last, 1) - 1;
        await foreach (var read in topic.ReadAsync(after, cancellation).ConfigureAwait(false))
            yield return new(read.Number, [.. read.Text["lives=".Length..].Split(',').Select(MemberOf)]);
    }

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

    /// <summary>An enumerator cannot be disposed while it is asked for its next item.</summary>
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
