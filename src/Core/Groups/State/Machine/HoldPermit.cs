using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Requests a permit of a semaphore, which the client holds for as long as the request lasts. Each request, whether it
/// has a permit or waits, has its own exclusive entry in the replicated state, called its place. The places of a
/// semaphore form its queue, in the order of their creation. The answers, and the rules for a lost node, are those of
/// <see cref="HoldEntry"/>.
/// </summary>
/// <param name="Limit">
/// The client holds a permit once fewer than this many clients are ahead of it in the queue.
/// </param>
/// <param name="Id">A random number. A request waits until an earlier one with the same number has ended.</param>
[Wire(10, 24), Since(FeatureLevel.Semaphores)]
internal sealed partial record HoldPermit(
    [Max(200)] string Semaphore, int Limit, [Fixed64] ulong Id, [Max(256)] string Text) : ClientRequest
{
    public const string Prefix = "semaphores/";

    /// <summary>The most holders and waiters of a semaphore. A node refuses further requests.</summary>
    public const int MaxQueueLength = 4096;

    private const int IdDigits = 16;

    public override ClientAccess Needs => ClientAccess.Use;

    /// <summary>
    /// The key of this request's place in the queue: the semaphore, followed by the ID in hexadecimal.
    /// </summary>
    public string Key => $"{Prefix}{Semaphore}#" + Id.ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>Whether the request is valid: it names a semaphore, and its limit is in range.</summary>
    public bool IsSound => Semaphore != "" && Limit is > 0 and <= MaxQueueLength;

    /// <summary>Whether the key is a place in the queue of the same semaphore as the given place.</summary>
    public static bool IsInSameQueue(string placeKey, string key) =>
        key.Length == placeKey.Length && key.AsSpan().StartsWith(placeKey.AsSpan(..^IdDigits));

    /// <summary>
    /// Returns the creation revisions of all places in the same queue as the given one, in ascending order.
    /// </summary>
    public static ulong[] GetQueueRevisions(string placeKey, StateMachine machine) =>
    [
        .. from entry in machine.FindEntries(placeKey[..^IdDigits], isPrefix: true)
           where entry.IsExclusive && IsInSameQueue(placeKey, entry.Key)
           orderby entry.Created
           select entry.Created,
    ];

    /// <summary>
    /// Whether the place created at the given revision holds a permit, because it is among the first
    /// <paramref name="limit"/> places. If two places have the same revision, each counts as ahead of the other.
    /// </summary>
    public static bool HoldsPermit(ulong[] queueRevisions, ulong createdRevision, int limit)
    {
        if (queueRevisions.Length <= limit) return true;
        var firstRevisionBeyondLimit = queueRevisions[limit];
        return createdRevision < firstRevisionBeyondLimit;
    }
}
