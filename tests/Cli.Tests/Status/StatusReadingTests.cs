using Ocf.Cli;
using Ocf.Client;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.TestbedCli;
using static Ocf.Tests.StatusSamples;

namespace Ocf.Tests;

/// <summary>
/// The texts of the status, of <c>why</c> and of the fencing history say each thing once, in sentences.
/// </summary>
public sealed class StatusReadingTests
{
    private const string Entry = "at=1798278000000 target=bob outcome=confirmed by=carol device=ipmi-bob attempt=1 "
        + "ms=900 coordinator=alice text=\"off\" why=\"bob was lost\"";

    private const string Nowhere = "no node may run it: bob is in standby";

    private static readonly ClusterStatus Pair =
        new(7, true, [Online("alice", 0), Online("bob", 1)], []) { Details = Details };

    private static readonly ClusterStatus Stopped = Pair with
    {
        Resources = [Primitive("web", "apache") with { Obstacle = Nowhere }],
        Details = Details with
        {
            Waits = [new("web", Nowhere, [new("", "ocf node unstandby bob"), Waits.AdviseWhyCommand("web").Remedy])],
            Places = [new("bob", "is in standby", null)],
        },
    };

    [Fact]
    public void A_clone_has_one_heading()
    {
        var db = Primitive("db", "redis", On("alice", ResourceState.Promoted), On("bob"));
        var status = Pair with
        {
            Resources = [db with { InClone = new("db-clone", false, true) }, Primitive("vip", "IPaddr2", On("alice"))],
        };
        Assert.Contains(
            "  * Clone Set: db-clone [db] (promotable):\n"
            + "    * db\t(ocf:heartbeat:redis):\t Promoted alice\n"
            + "    * db\t(ocf:heartbeat:redis):\t Started bob\n"
            + "  * vip\t(ocf:heartbeat:IPaddr2):\t Started alice\n",
            Text(status));
    }

    [Fact]
    public void An_obstacle_that_is_a_wait_is_said_once() =>
        Assert.Equal(1, Count("no node may run it", Text(Stopped)));

    [Fact]
    public void An_obstacle_of_several_resources_is_said_once()
    {
        var web = Primitive("web", "apache") with { Obstacle = "this partition has no quorum" };
        var text = Text(Pair with { Resources = [web, web with { Id = "mail", Group = "mail" }] });
        Assert.Equal(1, Count("this partition has no quorum", text));
        Assert.Contains("the same for mail", text);
    }

    [Fact]
    public void A_warning_of_several_nodes_is_said_once_unless_the_status_is_full()
    {
        var facts = HealthFacts.None with { Warnings = ["alice has a slow disk", "bob has a slow disk"] };
        var status = Pair with { Facts = facts };
        Assert.Contains("WARNINGS:\n  * alice has a slow disk\n      also on bob\n", Text(status));
        Assert.Contains("  * alice has a slow disk\n  * bob has a slow disk\n", FullText(status));
    }

    [Fact]
    public void A_problem_that_a_node_reports_itself_is_not_repeated_by_its_peers()
    {
        var own = new FindingKind("disk-low", "is short of space", "free some").Of() with { Node = "bob" };
        var shared = new FindingKind("peer-disk-low", "knows that {peer} is short of space", "free some").About("bob")
            with { Node = "alice", Form = FindingForm.Shared };
        var facts = HealthFacts.None with { Findings = [shared, own], Members = [new(default, false, [])] };
        var status = Pair with { Facts = facts };
        Assert.Equal(1, Count("bob is short of space", Text(status)));
        Assert.Equal(2, Count("bob is short of space", FullText(status)));
    }

    [Fact]
    public void Repeated_failures_of_a_device_are_said_once_unless_the_status_is_full()
    {
        var attempt = Fencing("bob", "pdu", "failed", "no route");
        var status = Pair with { Details = Details with { Fencing = [attempt, attempt, attempt] } };
        Assert.EndsWith(
            "Fencing History:\n  * bob could not be fenced by alice, using pdu: no route\n"
            + "      2 earlier attempts ended the same way\n",
            Text(status));
        Assert.Equal(3, Count("no route", FullText(status)));
    }

    [Fact]
    public void Why_gives_the_commands_that_end_the_wait()
    {
        using var text = new StringWriter();
        WhyCommand.Write(Stopped, "web", null, text);
        Assert.Equal("web: no node may run it\n  run: ocf node unstandby bob\nbob is in standby\n", text.ToString());
    }

    [Theory]
    [InlineData(true, "2026-12-26 09:40:00Z bob was fenced by carol, using ipmi-bob\n    reason: bob was lost\n")]
    [InlineData(false, "2026-12-26 09:40:00Z target=bob outcome=confirmed by=carol ")]
    public void The_fencing_history_has_sentences_on_a_terminal_and_fields_in_a_pipe(bool isLive, string expected)
    {
        using var text = new StringWriter();
        FenceHistoryLine.Write(Entry, new Terminal(text, TextWriter.Null) { IsOutputInteractive = isLive });
        Assert.StartsWith(expected, text.ToString());
    }

    private static int Count(string phrase, string text) => text.Split(phrase).Length - 1;

    private static string FullText(ClusterStatus status)
    {
        using var text = new StringWriter();
        new StatusText(text, isFull: true).Write(status, Now);
        return text.ToString();
    }
}
