namespace Ocf.Client;

/// <summary>
/// A branch in an <see cref="XaStore"/>. It makes the calls of the X/Open XA interface, and translates their return
/// codes into outcomes.
/// </summary>
/// <remarks>
/// A branch is one transaction's work in one resource manager, such as a database. A connection is associated with the
/// branch from <c>xa_start</c> until <c>xa_end</c>. A heuristic outcome is one that the resource manager chose without
/// waiting for the decision, and it remembers that until <c>xa_forget</c>. If the outcome agrees with the decision,
/// it is forgotten at once. Any other stays in the resource manager, so that the report of it cannot be lost.
/// </remarks>
public sealed class XaBranch : ITransactionBranch
{
    private readonly Xid _xid;
    private readonly Func<CancellationToken, Task<IXaResource>> _openConnection;
    private readonly List<IXaResource> _joinedConnections = [];

    // The connections that are associated with the branch, each with whether it has suspended its work.
    private readonly List<(IXaResource Connection, bool IsSuspended)> _associations = [];

    // The branch is started but not prepared. Recovery would not find it, so this client must roll it back.
    private bool _isUnprepared;

    // A call has failed, so work that the client believes is done may be missing.
    private bool _isRollbackOnly;

    internal XaBranch(Xid xid, IXaResource resource, Func<CancellationToken, Task<IXaResource>> openConnection)
    {
        _xid = xid;
        Resource = resource;
        _openConnection = openConnection;
    }

    /// <summary>The connection that has begun the branch. The work on it belongs to the transaction.</summary>
    public IXaResource Resource { get; }

    /// <summary>Opens a further connection that works for the branch, and is closed with the branch.</summary>
    /// <exception cref="XaException">The resource manager refuses. The transaction will be rolled back.</exception>
    public async Task<IXaResource> JoinAsync(CancellationToken cancellation = default)
    {
        if (_associations.Count == 0) throw new InvalidOperationException("the work in the branch has ended");
        var connection = await _openConnection(cancellation).ConfigureAwait(false);
        _joinedConnections.Add(connection);
        await ChangeAssociationAsync("xa_start", () => connection.StartAsync(_xid, XaStart.Join, cancellation))
            .ConfigureAwait(false);
        _associations.Add((connection, IsSuspended: false));
        return connection;
    }

    /// <summary>Frees a connection of the branch for other work, until it is resumed.</summary>
    /// <exception cref="XaException">The resource manager refuses. The transaction will be rolled back.</exception>
    public async Task SuspendAsync(IXaResource connection, CancellationToken cancellation = default)
    {
        var index = _associations.IndexOf((connection, IsSuspended: false));
        if (index < 0) throw new InvalidOperationException("the connection does not work for the branch");
        await ChangeAssociationAsync("xa_end", () => connection.EndAsync(_xid, XaEnd.Suspend, cancellation))
            .ConfigureAwait(false);
        _associations[index] = (connection, IsSuspended: true);
    }

    /// <summary>Resumes the work of a suspended connection in the branch.</summary>
    /// <exception cref="XaException">The resource manager refuses. The transaction will be rolled back.</exception>
    public async Task ResumeAsync(IXaResource connection, CancellationToken cancellation = default)
    {
        var index = _associations.IndexOf((connection, IsSuspended: true));
        if (index < 0) throw new InvalidOperationException("the connection has not suspended the branch");
        await ChangeAssociationAsync("xa_start", () => connection.StartAsync(_xid, XaStart.Resume, cancellation))
            .ConfigureAwait(false);
        _associations[index] = (connection, IsSuspended: false);
    }

    /// <inheritdoc/>
    public async Task<BranchVote> PrepareAsync(CancellationToken cancellation)
    {
        await EndWorkAsync(cancellation).ConfigureAwait(false);
        var code = await Resource.PrepareAsync(_xid, cancellation).ConfigureAwait(false);
        var isPreparedOrEnded = code is XaCode.Ok or XaCode.ReadOnly or XaCode.UnknownXid || IsRollback(code);
        _isUnprepared = !isPreparedOrEnded;
        return code switch
        {
            XaCode.Ok => BranchVote.Prepared,
            XaCode.ReadOnly => BranchVote.ReadOnly,
            XaCode.UnknownXid => throw CreateRollbackException("xa_prepare", code),
            _ => throw CreateException("xa_prepare", code),
        };
    }

    /// <inheritdoc/>
    public async Task CommitAtOnceAsync(CancellationToken cancellation)
    {
        await EndWorkAsync(cancellation).ConfigureAwait(false);
        var code = await Resource.CommitAsync(_xid, isOnePhase: true, cancellation).ConfigureAwait(false);
        // XA errors are negative. ResourceError means that the work is rolled back, and UnknownXid that the branch is
        // gone. Any other error may leave the branch open, as does Retry, so that it still needs a rollback.
        var mayBeOpenAfterError = code is < XaCode.Ok and not (XaCode.ResourceError or XaCode.UnknownXid);
        _isUnprepared = code == XaCode.Retry || mayBeOpenAfterError;
        // A one-phase commit has no earlier decision, so either complete heuristic outcome is acceptable.
        if (code is XaCode.HeuristicCommit or XaCode.HeuristicRollback)
            await ForgetAsync(cancellation).ConfigureAwait(false);
        if (code is XaCode.Ok or XaCode.HeuristicCommit) return;
        throw code switch
        {
            XaCode.HeuristicRollback or XaCode.ResourceError or XaCode.UnknownXid =>
                CreateRollbackException("xa_commit", code),
            XaCode.HeuristicMixed or XaCode.HeuristicHazard =>
                new TransactionMixedException($"xa_commit has returned {code}"),
            _ => CreateException("xa_commit", code),
        };
    }

