namespace Ocf.Client;

/// <summary>
/// A branch in an <see cref="XaStore"/>, and what each return code means for it. A heuristic outcome that agrees with
/// the decision is forgotten at once. The resource manager keeps any other, so that the report cannot get lost.
/// </summary>
internal sealed class XaBranch(Xid xid, IXaResource resource) : ITransactionBranch
{
    // The connection works for the branch; and no recovery would find the branch if this program left it.
    private bool _isActive;
    private bool _isUnprepared;

    public IXaResource Resource => resource;

    public async Task StartAsync(CancellationToken cancellation)
    {
        var code = await resource.StartAsync(xid, cancellation).ConfigureAwait(false);
        (_isActive, _isUnprepared) = (code == XaCode.Ok, code == XaCode.Ok || IsRollback(code));
        if (code != XaCode.Ok) throw FaultOf("xa_start", code);
    }

    public async Task<BranchVote> PrepareAsync(CancellationToken cancellation)
    {
        await EndWorkAsync(cancellation).ConfigureAwait(false);
        var code = await resource.PrepareAsync(xid, cancellation).ConfigureAwait(false);
        _isUnprepared = !(code is XaCode.Ok or XaCode.ReadOnly or XaCode.UnknownXid || IsRollback(code));
        return code switch
        {
            XaCode.Ok => BranchVote.Prepared,
            XaCode.ReadOnly => BranchVote.ReadOnly,
            XaCode.UnknownXid => throw RolledBack("xa_prepare", code),
            _ => throw FaultOf("xa_prepare", code),
        };
    }

    public async Task CommitAtOnceAsync(CancellationToken cancellation)
    {
        await EndWorkAsync(cancellation).ConfigureAwait(false);
        var code = await resource.CommitAsync(xid, isOnePhase: true, cancellation).ConfigureAwait(false);
        _isUnprepared = code is XaCode.Retry or < XaCode.Ok and not (XaCode.ResourceError or XaCode.UnknownXid);
        if (code is XaCode.HeuristicCommit or XaCode.HeuristicRollback)
            await ForgetAsync(cancellation).ConfigureAwait(false);
        if (code is XaCode.Ok or XaCode.HeuristicCommit) return;
        throw code switch
        {
            XaCode.HeuristicRollback or XaCode.ResourceError or XaCode.UnknownXid => RolledBack("xa_commit", code),
            XaCode.HeuristicMixed or XaCode.HeuristicHazard =>
                new TransactionMixedException($"xa_commit has returned {code}"),
            _ => FaultOf("xa_commit", code),
        };
    }

    public async Task<bool> CommitAsync(CancellationToken cancellation)
    {
        var code = await resource.CommitAsync(xid, isOnePhase: false, cancellation).ConfigureAwait(false);
        if (code == XaCode.HeuristicCommit) await ForgetAsync(cancellation).ConfigureAwait(false);
        if (code is XaCode.Ok or XaCode.UnknownXid or XaCode.HeuristicCommit) return true;
        if (IsHeuristic(code) || IsRollback(code) || code == XaCode.ResourceError) return false;
        throw new XaException("xa_commit", code);
    }

    public async Task<bool> RollbackAsync(CancellationToken cancellation)
    {
        if (_isActive) await resource.EndAsync(xid, isSuccess: false, cancellation).ConfigureAwait(false);
        (_isActive, _isUnprepared) = (false, false);
        var code = await resource.RollbackAsync(xid, cancellation).ConfigureAwait(false);
        if (code == XaCode.HeuristicRollback) await ForgetAsync(cancellation).ConfigureAwait(false);
        if (code is XaCode.Ok or XaCode.UnknownXid or XaCode.HeuristicRollback || IsRollback(code)) return true;
        return IsHeuristic(code) ? false : throw new XaException("xa_rollback", code);
    }

    public async ValueTask DisposeAsync()
    {
        await using var closing = resource.ConfigureAwait(false);
        if (_isUnprepared) await RollbackAsync(default).ConfigureAwait(false);
    }

    private async Task EndWorkAsync(CancellationToken cancellation)
    {
        _isActive = false;
        var code = await resource.EndAsync(xid, isSuccess: true, cancellation).ConfigureAwait(false);
        // Whatever the code is, nothing will prepare or commit the branch any more.
        if (code != XaCode.Ok) throw RolledBack("xa_end", code);
    }

    /// <summary>If this fails the decision has to stay, or recovery would take the branch for a lost one.</summary>
    private async Task ForgetAsync(CancellationToken cancellation)
    {
        var code = await resource.ForgetAsync(xid, cancellation).ConfigureAwait(false);
        if (code is not (XaCode.Ok or XaCode.UnknownXid)) throw new XaException("xa_forget", code);
    }

    private static bool IsRollback(XaCode code) => code is >= XaCode.RolledBack and <= XaCode.RolledBackTransient;

    private static bool IsHeuristic(XaCode code) => code is >= XaCode.HeuristicMixed and <= XaCode.HeuristicHazard;

    private static Exception FaultOf(string call, XaCode code) =>
        IsRollback(code) ? RolledBack(call, code) : new XaException(call, code);

    private static TransactionRolledBackException RolledBack(string call, XaCode code) =>
        new($"{call} has returned {code}");
}
