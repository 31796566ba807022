using System.Diagnostics;
using System.Text;
using Ocf.Cli;
using Ocf.Client;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.StandIns;
using Ocf.TestbedCli;
using OutageCause = Ocf.Resources.OutageCause;
using static Ocf.Tests.StatusSamples;

namespace Ocf.Tests;

/// <summary>The same status in each of its forms: of a healthy cluster, and of one in trouble.</summary>
public sealed class StatusTests
{
    private static readonly ClusterStatus Healthy = new(
        7,
        true,
        [Online("alice", 0), Online("bob", 1)],
        [
            Primitive("db", "pgsql", On("bob")), Primitive("vip", "IPaddr2", On("alice")) with { Group = "web" },
            Primitive("httpd", "apache", On("alice")) with { Group = "web" },
        ])
    {
        Details = Details,
        Survival = [new("alice", SurvivalVerdict.Survives, "", []), new("bob", SurvivalVerdict.Survives, "", [])],
    };

    private static readonly InstanceSummary Failure = new(
        "alice", ResourceState.StopFailed, 2, "start exited with 5: no <postgres> here", false,
        new(AgentAction.Start, AgentOutcome.Exited, 5));

    private static readonly ClusterStatus Troubled = Healthy with
    {
        Survival =
        [
            new("alice", SurvivalVerdict.Outage, "",
            [
                new(OutageCause.Standby, "carol is in standby", "run 'ocf node unstandby carol'", 4, ["web"], ["db"]),
            ]),
            NodeSurvival.Unknown("carol", "it is still being computed; ask again"),
        ],
        Nodes =
        [
            Online("alice", 0), Offline("bob", 1) with { IsUnclean = true },
            Online("carol", 2) with { IsStandby = true }, Offline("dave", 3),
            Offline("erin", 4) with { IsPending = true },
        ],
        Resources =
        [
            Primitive("db", "pgsql", Failure) with { Obstacle = "alice could not stop it" },
            Primitive("vip", "IPaddr2") with { Group = "web", IsDisabled = true },
        ],
        Details = Details with
        {
            IsQuorate = false,
            Fencing = [Fencing("bob", "", "pending", "lost"), Fencing("dave", "pdu", "confirmed", "off")],
            Bans =
            [
                new("cli-ban-db-on-dave", "db", "dave", -1_000_000, Now.AddHours(2).ToUnixTimeSeconds()),
                new("location-web-erin", "web", "erin", -100),
            ],
            Moves = [new("cli-prefer-web", "web", "alice", 1_000_000)],
            Components =
            [
                new StatusSection("manager", [], ["is leaving the cluster"]),
                new StatusSection("view-count", [new("views", 3), new("told", Flag: true), new("by", Text: "bob")], []),
            ],
        },
    };

    [Fact]
    public Task Text_of_a_healthy_cluster() => Verify(Text(Healthy));

    [Fact]
    public Task Text_of_a_cluster_in_trouble() => Verify(Text(Troubled));

    [Fact]
    public void A_service_that_is_down_is_not_said_to_survive() => Assert.Contains(
        "alice, bob: no further service is lost", Text(Troubled with { Survival = Healthy.Survival }));

    [Fact]
    public Task Json_of_a_cluster_in_trouble() => Verify(Bytes(stream => StatusJson.Write(Troubled, Now, stream)));

    [Fact]
    public void The_copies_of_a_database_are_in_each_form()
    {
        CopySummary[] copies =
        [
            new("alice", CopyRole.SyncStandby, CopyPhase.Streaming, 3, 0x1_05A0_1C28, Lag: 20 << 10),
            new("bob", CopyRole.None, CopyPhase.Rewinding, Percent: 40, Fault: "no\nspace"),
        ];
        var status = Healthy with { Facts = HealthFacts.None with { Databases = [new("db", "sync", copies)] } };
        Assert.Contains(
            """
            Database db (sync replication):
              * alice: sync-standby, streaming, timeline 3 at 1/5A01C28, lag 20 kB
              * bob: rewinding, 40 %
                  no space
            """,
            Text(status));
        Assert.Contains(
            """
            "role":"sync-standby","state":"streaming","timeline":3,"position":"1/5A01C28","lagBytes":20480},
            """,
            string.Concat(Bytes(stream => StatusJson.Write(status, Now, stream)).Split()));
        Assert.Equal(("CLUSTER WARN: not streaming: db on bob", 1), StatusOneLine.Format(status));
    }

    [Fact]
    public Task Xml_of_a_healthy_cluster() => Verify(Bytes(stream => StatusXml.Write(Healthy, Now, stream)));

    [Fact]
    public Task Xml_of_a_cluster_in_trouble() => Verify(Bytes(stream => StatusXml.Write(Troubled, Now, stream)));