    /// <inheritdoc/>
    public async Task<bool> CommitAsync(CancellationToken cancellation)
    {
        var code = await Resource.CommitAsync(_xid, isOnePhase: false, cancellation).ConfigureAwait(false);
        if (code == XaCode.HeuristicCommit) await ForgetAsync(cancellation).ConfigureAwait(false);
        // The result says whether the branch has ended as decided. An unknown branch has been ended already.
        if (code is XaCode.Ok or XaCode.UnknownXid or XaCode.HeuristicCommit) return true;
        if (IsHeuristic(code) || IsRollback(code) || code == XaCode.ResourceError) return false;
        throw new XaException("xa_commit", code);
    }

    /// <inheritdoc/>
    public async Task<bool> RollbackAsync(CancellationToken cancellation)
    {
        while (PopAssociation() is { } connection)
            await connection.EndAsync(_xid, XaEnd.Fail, cancellation).ConfigureAwait(false);
        _isUnprepared = false;
        var code = await Resource.RollbackAsync(_xid, cancellation).ConfigureAwait(false);
        if (code == XaCode.HeuristicRollback) await ForgetAsync(cancellation).ConfigureAwait(false);
        if (code is XaCode.Ok or XaCode.UnknownXid or XaCode.HeuristicRollback || IsRollback(code)) return true;
        if (IsHeuristic(code)) return false;
        throw new XaException("xa_rollback", code);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await using var resourceDisposal = Resource.ConfigureAwait(false);
        try
        {
            if (_isUnprepared) await RollbackAsync(default).ConfigureAwait(false);
        }
        finally
        {
            foreach (var connection in _joinedConnections) await connection.DisposeAsync().ConfigureAwait(false);
        }
    }

    internal async Task StartAsync(CancellationToken cancellation)
    {
        var code = await Resource.StartAsync(_xid, XaStart.New, cancellation).ConfigureAwait(false);
        // After a rollback code the branch exists, marked as rollback-only, so it too needs a rollback on disposal.
        _isUnprepared = code == XaCode.Ok || IsRollback(code);
        if (code != XaCode.Ok) throw CreateException("xa_start", code);
        _associations.Add((Resource, IsSuspended: false));
    }

    /// <summary>Joins, suspends or resumes a connection. If that fails, the branch can only be rolled back.</summary>
    private async Task ChangeAssociationAsync(string functionName, Func<Task<XaCode>> invoke)
    {
        // Set the flag before the call, so that an exception invalidates the branch just as an error code does.
        var wasRollbackOnly = _isRollbackOnly;
        _isRollbackOnly = true;
        var code = await invoke().ConfigureAwait(false);
        if (code != XaCode.Ok) throw CreateException(functionName, code);
        _isRollbackOnly = wasRollbackOnly;
    }

    /// <summary>Removes and returns the last associated connection; null if there is none.</summary>
    private IXaResource? PopAssociation()
    {
        if (_associations is not [.., var (connection, _)]) return null;
        _associations.RemoveAt(_associations.Count - 1);
        return connection;
    }

    /// <summary>Ends the association of every connection, which XA requires before a prepare or a commit.</summary>
    private async Task EndWorkAsync(CancellationToken cancellation)
    {
        if (_isRollbackOnly) throw new TransactionRolledBackException("a connection could not join, suspend or resume");
        while (PopAssociation() is { } connection)
        {
            var code = await connection.EndAsync(_xid, XaEnd.Success, cancellation).ConfigureAwait(false);
            // Whatever the code is, nothing will prepare or commit the branch any more.
            if (code != XaCode.Ok) throw CreateRollbackException("xa_end", code);
        }
    }

    /// <summary>
    /// Calls <c>xa_forget</c>, and throws if it fails. The exception makes the cluster keep its decision. Otherwise
    /// recovery would later find the branch without a decision, and mistake it for one of a lost transaction.
    /// </summary>
    private async Task ForgetAsync(CancellationToken cancellation)
    {
        var code = await Resource.ForgetAsync(_xid, cancellation).ConfigureAwait(false);
        if (code is not (XaCode.Ok or XaCode.UnknownXid)) throw new XaException("xa_forget", code);
    }

    /// <summary>Whether the code is in the range XA_RB*, each of which gives a reason for a rollback.</summary>
    private static bool IsRollback(XaCode code) => code is >= XaCode.RolledBack and <= XaCode.RolledBackTransient;

    /// <summary>Whether the code is one of the four XA_HEUR* codes.</summary>
    private static bool IsHeuristic(XaCode code) => code is >= XaCode.HeuristicMixed and <= XaCode.HeuristicHazard;

    private static Exception CreateException(string functionName, XaCode code) =>
        IsRollback(code) ? CreateRollbackException(functionName, code) : new XaException(functionName, code);

    private static TransactionRolledBackException CreateRollbackException(string functionName, XaCode code) =>
        new($"{functionName} has returned {code}");
}
