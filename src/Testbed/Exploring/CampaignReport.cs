using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// The result of a campaign, or of one shard of it. A campaign runs scenarios with many seeds in search of failures.
/// </summary>
/// <param name="Seeds">
/// The seeds of the whole campaign, such as <c>1..1000</c>, or <c>1..</c> for a time-limited search.
/// </param>
/// <param name="Search">The strategy and its options, as they are typed.</param>
internal sealed record CampaignReport(
    string Seeds, Shard Shard, string Search, TimeSpan WallTime, IReadOnlyList<Tally> Scenarios)
{
    /// <summary>
    /// Whether a remark fails its scenario. A remark is a note that the runs gave no evidence for something.
    /// </summary>
    public bool IsStrict { get; init; }

    /// <summary>The most severe exit code among the scenarios.</summary>
    public int ExitCode
    {
        get
        {
            if (Scenarios.Any(tally => tally.Bugs > 0)) return Cli.ExitCode.InternalError;
            int[] codes = [.. Scenarios.Select(GetExitCode)];
            if (codes.Contains(Cli.ExitCode.ClaimFailed)) return Cli.ExitCode.ClaimFailed;
            return codes.Contains(Cli.ExitCode.Undecided) ? Cli.ExitCode.Undecided : Cli.ExitCode.Success;
        }
    }

    /// <summary>Returns whether the scenario counts as failed because of its remarks.</summary>
    public bool IsFailedByRemarks(Tally tally) =>
        IsStrict && tally.Outcome == Outcome.Pass && tally.ReportedRemarks.Count > 0;

    /// <summary>
    /// Returns the exit code for one scenario. The tally's <c>Outcome</c> is the outcome that the scenario expects, not
    /// the actual one. A scenario that expects to fail succeeds only if something failed, and one that expects nothing
    /// (<c>Unknown</c>) always succeeds.
    /// </summary>
    public int GetExitCode(Tally tally) => tally.Outcome switch
    {
        Outcome.Unknown => Cli.ExitCode.Success,
        Outcome.Fail => tally.Failed + tally.BrokenLimits > 0 ? Cli.ExitCode.Success : Cli.ExitCode.ClaimFailed,
        _ when tally.Failed + tally.BrokenLimits > 0 || IsFailedByRemarks(tally) => Cli.ExitCode.ClaimFailed,
        _ => tally.Undecided > 0 ? Cli.ExitCode.Undecided : Cli.ExitCode.Success,
    };
}
