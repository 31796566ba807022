using Ocf.Client;

namespace Ocf.Cli;

/// <summary>Formats a transaction as a line of text.</summary>
internal static class TransactionText
{
    public static string FormatLine(TransactionInfo transaction, DateTimeOffset now)
    {
        var stores = string.Join(" and ", transaction.Stores);
        // The superior is the external coordinator that decides the outcome of a subordinate transaction.
        var superior = $"the superior of branch {transaction.Superior?.Branch}";
        var state = transaction.Progress switch
        {
            TransactionProgress.Open => $"open on {transaction.Node}",
            TransactionProgress.Committing => $"committed, but not yet in {stores}",
            TransactionProgress.InDoubt => $"prepared, and waits for {superior}",
            TransactionProgress.CommittedByHand => $"committed by hand, without {superior}",
            TransactionProgress.RolledBackByHand => $"rolled back by hand, without {superior}",
            _ => $"contradicted by {(transaction.Superior is null ? stores : superior)}",
        };
        var age = transaction.Began is { } began ? $", begun {HumanFormat.Duration(now - began)} ago" : "";
        return $"{transaction.Id}: {state}{age} by {transaction.Program}";
    }
}