    /// <summary>The schema is in Debian's <c>pacemaker-common</c>, which <c>./test</c> installs.</summary>
    [Fact]
    [Needs(Need.Pacemaker)]
    public void The_schema_of_crm_mon_accepts_the_xml()
    {
        var odd = Troubled with
        {
            Resources = [Primitive("db", "pgsql", Failure with { Reason = "stop: \u001b[0m\uffff", Failed = null })],
            Details = Details with
            {
                View = null, Fencing = [Fencing("bob", "pdu", "unknown", "no answer")], Mismatches = ["use --force -"],
            },
        };
        foreach (var status in new[] { Healthy, Troubled, odd, WithClones })
            Assert.Equal("- validates\n", Validate(Bytes(stream => StatusXml.Write(status, Now, stream))));
    }

    [Theory]
    [InlineData(AgentOutcome.Exited, "exitcode=\"7\" call=\"-1\" status=\"complete\"")]
    [InlineData(AgentOutcome.TimedOut, "exitcode=\"1\" call=\"-1\" status=\"Timed Out\"")]
    public void The_xml_of_a_failure_does_not_depend_on_its_words(AgentOutcome outcome, string expected)
    {
        var failure = Failure with { Failed = new(AgentAction.Stop, outcome, 7) };
        using var xml = new MemoryStream();
        StatusXml.Write(Troubled with { Resources = [Primitive("db", "pgsql", failure)] }, Now, xml);
        var text = Encoding.UTF8.GetString(xml.ToArray());
        Assert.Contains("op_key=\"db_stop_0\"", text);
        Assert.Contains(expected, text);
    }

    [Fact]
    public void One_line_says_ok() =>
        Assert.Equal(("CLUSTER OK: 2 nodes online, 3 resource instances configured", 0), StatusOneLine.Format(Healthy));

    [Fact]
    public void One_line_warns_of_a_node_that_is_away()
    {
        var status = Healthy with { Nodes = [Healthy.Nodes[0], Online("bob", 1) with { IsStandby = true }] };
        Assert.Equal(("CLUSTER WARN: standby node: bob", 1), StatusOneLine.Format(status));
    }

    [Fact]
    public void One_line_alarms_when_something_is_down()
    {
        var (line, exitCode) = StatusOneLine.Format(Troubled);
        Assert.StartsWith("CLUSTER CRITICAL: no quorum, unclean node: bob, resource down: db, ", line);
        Assert.Equal(2, exitCode);
    }

    [Fact]
    public void One_line_stays_one_line_without_performance_data() => Assert.Equal(
        ("CLUSTER WARN: alice: a b/c", 1),
        StatusOneLine.Format(Healthy with { Details = Details with { Concerns = ["a\nb|c"] } }));

    [Fact]
    public void Counters_are_shown_on_request()
    {
        var text = new StringWriter();
        new StatusText(text, showsCounters: true).Write(Troubled, Now);
        Assert.Contains("Component view-count:\n  * views: 3\n", text.ToString());
    }

    [Fact]
    public void One_line_does_not_alarm_about_what_the_node_does_not_know()
    {
        var status = Healthy with { Resources = [Primitive("db", "pgsql")] };
        Assert.Equal(3, StatusOneLine.Format(OfBobAlone(status)).ExitCode);
        Assert.Equal(2, StatusOneLine.Format(status).ExitCode);
    }

    private static string Validate(string xml)
    {
        string[] arguments = ["--noout", "--relaxng", "/usr/share/pacemaker/api/api-result.rng", "-"];
        using var lint = Process.Start(
            new ProcessStartInfo("xmllint", arguments) { RedirectStandardInput = true, RedirectStandardError = true })!;
        lint.StandardInput.Write(xml);
        lint.StandardInput.Close();
        return lint.StandardError.ReadToEnd();
    }

    [Fact]
    public void Xml_has_clones_and_remote_nodes()
    {
        var xml = System.Xml.Linq.XDocument.Parse(Bytes(stream => StatusXml.Write(WithClones, Now, stream)));
        Assert.Equal(
            ["db-clone false: db Promoted, db Unpromoted", "site true: web-0 Started, web-1 Stopped"],
            xml.Descendants("clone").Select(clone =>
                $"{clone.Attribute("id")?.Value} {clone.Attribute("unique")?.Value}: "
                + string.Join(", ", clone.Descendants("resource").Select(
                    each => $"{each.Attribute("id")?.Value} {each.Attribute("role")?.Value}"))));
        Assert.Single(xml.Descendants("node"), node => node.Attribute("type")?.Value == "remote");
    }

    private static ClusterStatus WithClones => Healthy with
    {
        Nodes = [Healthy.Nodes[0], Healthy.Nodes[1] with { IsRemote = true }],
        Resources =
        [
            Primitive("db", "Dummy", On("alice", ResourceState.Promoted), On("bob"))
                with { InClone = new("db-clone", false, true) },
            Primitive("web-0", "Dummy", On("bob")) with { Group = "site-0", InClone = new("site", true, false) },
            Primitive("web-1", "Dummy") with { Group = "site-1", InClone = new("site", true, false) },
        ],
    };

    private static string Bytes(Action<Stream> write)
    {
        using var stream = new MemoryStream();
        write(stream);
        return Encoding.UTF8.GetString(stream.ToArray());
    }
}
