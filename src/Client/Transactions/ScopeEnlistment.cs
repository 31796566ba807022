using System.Transactions;

namespace Ocf.Client;

/// <summary>
/// Lets a <see cref="TransactionScope"/> decide whether a cluster transaction commits (paper 4.3.6). That commit is the
/// scope's last step, so the outcome in the stores becomes the outcome of the scope.
/// </summary>
internal sealed class ScopeEnlistment(ClusterTransaction transaction) : IPromotableSinglePhaseNotification
{
    public void Initialize()
    {
    }

    public void SinglePhaseCommit(SinglePhaseEnlistment enlistment) => _ = CommitAsync(enlistment);

    public void Rollback(SinglePhaseEnlistment enlistment)
    {
        // Block here, because the scope waits only until this method returns.
        transaction.EndAsync().AsTask().GetAwaiter().GetResult();
        enlistment.Aborted();
    }

    /// <summary>
    /// Always throws. .NET calls this to promote the scope to a distributed transaction, when another resource that
    /// needs a two-phase commit enlists in the scope. That would need a coordinator other than the cluster.
    /// </summary>
    public byte[] Promote() => throw new TransactionPromotionException(
        "what has to be prepared takes part in the cluster's transaction, by an ITransactionStore");

    private async Task CommitAsync(SinglePhaseEnlistment enlistment)
    {
        try
        {
            await transaction.CommitAsync().ConfigureAwait(false);
            enlistment.Committed();
        }
        catch (TransactionRolledBackException fault)
        {
            enlistment.Aborted(fault);
        }
        catch (Exception fault)
        {
            enlistment.InDoubt(fault);
        }

        await transaction.EndAsync().ConfigureAwait(false);
    }
}
