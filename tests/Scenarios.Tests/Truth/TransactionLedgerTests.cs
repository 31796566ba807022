using Ocf.Groups;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>S8: what a program is told must agree with the fate of its transaction.</summary>
public sealed class TransactionLedgerTests
{
    [Theory]
    [InlineData(TransactionOutcome.RolledBack, true)]
    [InlineData(TransactionOutcome.TimedOut, true)]
    [InlineData(TransactionOutcome.NoGroupQuorum, true)]
    [InlineData(TransactionOutcome.Unknown, false)]
    public void Each_kind_of_rollback_contradicts_a_commit(TransactionOutcome told, bool isOffence)
    {
        var ledger = new TransactionLedger();
        ledger.Told("t", TransactionOutcome.Committed);
        ledger.Told("t", told);
        Assert.Equal(isOffence, ledger.Offence is not null);
    }
}
