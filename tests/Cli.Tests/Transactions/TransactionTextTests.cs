using Ocf.Cli;
using Ocf.Client;

namespace Ocf.Tests;

/// <summary>What <c>ocf transaction list</c> says.</summary>
public sealed class TransactionTextTests
{
    private static readonly DateTimeOffset Began = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);

    [Theory]
    [InlineData(TransactionProgress.Open, "open on n1")]
    [InlineData(TransactionProgress.Committing, "committed, but not yet in orders and stock")]
    [InlineData(TransactionProgress.Contradicted, "contradicted by orders and stock")]
    public void A_transaction_has_its_age_and_client(TransactionProgress progress, string says)
    {
        var known = new TransactionInfo(
            "ocf-1a-0.1.7", progress, Began, "billing (process 7)", "n1", ["orders", "stock"]);
        Assert.Equal(
            $"ocf-1a-0.1.7: {says}, begun 12.0 s ago by billing (process 7)",
            TransactionText.FormatLine(known, Began.AddSeconds(12)));
    }
}
