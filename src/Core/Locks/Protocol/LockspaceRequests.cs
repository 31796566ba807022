using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// A client opens a lockspace, which is a namespace of locks (paper 4.5), for as long as this request lasts. It gets
/// the same answers as for <see cref="TakeLock"/>. Locks in the lockspace name this call as their parent. A lockspace
/// exists while a client on any node has it open, or a dead client has left a lock (an orphan) in it.
/// </summary>
/// <param name="Rules">
/// The lockspace is created with these rules or, if it exists, must have them. If null, the lockspace must exist, and
/// may have any rules.
/// </param>
/// <param name="IsNew">Whether the lockspace must not exist yet.</param>
/// <param name="IsAdministrator">
/// Whether the client acts as an administrator, and so may open a restricted lockspace.
/// </param>
/// <param name="Text">The client's description of itself, which others can read.</param>
[Wire(13, 24), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OpenLockspace(
    [Max(LockLimits.Space)] string Name,
    LockspaceRules? Rules,
    bool IsNew,
    bool IsAdministrator,
    [Max(LockLimits.Text)] string Text) : LockRequest
{
    public override ClientAccess Needs =>
        IsAdministrator || Rules is { IsRestricted: true } ? ClientAccess.Administer : ClientAccess.Use;
}

/// <summary>What all users of a lockspace agree on.</summary>
/// <param name="ValueLength">The maximum length of a lock value in bytes; a multiple of 8.</param>
/// <param name="IsFair">If true, a conversion to a stronger mode never overtakes a waiting conversion.</param>
/// <param name="IsRestricted">Only users that may administer the cluster can open it.</param>
/// <param name="Masters">
/// The nodes that may be the master of a lock name in this lockspace, that is, grant its locks. The list applies as
/// long as one of them is a member. A node that is listed twice gets twice as many names. If the list is empty, a name
/// that only one node uses is mastered by that node, and other names by any member.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LockspaceRules(
    [Max(LockLimits.Value)] int ValueLength,
    bool IsFair,
    bool IsRestricted,
    [Max(LockLimits.Masters, 255)] IReadOnlyList<string> Masters);
