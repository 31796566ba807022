using System.CommandLine;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf transaction</c>: lists and resolves transactions that are undecided, or not yet applied everywhere (paper
/// 4.3.6).
/// </summary>
/// <remarks>
/// A transaction is "open" until it is decided, and "contradicted" if a store has done the opposite of the decision.
/// A "superior" is an outside transaction coordinator. The cluster only prepares a transaction that has a superior, and
/// the transaction is then "in doubt" until the superior decides.
/// </remarks>
internal static class TransactionCommand
{
    public static Command Create(Terminal terminal)
    {
        var id = new Argument<string>("TRANSACTION") { Description = "Its id, as 'list' prints it" };
        var decision = new Argument<string>("DECISION") { Description = "What its superior has decided, or would" };
        decision.AcceptOnlyFromAmong("commit", "rollback");
        return new Command("transaction", "Show transactions over several stores, and end what hangs")
        {
            // The crash test is implemented by the testbed, so this subcommand is forwarded to it.
            TestbedCommand.Create(
                terminal, "transaction crash-test", "Crash nodes amid transactions, and judge what is left"),
            ClientCommand.Create("list", "Print open, in-doubt and contradicted transactions", arguments: [],
                async (_, cluster, stop) =>
                {
                    foreach (var transaction in await cluster.Transactions.ListAsync(stop))
                        terminal.Output.WriteLine(TransactionText.FormatLine(transaction, DateTimeOffset.UtcNow));
                }),
            ClientCommand.Create(
                "resolve", "Roll back an open transaction, or forget one that a store has contradicted", [id],
                async (parsed, cluster, stop) =>
                {
                    var transactionId = parsed.GetRequiredValue(id);
                    if (!await cluster.Transactions.ResolveAsync(transactionId, stop))
                        throw new CommandFailure(
                            ExitCode.Unsatisfied, $"'{transactionId}' is neither open nor contradicted");
                }),
            ClientCommand.Create(
                "force", "Decide about a prepared transaction whose superior coordinator is lost", [id, decision],
                async (parsed, cluster, stop) =>
                {
                    var transactionId = parsed.GetRequiredValue(id);
                    var commits = parsed.GetValue(decision) == "commit";
                    if (!await cluster.Transactions.ForceAsync(transactionId, commits, stop))
                        throw new CommandFailure(
                            ExitCode.Unsatisfied,
                            $"'{transactionId}' waits for no superior: see 'ocf transaction list'");
                }),
        };
    }
}
