using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Sim.Tests;

/// <summary>Bugs in how transactions are decided, and in what is done with their branches.</summary>
internal static class TransactionBugs
{
    public static IEnumerable<PlantedBug> All =>
    [
        Bug("a-transaction-commits-without-all-votes", "A branch that was refused is taken for a prepared one.",
            Planting.Hears<ReportBranches>("transactions", report =>
                Votes(report, BranchState.Refused, BranchState.Prepared))),
        Bug("a-participant-forgets-its-vote", "It has prepared a change, and says that it has only read.",
            Planting.Hears<ReportBranches>("transactions", report =>
                report.Branches.Count < 3 ? report : Votes(report, BranchState.Prepared, BranchState.ReadOnly))),
        Bug("a-decision-to-commit-is-lost", "It is told to the program, and not kept.",
            Decision(command => command with { Actions = [.. command.Actions.Take(1)] })),
        Bug("a-late-decision-counts", "Nobody looks whether the transaction is still open.",
            Decision(command => command with { Conditions = [] })),
        Bug("what-is-not-known-is-committed", "A branch without a decision is committed instead of rolled back.",
            Planting.Does<Answered>("transactions", answered => answered.Answer is TransactionTold { Id: "" } told
                ? answered with
                {
                    Answer = told with
                    {
                        Orders = [.. told.Orders.Select(order => order with { Action = BranchAction.Commit })],
                    },
                }
                : answered)),
        Bug("an-open-transaction-is-taken-for-a-lost-one", "Recovery does not look for it in the state.",
            Planting.Hears<ComponentCommandDone>("transactions", done => done with
            {
                Seen = [.. done.Seen.Where(entry => !entry.Key.StartsWith(TransactionEntries.OpenPrefix))],
            })),
        Bug("nobody-looks-after-lost-programs", "A store is asked only for branches that are to be committed.",
            Planting.Hears<RecoverBranches>("transactions", asked => asked with
            {
                Branches = [.. asked.Branches.Where(branch => branch.State != BranchState.Prepared)],
            })),
        Bug("a-subordinate-commits-without-its-superior", "Recovery overlooks that the decision is suspended.",
            Planting.Hears<ComponentCommandDone>("transactions", done => done with
            {
                Seen = [.. done.Seen.Where(entry => !entry.Key.StartsWith(TransactionEntries.SubordinatePrefix))],
            })),
    ];

    private static PlantedBug Bug(string id, string story, RunOptions options) =>
        new(id, "transactions", story, options, MuseumSwarm.Transactions);

    /// <summary>The state is told another decision than that of the monitor.</summary>
    private static RunOptions Decision(Func<StateCommand, StateCommand> change) =>
        Planting.Hears<ComponentCommand>("state", asked =>
            asked.Command.Conditions.Any(condition => condition.Key.StartsWith(TransactionEntries.OpenPrefix))
                ? asked with { Command = change(asked.Command) }
                : asked);

    private static ReportBranches Votes(ReportBranches report, BranchState old, BranchState changed) => report with
    {
        Branches =
        [
            .. report.Branches.Select(branch => branch.State == old ? branch with { State = changed } : branch),
        ],
    };
}
