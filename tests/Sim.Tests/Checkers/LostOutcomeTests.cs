using Ocf.Groups;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>A recovery excuses the rollback of a committed transaction only if its branch was prepared then.</summary>
public sealed class LostOutcomeTests
{
    private static readonly string Branch = $"t{TransactionEntries.Separator}1";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_a_branch_from_before_the_recovery_is_excused(bool isPreparedBefore)
    {
        var ledger = new TransactionLedger();
        if (!isPreparedBefore) ledger.OnHistoryGivenUp();
        ledger.Prepared("store", Branch, 0);
        ledger.Told("t", TransactionOutcome.Committed);
        if (isPreparedBefore) ledger.OnHistoryGivenUp();
        ledger.RolledBack("store", Branch, 1);
        Assert.Equal((isPreparedBefore, !isPreparedBefore), (ledger.LostOutcome != null, ledger.Offence != null));
    }
}
