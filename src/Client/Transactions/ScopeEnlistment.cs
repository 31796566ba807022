using System.Transactions;

namespace Ocf.Client;

/// <summary>
/// Has a <see cref="TransactionScope"/> decide whether a transaction over stores is committed (paper 4.3.6). That is
/// the last thing that the scope does, so its outcome is that of the stores.
/// </summary>
internal sealed class ScopeEnlistment(ClusterTransaction transaction) : IPromotableSinglePhaseNotification
{
    public void Initialize()
    {
    }

    public void SinglePhaseCommit(SinglePhaseEnlistment enlistment) => _ = CommitAsync(enlistment);

    public void Rollback(SinglePhaseEnlistment enlistment)
    {
        // The scope does not wait for more than this.
        transaction.EndAsync().AsTask().GetAwaiter().GetResult();
        enlistment.Aborted();
    }

    /// <summary>Another store wants to be prepared by .NET, which would need a coordinator of its own.</summary>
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
