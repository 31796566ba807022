using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// A client opens a lockspace (paper 4.5) for as long as this request lasts. The answers are those to
/// <see cref="TakeLock"/>, and locks in the lockspace name this call as their parent. A lockspace exists while a
/// client on any node has it open, or has left an orphan in it.
/// </summary>
/// <param name="Rules">
/// The lockspace is created with these rules, or must have them. Absent: it must exist, and may have any rules.
/// </param>
/// <param name="IsNew">It must not exist yet.</param>
/// <param name="IsAdministrator">The user of the client may administer, and so open a restricted lockspace.</param>
/// <param name="Text">What others can read about the client.</param>
[Wire(13, 24), Since(2)]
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
/// <param name="ValueLength">The most bytes of a value: a multiple of 8.</param>
/// <param name="IsFair">No conversion to a stronger mode passes a conversion that waits.</param>
/// <param name="IsRestricted">Only users that may administer the cluster can open it.</param>
/// <param name="Masters">
/// Only these nodes decide about its names, while one of them is a member. A node that is named twice decides about
/// twice as many. Empty: the node that alone uses a name decides about it, or else any member.
/// </param>
[Wire]
public sealed partial record LockspaceRules(
    [Max(LockLimits.Value)] int ValueLength,
    bool IsFair,
    bool IsRestricted,
    [Max(LockLimits.Masters, 255)] IReadOnlyList<string> Masters);
