namespace Ocf.Client;

/// <summary>
/// A connection to an <see cref="XaResourceManager"/>. XA calls this a thread of control, so it accepts one call at a
/// time. It is associated with one branch, and may have suspended others, which only this connection can resume.
/// </summary>
/// <remarks>
/// XA is the X/Open interface between a transaction manager and a resource manager. A branch is one transaction's work
/// here, and an <c>Xid</c> identifies it. The manager keeps a state for each branch that is not prepared yet. If a call
/// does not fit that state, or there is none, the manager's <c>GetRefusalCodeAsync</c> chooses the error code.
/// </remarks>
public sealed class XaConnection : IXaResource
{
    private readonly XaResourceManager _manager;

    // The branches that this connection has suspended. It still counts in the ConnectionCount of each.
    private readonly HashSet<XaBranchState> _suspended = [];

    // The branch that this connection works for now; null if there is none.
    private XaBranchState? _active;

    internal XaConnection(XaResourceManager manager) => _manager = manager;

    /// <summary>Where the client does its work, such as a <see cref="NodeStoreBranch"/>.</summary>
    /// <exception cref="InvalidOperationException">The connection works for no branch now.</exception>
    public ITransactionBranch Branch =>
        _active?.Branch ?? throw new InvalidOperationException("the connection works for no branch: call xa_start");

    /// <inheritdoc/>
    public async Task<XaCode> StartAsync(Xid xid, XaStart how, CancellationToken cancellation)
    {
        if (!Enum.IsDefined(how) || !XaResourceManager.IsValid(xid)) return XaCode.InvalidArgument;
        if (_active is not null) return XaCode.ProtocolError;
        if (how != XaStart.New)
            return TryJoinOrResume(xid, how)
                ?? await _manager.GetRefusalCodeAsync(xid, cancellation).ConfigureAwait(false);

        var branchState = new XaBranchState();
        var code = await _manager.BeginAsync(xid, branchState, cancellation).ConfigureAwait(false);
        if (code == XaCode.Ok) _active = branchState;
        return code;
    }

    /// <inheritdoc/>
    public async Task<XaCode> EndAsync(Xid xid, XaEnd how, CancellationToken cancellation)
    {
        if (!Enum.IsDefined(how)) return XaCode.InvalidArgument;
        return TryEndOrSuspend(xid, how) ?? await _manager.GetRefusalCodeAsync(xid, cancellation).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async Task<XaCode> PrepareAsync(Xid xid, CancellationToken cancellation)
    {
        var code = await _manager.FinishAsync(xid, PrepareBranchAsync, cancellation).ConfigureAwait(false);
        return code ?? await _manager.GetRefusalCodeAsync(xid, cancellation).ConfigureAwait(false);

        async Task<XaCode> PrepareBranchAsync(ITransactionBranch branch)
        {
            var vote = await branch.PrepareAsync(cancellation).ConfigureAwait(false);
            return vote == BranchVote.ReadOnly ? XaCode.ReadOnly : XaCode.Ok;
        }
    }

    /// <inheritdoc/>
    public async Task<XaCode> CommitAsync(Xid xid, bool isOnePhase, CancellationToken cancellation)
    {
        if (!isOnePhase)
            return await _manager.EndPreparedAsync(xid, isCommit: true, cancellation).ConfigureAwait(false);
        var code = await FinishUnpreparedAsync(xid, branch => branch.CommitAtOnceAsync(cancellation), cancellation)
            .ConfigureAwait(false);
        return code ?? await _manager.GetRefusalCodeAsync(xid, cancellation).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async Task<XaCode> RollbackAsync(Xid xid, CancellationToken cancellation)
    {
        var code = await FinishUnpreparedAsync(xid, branch => branch.RollbackAsync(cancellation), cancellation)
            .ConfigureAwait(false);
        // Null means that the branch is not among the unprepared ones. The store may hold it as prepared.
        return code ?? await _manager.EndPreparedAsync(xid, isCommit: false, cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Always returns an error code, because a cluster keeps a heuristic outcome until an administrator resolves it.
    /// </summary>
    public Task<XaCode> ForgetAsync(Xid xid, CancellationToken cancellation) =>
        _manager.GetRefusalCodeAsync(xid, cancellation);

    /// <inheritdoc/>
    public Task<IReadOnlyList<Xid>> RecoverAsync(CancellationToken cancellation) =>
        _manager.ListPreparedAsync(cancellation);

    /// <summary>Closes the connection. Any branch whose work it has not ended becomes rollback-only.</summary>
    public ValueTask DisposeAsync()
    {
        lock (_manager.Gate)
            foreach (var branchState in _suspended.Append(_active).OfType<XaBranchState>())
            {
                branchState.ConnectionCount--;
                branchState.IsRollbackOnly = true;
            }
        _suspended.Clear();
        _active = null;
        return ValueTask.CompletedTask;
    }

    /// <summary>Commits or rolls back an unprepared branch by calling <paramref name="finish"/>.</summary>
    /// <returns>Null if the manager has no such unprepared branch.</returns>
    private Task<XaCode?> FinishUnpreparedAsync(
        Xid xid, Func<ITransactionBranch, Task> finish, CancellationToken cancellation) =>
        _manager.FinishAsync(
            xid,
            async branch =>
            {
                await finish(branch).ConfigureAwait(false);
                return XaCode.Ok;
            },
            cancellation);

    /// <summary>Joins or resumes a branch.</summary>
    /// <returns>Null if the XA state tables do not allow the call.</returns>
    private XaCode? TryJoinOrResume(Xid xid, XaStart how)
    {
        lock (_manager.Gate)
        {
            // Branch is null while another call is beginning or ending the branch in the store.
            if (_manager.Unprepared.GetValueOrDefault(xid) is not { Branch: not null } branchState) return null;
            // A branch that this connection has suspended can only be resumed, and any other can only be joined.
            var isSuspendedHere = _suspended.Contains(branchState);
            var isResume = how == XaStart.Resume;
            if (isSuspendedHere != isResume) return null;
            // End the suspension. The connection is counted again below, unless the branch is rollback-only.
            if (_suspended.Remove(branchState)) branchState.ConnectionCount--;
            if (branchState.IsRollbackOnly) return XaCode.RolledBack;
            branchState.ConnectionCount++;
            _active = branchState;
            return XaCode.Ok;
        }
    }

    /// <summary>Ends or suspends this connection's work in a branch.</summary>
    /// <returns>Null if the XA state tables do not allow the call.</returns>
    private XaCode? TryEndOrSuspend(Xid xid, XaEnd how)
    {
        lock (_manager.Gate)
        {
            if (!_manager.Unprepared.TryGetValue(xid, out var branchState)) return null;
            if (branchState == _active)
            {
                _active = null;
            }
            else
            {
                // A branch that this connection has suspended can be ended, but not suspended again.
                if (how == XaEnd.Suspend) return null;
                var wasSuspended = _suspended.Remove(branchState);
                if (!wasSuspended) return null;
            }

            branchState.IsRollbackOnly |= how == XaEnd.Fail;
            if (how == XaEnd.Suspend && !branchState.IsRollbackOnly) _suspended.Add(branchState);
            else branchState.ConnectionCount--;
            return branchState.IsRollbackOnly ? XaCode.RolledBack : XaCode.Ok;
        }
    }
}
