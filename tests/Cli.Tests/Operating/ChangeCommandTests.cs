using Ocf.Cli;
using Ocf.Client;
using Ocf.Resources;
using static Ocf.Tests.StatusSamples;

namespace Ocf.Tests.Operating;

/// <summary>Exit code 0 needs a status that can show the commanded state.</summary>
public sealed class ChangeCommandTests
{
    private static readonly ClusterCommand Standby = new(OperatorAction.Standby, null, "bob");

    [Fact]
    public void Without_a_status_the_outcome_is_unknown() =>
        Assert.Equal(ExitCode.Indeterminate, FailureOf(Standby, null)?.ExitCode);

    [Fact]
    public void Without_the_report_of_a_member_the_outcome_is_unknown()
    {
        var failure = FailureOf(Standby, StatusWith(Online("bob", 1) with { HasReported = false }));
        Assert.Equal(ExitCode.Indeterminate, failure?.ExitCode);
        Assert.Contains("no report from bob", failure?.Message);
        Assert.Null(FailureOf(Standby, StatusWith(Offline("bob", 1))));
    }

    [Fact]
    public void A_command_that_does_not_wait_or_cannot_fall_short_needs_no_status()
    {
        Assert.Null(FailureOf(Standby with { NoWait = true }, null));
        Assert.Null(FailureOf(new(OperatorAction.Leave), null));
        Assert.Null(FailureOf(new(OperatorAction.Cleanup, "web"), null));
    }

    private static ClusterStatus StatusWith(NodeSummary bob) =>
        new(7, true, [Online("alice", 0), bob], []) { Details = Details };

    private static CommandFailure? FailureOf(ClusterCommand command, ClusterStatus? after) =>
        (CommandFailure?)Xunit.Record.Exception(() => ChangeCommand.EnsureStatusIsComplete(command, after));
}
