using System.Globalization;
using System.Runtime.CompilerServices;
using Ocf.Events;

namespace Ocf.Client;

/// <summary>One in the sequence of memberships with quorum (paper 4.2.3). It may be over when it is read.</summary>
/// <param name="Sequence">
/// The same on all nodes, also after they have restarted. One for the membership in which a program first asked, and
/// one more for each other set of members. Quorum that is lost and comes back to the same members changes nothing.
/// </param>
/// <param name="Members">In the order of their numbers in the configuration.</param>
public sealed record NumberedMembership(ulong Sequence, IReadOnlyList<Member> Members)
{
    /// <summary>
    /// The last membership with quorum, and each further one, until the caller stops. While the node is down or has no
    /// quorum the call waits. It then tells the memberships that the others have had meanwhile, as far as they are
    /// kept: a jump of the sequence says how many are not.
    /// </summary>
    internal static async IAsyncEnumerable<NumberedMembership> WatchAsync(
        Cluster cluster, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var topic = cluster.Topic(Topics.Lives);
        var last = await topic.InsistAsync(TopicAct.Open, "", null, cancellation).ConfigureAwait(false);
        await foreach (var told in topic.ReadAsync(Math.Max(last, 1) - 1, cancellation).ConfigureAwait(false))
            yield return new(told.Number, [.. told.Text["lives=".Length..].Split(',').Select(MemberOf)]);
    }

    private static Member MemberOf(string life)
    {
        var colon = life.LastIndexOf(':');
        return new Member(life[..colon], ulong.Parse(life[(colon + 1)..], CultureInfo.InvariantCulture));
    }
}
