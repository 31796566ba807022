using Ocf.Cli;
using Ocf.Client;
using Ocf.Resources;
using static Ocf.Tests.StatusSamples;

namespace Ocf.Tests;

/// <summary>The status shows the cluster as far as the node knows it.</summary>
public sealed class StatusCommandTests
{
    internal static readonly ClusterStatus Coordinator = new(
        7,
        true,
        [Online("alice", 0), Online("bob", 1) with { IsStandby = true }, Offline("carol", 5) with { IsUnclean = true }],
        [
            Primitive("vip", "IPaddr2", On("bob")),
            Primitive("db", "pgsql", new InstanceSummary("alice", ResourceState.StopFailed, 2, "stop: exit code 1"))
                with { IsDisabled = true, Obstacle = "alice could not stop it" },
        ])
    {
        Details = Details with
        {
            Fencing =
                [Fencing("carol", "", "pending", "lost"), Fencing("carol", "pdu", "failed", "the device said no")],
        },
    };

    [Fact]
    public Task The_coordinator_knows_all() => Verify(Text(Coordinator));

    [Fact]
    public void The_version_is_that_of_the_node() =>
        Assert.Contains("(version 7.7.7)", Text(Coordinator with { Details = Details with { Version = "7.7.7" } }));

    [Fact]
    public void Why_a_resource_runs_where_it_does()
    {
        var status = Coordinator with
        {
            Details = Details with { Places = [new("alice", "is in standby", null), new("bob", "runs it", 100)] },
        };
        var text = new StringWriter();
        WhyCommand.Write(status, "vip", null, text);
        Assert.Equal($"alice is in standby{text.NewLine}bob runs it, score 100{text.NewLine}", text.ToString());
        text = new StringWriter();
        WhyCommand.Write(status, "db", "alice", text);
        Assert.StartsWith("db is disabled", text.ToString());
        Assert.DoesNotContain("bob", text.ToString());
    }

    [Fact]
    public void What_is_left_alone_is_marked()
    {
        var text = Text(Coordinator with
        {
            Nodes = [Online("alice", 0), Online("bob", 1) with { IsInMaintenance = true }],
            Resources = [Coordinator["vip"], Coordinator["db"] with { IsManaged = false }],
        });
        Assert.Contains("* Node bob: maintenance", text);
        Assert.Contains("Started bob (unmanaged)", text);
        Assert.Contains("FAILED alice (disabled) (blocked) (unmanaged)", text);
    }

    [Fact]
    public void A_member_that_could_not_ask_the_others_says_so()
    {
        var status = OfBobAlone(Coordinator);
        Assert.Equal(
            [ResourceState.Started, ResourceState.Unknown], ResourceRow.ListRows(status).Select(row => row.State));
        Assert.Contains(
            "bob knows its own resources only: another member has not reported what it runs", status.Warnings);
    }

    [Fact]
    public void Nodes_that_cannot_work_with_this_one_are_a_warning()
    {
        var status = Coordinator with { Details = Details with { Mismatches = ["bob runs another configuration"] } };
        Assert.Contains("alice: bob runs another configuration", status.Warnings);
    }

    [Fact]
    public void A_node_without_a_view_is_critical() => Assert.StartsWith(
        "CLUSTER CRITICAL: no DC",
        StatusOneLine.Format(Coordinator with { Details = Details with { View = null } }).Line);

    [Fact]
    public async Task No_node_on_this_machine_is_said_in_a_sentence_with_exit_102()
    {
        var nowhere = Path.Combine(Path.GetTempPath(), "ocf-no-such.sock");
        var run = await ProgramRun.Of("status", "--socket", nowhere);
        Assert.Equal(ExitCode.NotConnected, run.ExitCode);
        Assert.Equal($"ocf: no node listens on {nowhere}\n", run.Error);
        var line = await ProgramRun.Of("status", "--socket", nowhere, "-o", "oneline");
        Assert.Equal(StatusOneLine.Unknown, line.ExitCode);
        Assert.StartsWith("CLUSTER UNKNOWN: ", line.Output);
    }
}
