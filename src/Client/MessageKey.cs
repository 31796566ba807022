using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// A deduplication key for a group message, so that it is received once however often it is sent. A client can keep the
/// key, and send again after it has lost its membership or was restarted.
/// </summary>
/// <remarks>
/// Groups persist nothing, so only the node incarnation that got the first attempt can know whether the message was
/// received. That incarnation remembers its last 1,000 keys.
/// </remarks>
/// <param name="Text">Identifies the message within its group.</param>
/// <param name="Node">The node on this machine.</param>
/// <param name="Life">The <see cref="Member.Incarnation"/> of that node before the first attempt.</param>
public sealed record MessageKey(string Text, string Node, ulong Life)
{
    /// <summary>Creates a key for the current incarnation of the node. Waits until that node is a member.</summary>
    /// <remarks>Further keys need no request: <c>key with { Text = "order 18" }</c>.</remarks>
    public static async Task<MessageKey> CreateAsync(
        Cluster cluster, string text, CancellationToken cancellation = default)
    {
        var localNode = await MembershipCalls.WatchAsync(cluster, cancellation)
            .SelectMany(membership => membership.Members.Where(member => member.Name == membership.Node))
            .FirstAsync(cancellation).ConfigureAwait(false);
        return new MessageKey(text, localNode.Name, localNode.Incarnation);
    }

    internal DeduplicationKey Validate()
    {
        if (Text == "" || Node == "" || Life == 0)
            throw new ArgumentException("a key needs a text, a node and an incarnation; use MessageKey.CreateAsync");
        // The limit is the same as for the idempotency key of a command to the replicated state.
        TextLimit.Check(Text, StateCommand.MaxOnce, "the key of a message");
        TextLimit.Check(Node, maxBytes: 255, "the name of a node");
        return new DeduplicationKey(Text, Node, Life);
    }
}
