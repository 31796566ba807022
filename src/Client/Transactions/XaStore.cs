namespace Ocf.Client;

/// <summary>
/// Adapts an X/Open XA resource manager to <see cref="ITransactionStore"/>, so that it can take part in Ocf's
/// transactions (paper 4.3.6).
/// </summary>
/// <param name="name">See <see cref="ITransactionStore.Name"/>.</param>
/// <param name="open"><c>xa_open</c>: makes a new connection.</param>
public sealed class XaStore(string name, Func<CancellationToken, Task<IXaResource>> open) : ITransactionStore
{
    /// <inheritdoc/>
    public string Name => name;

    /// <inheritdoc/>
    public async Task<ITransactionBranch> BeginAsync(string branch, CancellationToken cancellation)
    {
        var xaBranch = await OpenBranchAsync(branch, cancellation).ConfigureAwait(false);
        try
        {
            await xaBranch.StartAsync(cancellation).ConfigureAwait(false);
            return xaBranch;
        }
        catch
        {
            await xaBranch.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<string>> ListPreparedAsync(CancellationToken cancellation)
    {
        var resource = await open(cancellation).ConfigureAwait(false);
        await using var closing = resource.ConfigureAwait(false);
        var preparedIds = await resource.RecoverAsync(cancellation).ConfigureAwait(false);
        return [.. preparedIds.Where(xid => xid.Format == Xid.OcfFormat)
            .Select(xid => $"{xid.Transaction}/{xid.Qualifier}")];
    }

    /// <inheritdoc/>
    public async Task<bool> CommitAsync(string branch, CancellationToken cancellation)
    {
        var xaBranch = await OpenBranchAsync(branch, cancellation).ConfigureAwait(false);
        await using (xaBranch.ConfigureAwait(false))
            return await xaBranch.CommitAsync(cancellation).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async Task<bool> RollbackAsync(string branch, CancellationToken cancellation)
    {
        var xaBranch = await OpenBranchAsync(branch, cancellation).ConfigureAwait(false);
        await using (xaBranch.ConfigureAwait(false))
            return await xaBranch.RollbackAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>Opens a new connection, and returns an object that makes the XA calls for the branch on it.</summary>
    private async Task<XaBranch> OpenBranchAsync(string branch, CancellationToken cancellation) =>
        new(Xid.FromBranchName(branch), await open(cancellation).ConfigureAwait(false), open);
}
