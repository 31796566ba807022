using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Describes which lock a <see cref="LockClient"/> acquires, and which lockspace and parent lock it needs first.
/// </summary>
/// <param name="Path">
/// The name by which the checker (the lock ledger) identifies the lock, including its lockspace and parent.
/// </param>
/// <param name="Space">The rules with which the client opens the lockspace; null for the default lockspace.</param>
/// <param name="HasParent">The lock is a child of a lock that all clients share.</param>
internal sealed record LockPlan(
    string Name, string Path, LockspaceRules? Space, bool HasParent, LockRange? Range, bool IsPersistent)
{
    /// <summary>The timeout that means "wait without a limit".</summary>
    public static readonly TimeSpan Forever = TimeSpan.FromTicks(-1);

    /// <summary>A lock name that is not valid text, such as a file system would use.</summary>
    private static readonly Payload InodeName = new(new byte[] { 0, 1, 2, 0xFF });

    /// <summary>The binary name that the client sends, if the name is not text.</summary>
    public Payload BinaryName { get; private init; }

    /// <summary>
    /// Whether the lock is held long and seldom written, so that it still has holders when its master is lost.
    /// </summary>
    public bool IsLongHeld { get; private init; }

    /// <summary>How many requests must precede this lock: one for its lockspace, and one for its parent.</summary>
    public int AncestorCount => (Space is null ? 0 : 1) + (HasParent ? 1 : 0);

    /// <summary>
    /// Generates a plan. Each rare kind of lock has a single name, so that its few clients contend for it.
    /// </summary>
    /// <param name="node">The node of the client, which may want to be the master of the lockspace.</param>
    public static LockPlan Draw(string name, string node, RandomSource random)
    {
        var isPersistent = random.Below(4) == 0;
        var basic = new LockPlan(name, name, Space: null, HasParent: false, Range: null, isPersistent);
        var wantsToBeMaster = random.Below(4) == 0;
        var rules = new LockspaceRules(
            LockLimits.Value, IsFair: true, IsRestricted: false, wantsToBeMaster ? [node] : []);
        var rangeStart = (ulong)random.Below(4);
        return random.Below(10) switch
        {
            // A lock in a named lockspace.
            0 => basic with { Name = "l0", Path = "space:l0", Space = rules },
            // A child lock with a binary name.
            1 => basic with
            {
                Name = LockName.Of(InodeName.Bytes.Span), BinaryName = InodeName, Path = "space:parent > inode",
                Space = rules,
                HasParent = true,
            },
            // A lock on a range.
            2 => basic with
            {
                Name = "file", Path = "file", Range = new(rangeStart, rangeStart + (ulong)random.Below(3)),
            },
            // A lock that is held long.
            3 or 4 => basic with { Name = "calm", Path = "calm", IsLongHeld = true },
            _ => basic,
        };
    }

    /// <summary>Picks a random lock mode. A long-held lock mostly gets a mode that does not write.</summary>
    public LockMode DrawMode(RandomSource random)
    {
        const int ModeCount = 6;
        var isReadOnly = IsLongHeld && random.Below(4) > 0;
        if (!isReadOnly) return (LockMode)random.Below(ModeCount);
        return random.Below(3) == 0 ? LockMode.ProtectedRead : LockMode.Null;
    }

    /// <summary>
    /// Returns the request for the lockspace or the parent lock. Calls are numbered from 1, outermost ancestor first,
    /// so the parent of each call is the call before it.
    /// </summary>
    public LockRequest CreateAncestorRequest(ClientCall call, string client)
    {
        if (Space is not null && call.Number == 1)
            return new OpenLockspace("space", Space, IsNew: false, IsAdministrator: false, client) { Call = call };
        var parentCall = call.Number - 1;
        return new TakeLock("parent", LockMode.ConcurrentWrite, Forever, client, Owner: "", Flags: 0, parentCall)
        {
            Call = call,
        };
    }
}
