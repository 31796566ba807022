using System.Runtime.CompilerServices;

namespace Ocf.Client;

/// <summary>No node answers on this machine. It may be starting, or have left the cluster.</summary>
public sealed class NodeUnavailableException(string message) : IOException(message);

/// <summary>
/// The cluster has not reported whether it carried out the request. It may have done so, or may still do so.
/// </summary>
public sealed class OutcomeUnknownException(string message) : TimeoutException(message);

/// <summary>The cluster refused the request, or its release does not support it. Nothing was done.</summary>
public sealed class RequestRefusedException(string message) : InvalidOperationException(message)
{
    /// <summary>
    /// Why a group, barrier or queue has refused the request, or null for other refusals. For a message, the reason is
    /// <c>TryAgain</c> under flow control, <c>TooFewVoters</c> without quorum, and <c>NotAdmitted</c> if only members
    /// may send.
    /// </summary>
    public Groups.RefusalReason? Reason { get; init; }

    /// <summary>The user of this program lacks the right that the request needs.</summary>
    public bool IsForbidden { get; init; }

    /// <summary>A command or preview names a node, resource or ticket that does not exist.</summary>
    public bool IsNotFound { get; init; }

    /// <inheritdoc cref="Resources.OrderAnswered.IsWithdrawn"/>
    internal bool IsWithdrawn { get; init; }

    /// <summary>Whether the node refused because it runs an earlier release, which does not know the request.</summary>
    internal bool IsOfEarlierRelease { get; private init; }

    internal static RequestRefusedException ByEarlierRelease() =>
        new("the node runs an earlier release; restart it with this one, or use the 'ocf' of its release")
        {
            IsOfEarlierRelease = true,
        };
}

/// <summary>Helpers for members that were added to a type after it was released.</summary>
internal static class ApiCompatibility
{
    /// <summary>The justification for suppressing the analyzer's warning about an added overload.</summary>
    public const string OverloadJustification =
        "By its lower priority, calls of the released overloads keep their meaning.";

    /// <summary>The exception that a default interface method throws for an implementation that predates it.</summary>
    public static NotSupportedException NotImplementedBy(
        object implementation, [CallerMemberName] string member = "") =>
        new($"{implementation.GetType().Name} does not implement this form of {member}");
}

/// <summary>A watch cannot go on without a gap: the node does not have the next changes any more.</summary>
public sealed class RevisionCompactedException(ulong revision) : InvalidOperationException(
    $"this node no longer has the changes after revision {revision}; watch from the present state instead")
{
    /// <summary>The last revision whose changes the client has received.</summary>
    public ulong Revision => revision;
}

/// <summary>
/// The lock was not granted, because that would cause a deadlock. The client must release its locks and start again.
/// </summary>
public sealed class DeadlockException(string message) : InvalidOperationException(message);

/// <summary>The programs on this node have as many locks as a node can keep. Nothing was done.</summary>
public sealed class TooManyLocksException(string message) : InvalidOperationException(message);

/// <summary>A transaction was not committed in any store. The program can begin it anew.</summary>
public sealed class TransactionRolledBackException(string message) : InvalidOperationException(message);

/// <summary>
/// A transaction was committed in some stores and rolled back in others, because a store decided by itself or was
/// resolved by hand. The cluster remembers it until an administrator tells it to forget.
/// </summary>
public sealed class TransactionMixedException(string message) : InvalidOperationException(message);
