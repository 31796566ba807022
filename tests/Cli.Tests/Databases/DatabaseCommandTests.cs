using Ocf.Cli;
using Ocf.Resources;

namespace Ocf.Tests;

public sealed class DatabaseCommandTests
{
    [Theory]
    [InlineData("2027-01-03 14:05:00.25+01", "2027-01-03 13:05:00.25+00")]
    [InlineData("2027-01-03T14:05:00-0330", "2027-01-03 17:35:00+00")]
    [InlineData("2027-01-03 14:05:00+05:45", "2027-01-03 08:20:00+00")]
    [InlineData("2027-01-03 14:05 UTC", "2027-01-03 14:05:00+00")]
    [InlineData("2027-01-03T14:05:10Z", "2027-01-03 14:05:10+00")]
    [InlineData("latest", "latest")]
    [InlineData("lsn:1a/05a01C28", "lsn:1A/5A01C28")]
    [InlineData("xid:7311", "xid:7311")]
    [InlineData("name:before: the deploy", "name:before: the deploy")]
    public void The_server_gets_the_moment_that_was_typed(string typed, string target) =>
        Assert.Equal(target, DatabaseCommand.ParseRestoreGoal(typed).FormatRestoreTarget());

    [Theory]
    [InlineData("2027-01-03 14:05:00")]
    [InlineData("2027-01-03 14:05 CET")]
    [InlineData("2027-13-03 14:05Z")]
    [InlineData("03/01/2027 14:05Z")]
    [InlineData("1969-01-01 00:00Z")]
    [InlineData("0/5A01C28"), InlineData("7311"), InlineData("lsn:5A01C28"), InlineData("xid:-1"), InlineData("name:")]
    public void A_target_that_could_mean_another_is_refused(string typed) =>
        Assert.Equal(
            ExitCode.Usage, Assert.Throws<CommandFailure>(() => DatabaseCommand.ParseRestoreGoal(typed)).ExitCode);

    [Theory]
    [InlineData(1, true, ExitCode.Indeterminate)]
    [InlineData(2, false, ExitCode.Indeterminate)]
    [InlineData(null, false, ExitCode.Indeterminate)]
    [InlineData(1, false, ExitCode.Unsatisfied)]
    public void A_cancellation_is_too_late_only_if_that_procedure_is_seen_to_have_ended(
        int? shownId, bool isOpen, int exitCode)
    {
        var open = new ProcedureSummary(1, new(DatabaseTask.Restart), DatabaseStage.Following, [], false, "");
        var shown = shownId is { } id
            ? open with { Id = (ulong)id, Stage = isOpen ? DatabaseStage.Following : DatabaseStage.Done }
            : null;
        var failure = Assert.Throws<CommandFailure>(() => DatabaseClient.CheckIsCancelled("cancel", "db", open, shown));
        Assert.Equal(exitCode, failure.ExitCode);
    }
}
