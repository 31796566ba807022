namespace Ocf.Client;

/// <summary>
/// One connection to an X/Open XA resource manager (paper 4.3.6). Disposing it corresponds to <c>xa_close</c>. An
/// exception counts as <see cref="XaCode.ResourceUnavailable"/>.
/// </summary>
public interface IXaResource : IAsyncDisposable
{
    /// <summary><c>xa_start</c>: the work on this connection belongs to the branch from now on.</summary>
    Task<XaCode> StartAsync(Xid xid, XaStart how, CancellationToken cancellation);

    /// <summary><c>xa_end</c>: later work on this connection no longer belongs to the branch.</summary>
    Task<XaCode> EndAsync(Xid xid, XaEnd how, CancellationToken cancellation);

    /// <summary><c>xa_prepare</c>.</summary>
    Task<XaCode> PrepareAsync(Xid xid, CancellationToken cancellation);

    /// <summary><c>xa_commit</c>, with or without <c>TMONEPHASE</c>.</summary>
    Task<XaCode> CommitAsync(Xid xid, bool isOnePhase, CancellationToken cancellation);

    /// <summary><c>xa_rollback</c>.</summary>
    Task<XaCode> RollbackAsync(Xid xid, CancellationToken cancellation);

    /// <summary><c>xa_forget</c>: the heuristic outcome of the branch need not be kept any longer.</summary>
    Task<XaCode> ForgetAsync(Xid xid, CancellationToken cancellation);

    /// <summary>A whole scan with <c>xa_recover</c>: branches that are prepared, or ended heuristically.</summary>
    Task<IReadOnlyList<Xid>> RecoverAsync(CancellationToken cancellation);
}

/// <summary>The flags of <c>xa_start</c>.</summary>
public enum XaStart
{
    /// <summary><c>TMNOFLAGS</c>: the branch is new.</summary>
    New = 0,

    /// <summary><c>TMJOIN</c>: the branch was begun before, perhaps on another connection.</summary>
    Join = 0x00200000,

    /// <summary><c>TMRESUME</c>: this connection has suspended the branch.</summary>
    Resume = 0x08000000,
}

/// <summary>The flags of <c>xa_end</c>.</summary>
public enum XaEnd
{
    /// <summary><c>TMSUSPEND</c>: this connection will resume the branch.</summary>
    Suspend = 0x02000000,

    /// <summary><c>TMSUCCESS</c>: the work of this connection is complete.</summary>
    Success = 0x04000000,

    /// <summary><c>TMFAIL</c>: the branch can only be rolled back.</summary>
    Fail = 0x20000000,
}

/// <summary>The id of a branch in X/Open XA.</summary>
/// <param name="Format">The <c>formatID</c>. Ocf never touches branches whose format is not its own.</param>
/// <param name="Transaction">Its <c>gtrid</c>, of 1 to 64 bytes.</param>
/// <param name="Qualifier">Its <c>bqual</c>, of 1 to 64 bytes.</param>
public sealed record Xid(int Format, string Transaction, string Qualifier)
{
    /// <summary>The format id of Ocf's branches: the letters "Ocf" in ASCII.</summary>
    public const int OcfFormat = 0x4f6366;

    /// <summary>Converts a branch name of the form <c>TRANSACTION/QUALIFIER</c> into an XA id.</summary>
    internal static Xid FromBranchName(string branch) => branch.Split('/', 2) is [var transaction, var qualifier]
        ? new Xid(OcfFormat, transaction, qualifier)
        : throw new ArgumentException($"'{branch}' is no branch of a cluster", nameof(branch));
}

/// <summary>A resource manager has returned a code that leaves the branch as it was, or in an unknown state.</summary>
/// <param name="call">The name of the X/Open XA function.</param>
/// <param name="code">The code that the function returned.</param>
public sealed class XaException(string call, XaCode code) : IOException($"{call} has returned {code} ({code:D})")
{
    /// <summary>What the resource manager has returned.</summary>
    public XaCode Code => code;
}
