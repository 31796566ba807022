using Ocf.Resources;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>The rules for the copies of a database are safe by themselves, and each of them is needed.</summary>
public sealed class ElectionSafetyTests
{
    internal static readonly Dictionary<string, Func<CopyInput, CopyStep>> Bugs = new()
    {
        ["an answer to an earlier election counts"] = Misreads((input, report) =>
            report with { Election = input.State?.Record.Election ?? 0 }),
        ["a standby answers while it streams"] = Misreads((_, report) => report.Copy.Upstream is null
            ? report
            : report with { Copy = report.Copy with { Upstream = null, IsFinal = true } }),
        ["a standby answers before its position is final"] = Misreads((_, report) =>
            report with { Copy = report.Copy with { IsFinal = true } }),
        ["the candidate fetches nothing"] = Misreads((_, report) =>
            report with { Copy = report.Copy with { Position = default } }),
        ["the longest WAL wins"] = Misreads((input, report) => report with
        {
            Copy = report.Copy with { Position = input.Local.Position with { Lsn = report.Copy.Position.Lsn } },
        }),
        ["a copy that is no source is not ahead"] = Misreads((_, report) =>
            report.Copy.IsSource ? report : report with { Copy = report.Copy with { Position = default } }),
        ["an incomplete copy answers"] = Misreads((_, report) => report.Copy.IsIncomplete
            ? report with { Copy = report.Copy with { Data = CopyData.Whole, IsFinal = true } }
            : report),
        ["a rolled-back copy keeps its id"] = Replaces<CopyStep.Renew>(new CopyStep.Start()),
        ["a torn record counts as a rollback"] = input =>
            CopyRules.Decide(input with { Details = input.Details with { TornBytes = 0 } }),
        ["a diverged standby attaches"] = Replaces<CopyStep.Reject>(new CopyStep.Attach()),
        ["one holder suffices"] = Miswrites((_, next) => next with { Near = next.Holders }),
        ["a wiped holder is not missed"] = Miswrites((state, next) =>
            next with { Holders = [.. next.Holders.Where(state.HasCopy)] }),
        ["a new standby holds everything at once"] = Miswrites((_, next) => next with { Holders = next.Rule.Awaited }),
        ["a primary that goes on alone keeps its holders"] = Miswrites((state, next) =>
            next.Rule.IsAlone ? next with { Holders = state.Record.Holders } : next),
        ["a rule counts before it is in force"] = input => CopyRules.Decide(
            input with { Local = input.Local with { Barrier = input.Local.Barrier ?? 0 } }),
        ["a new primary begins alone"] = Mispromotes((_, step) => step with { Rule = SyncRule.Alone }),
        ["the server chooses its timeline"] = Mispromotes((input, step) =>
            step with { Timeline = input.Local.Position.Timeline + 1 }),
        ["a former primary resumes"] = input =>
            input is { Attempt: not 0, Local.CanResume: true, State.Record: var record }
            && CopyRules.Decide(input) is CopyStep.Start
                ? new CopyStep.Resume(record.Rule)
                : CopyRules.Decide(input),
        ["an election is held during a restore"] = input => CopyRules.Decide(
            input is { Attempt: not 0, State: { Record.Procedure.HoldsElections: true } state }
                ? input with { State = state with { Record = state.Record.WithStage(DatabaseStage.Checking) } }
                : input) is var step && step is CopyStep.Commit(var next) && input.Attempt != 0
            ? new CopyStep.Commit(next with { Procedure = input.State?.Record.Procedure })
            : step,
        ["the holders outlast a restore"] = Miswrites((state, next) =>
            state.Record.Procedure?.Stage == DatabaseStage.Working
                ? next with { Holders = state.Record.Holders }
                : next),
    };

    public static TheoryData<string> BugNames => [.. Bugs.Keys];

    [Fact, Slow]
    public void No_write_is_lost_whoever_is_promoted_and_whenever()
    {
        var (successions, resumptions, restores) = (0, 0, 0);
        for (var seed = 0; seed < 300; seed++)
        {
            var copies = new UnfencedCopies(seed, CopyRules.Decide);
            if (copies.Run() is { } offence) Assert.Fail($"seed {seed}: {offence}");
            successions += copies.Successions;
            resumptions += copies.Resumptions;
            restores += copies.Restores;
        }

        Assert.InRange(successions, 1000, int.MaxValue);
        Assert.InRange(Math.Min(resumptions, restores), 20, int.MaxValue);
    }

    [Theory, Slow, MemberData(nameof(BugNames))]
    public void A_planted_bug_is_caught(string bug) =>
        Assert.Contains(Enumerable.Range(0, 3000), seed => new UnfencedCopies(seed, Bugs[bug]).Run() is not null);

    internal static Func<CopyInput, CopyStep> Replaces<TStep>(CopyStep other) where TStep : CopyStep =>
        input => CopyRules.Decide(input) is var step && step is TStep ? other : step;

    private static Func<CopyInput, CopyStep> Misreads(Func<CopyInput, CopyReport, CopyReport> change) => input =>
        CopyRules.Decide(input.State is { Record.IsElecting: true } state
            ? input with { State = state with { Reports = [.. state.Reports.Select(each => change(input, each))] } }
            : input);

    private static Func<CopyInput, CopyStep> Miswrites(Func<DatabaseState, DatabaseRecord, DatabaseRecord> change) =>
        input => (CopyRules.Decide(input), input.State) switch
        {
            (CopyStep.Commit commit, { } state) => change(state, commit.Record) is var next && next == state.Record
                ? new CopyStep.Wait()
                : new CopyStep.Commit(next),
            var (step, _) => step,
        };

    private static Func<CopyInput, CopyStep> Mispromotes(Func<CopyInput, CopyStep.Promote, CopyStep> change) => input =>
        CopyRules.Decide(input) is var step && step is CopyStep.Promote promote ? change(input, promote) : step;
}
