using Ocf.Groups;

namespace Ocf.Client;

/// <summary>The message limits of the node on this machine, and the current state of its flow control.</summary>
/// <param name="LargestAtomic">
/// The size in bytes up to which a message takes one position in the total order. A longer one is sent in parts, and
/// received as a whole.
/// </param>
/// <param name="MaxWaiting">
/// The node refuses messages when this many bytes, over all groups, are waiting to be ordered.
/// </param>
/// <param name="Waiting">How many bytes are waiting now.</param>
/// <param name="IsBusy">Whether a message would be refused now. The client can try again.</param>
public sealed record GroupService(int LargestAtomic, long MaxWaiting, long Waiting, bool IsBusy)
{
    /// <summary>Maps each delivery guarantee that a sender can request to the one that is actually provided.</summary>
    public static IReadOnlyDictionary<GroupSend, GroupSend> Levels { get; } = new Dictionary<GroupSend, GroupSend>
    {
        [GroupSend.Unreliable] = GroupSend.Agreed,
        [GroupSend.Reliable] = GroupSend.Agreed,
        [GroupSend.Fifo] = GroupSend.Agreed,
        [GroupSend.Causal] = GroupSend.Agreed,
        [GroupSend.Agreed] = GroupSend.Agreed,
        [GroupSend.Safe] = GroupSend.Safe,
    };

    private static readonly GroupSend ValidFlags =
        Levels.Keys.Aggregate(GroupSend.WithQuorum, (all, flag) => all | flag);

    /// <summary>
    /// Returns the flags with which a message is actually sent. Only <c>Safe</c> and <c>WithQuorum</c> are kept,
    /// because every weaker guarantee is provided as <c>Agreed</c> (see <see cref="Levels"/>).
    /// </summary>
    internal static GroupSend GetEffectiveFlags(GroupSend requested) => (requested & ~ValidFlags) == 0
        ? requested & (GroupSend.Safe | GroupSend.WithQuorum)
        : throw new NotSupportedException($"{requested} is no level; there are {string.Join(", ", Levels.Keys)}");

    internal static async Task<GroupService> GetAsync(INodeLink link, CancellationToken cancellation)
    {
        using var connection = await link.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.SendAsync(new AskGroupService(), cancellation).ConfigureAwait(false);
        if (await connection.ReadAsync(cancellation).ConfigureAwait(false) is not { Answer: GroupServiceTold response })
            throw new NodeUnavailableException(connection.WhyUnanswered);
        return new GroupService(
            response.LargestAtomic, (long)response.MaxWaiting, (long)response.Waiting, response.IsBusy);
    }
}
