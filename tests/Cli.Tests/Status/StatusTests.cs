using System.Diagnostics;
using System.Text;
using Ocf.Cli;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>The same status in each of its forms: of a healthy cluster, and of one in trouble.</summary>
public sealed class StatusTests
{
    private static readonly StatusReport Healthy = new(
        "demo",
        "alice",
        "alice",
        true,
        "7.0",
        new DateTimeOffset(2026, 11, 23, 8, 0, 0, TimeSpan.Zero),
        [new NodeLine("alice", 0, NodeState.Online), new NodeLine("bob", 1, NodeState.Online)],
        [
            new ResourceLine("db", "", "ocf:heartbeat:pgsql", "Started", "bob", false, false, false, ""),
            new ResourceLine("vip", "web", "ocf:heartbeat:IPaddr2", "Started", "alice", false, false, false, ""),
            new ResourceLine("httpd", "web", "ocf:heartbeat:apache", "Started", "alice", false, false, false, ""),
        ],
        [],
        [],
        [],
        []);

    private static readonly StatusReport Troubled = Healthy with
    {
        IsQuorate = false,
        Nodes =
        [
            new NodeLine("alice", 0, NodeState.Online), new NodeLine("bob", 1, NodeState.Unclean),
            new NodeLine("carol", 2, NodeState.Standby), new NodeLine("dave", 3, NodeState.Offline),
            new NodeLine("erin", 4, NodeState.Pending),
        ],
        Resources =
        [
            new ResourceLine(
                "db", "", "ocf:heartbeat:pgsql", "Started", "alice", false, true, true, "alice could not stop it"),
            new ResourceLine("vip", "web", "ocf:heartbeat:IPaddr2", "Stopped", "", true, false, false, ""),
        ],
        Failures =
        [
            new FailureLine(
                "db", "alice", "start exited with 5: no <postgres> here", 2,
                Failed: new(AgentAction.Start, AgentOutcome.Exited, 5)),
        ],
        Fencing =
        [
            new FencingLine("bob", "alice", "", "pending", "lost"),
            new FencingLine("dave", "alice", "pdu", "confirmed", "off"),
        ],
        Warnings = ["Fencing is disabled, so a resource may run twice: set fencing-enabled: true"],
        Bans =
        [
            new LocationStatus("cli-ban-db-on-dave", "db", "dave", -1_000_000, Healthy.UpdatedAt.AddHours(2)),
            new LocationStatus("location-web-erin", "web", "erin", -100),
        ],
        Moves = [new LocationStatus("cli-prefer-web", "web", "alice", 1_000_000)],
        Components =
        [
            new StatusSection("view-count", [new("views", 3), new("told", Flag: true), new("by", Text: "bob")], []),
        ],
    };

    [Fact]
    public Task Text_of_a_healthy_cluster() => Verify(Text(Healthy));

    [Fact]
    public Task Text_of_a_cluster_in_trouble() => Verify(Text(Troubled));

    [Fact]
    public Task Json_of_a_cluster_in_trouble() => Verify(Bytes(stream => StatusJson.Write(Troubled, stream)));

    [Fact]
    public Task Xml_of_a_healthy_cluster() => Verify(Bytes(stream => StatusXml.Write(Healthy, stream)));

    [Fact]
    public Task Xml_of_a_cluster_in_trouble() => Verify(Bytes(stream => StatusXml.Write(Troubled, stream)));

    /// <summary>The schema is in Debian's <c>pacemaker-common</c>, which <c>./test</c> installs.</summary>
    [Fact]
    [Needs(Need.Pacemaker)]
    public void The_schema_of_crm_mon_accepts_the_xml()
    {
        var odd = Troubled with
        {
            Coordinator = "",
            Failures = [new("db", "bob", "stop timed out: \u001b[0m", 1, 3), new("vip", "bob", "\uffff", 1)],
            Fencing = [new FencingLine("bob", "alice", "pdu", "unknown", "no answer")],
            Warnings = ["use --force -"],
        };
        foreach (var status in new[] { Healthy, Troubled, odd, WithClones })
            Assert.Equal("- validates\n", Validate(Bytes(stream => StatusXml.Write(status, stream))));
    }

    [Theory]
    [InlineData(AgentOutcome.Exited, "exitcode=\"7\" call=\"-1\" status=\"complete\"")]
    [InlineData(AgentOutcome.TimedOut, "exitcode=\"1\" call=\"-1\" status=\"Timed Out\"")]
    public void The_xml_of_a_failure_does_not_depend_on_its_words(AgentOutcome outcome, string expected)
    {
        var failure = new FailureLine("db", "bob", "start exited with 5", 1, Failed: new(AgentAction.Stop, outcome, 7));
        using var xml = new MemoryStream();
        StatusXml.Write(Troubled with { Failures = [failure] }, xml);
        var text = Encoding.UTF8.GetString(xml.ToArray());
        Assert.Contains("op_key=\"db_stop_0\"", text);
        Assert.Contains(expected, text);
    }

    [Fact]
    public void One_line_says_ok() =>
        Assert.Equal(("CLUSTER OK: 2 nodes online, 3 resource instances configured", 0), StatusOneLine.Of(Healthy));

    [Fact]
    public void One_line_warns_of_a_node_that_is_away()
    {
        var status = Healthy with { Nodes = [Healthy.Nodes[0], new NodeLine("bob", 1, NodeState.Standby)] };
        Assert.Equal(("CLUSTER WARN: standby node: bob", 1), StatusOneLine.Of(status));
    }

    [Fact]
    public void One_line_alarms_when_something_is_down() => Assert.Equal(
        ("CLUSTER CRITICAL: no quorum, unclean node: bob, resource down: db", 2),
        StatusOneLine.Of(Troubled));

    [Fact]
    public void One_line_does_not_alarm_about_what_the_node_does_not_know()
    {
        var elsewhere = Healthy.Resources.Select(resource => resource with { Node = "", State = "Stopped" }).ToArray();
        var member = Healthy with { KnowsAllResources = false, Resources = elsewhere };
        Assert.Equal(0, StatusOneLine.Of(member).ExitCode);
        Assert.Equal(2, StatusOneLine.Of(member with { KnowsAllResources = true }).ExitCode);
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
        var xml = System.Xml.Linq.XDocument.Parse(Bytes(stream => StatusXml.Write(WithClones, stream)));
        Assert.Equal(
            ["db-clone false: db Promoted, db Unpromoted", "site true: web-0 Started, web-1 Stopped"],
            xml.Descendants("clone").Select(clone =>
                $"{clone.Attribute("id")?.Value} {clone.Attribute("unique")?.Value}: "
                + string.Join(", ", clone.Descendants("resource").Select(
                    each => $"{each.Attribute("id")?.Value} {each.Attribute("role")?.Value}"))));
        Assert.Single(xml.Descendants("node"), node => node.Attribute("type")?.Value == "remote");
    }

    private static StatusReport WithClones => Healthy with
    {
        Nodes = [Healthy.Nodes[0], Healthy.Nodes[1] with { IsRemote = true }],
        Resources =
        [
            Instance("db", "", "Promoted", "alice", new("db-clone", false, true)),
            Instance("db", "", "Started", "bob", new("db-clone", false, true)),
            Instance("web-0", "site-0", "Started", "bob", new("site", true, false)),
            Instance("web-1", "site-1", "Stopped", "", new("site", true, false)),
        ],
    };

    private static ResourceLine Instance(string id, string group, string state, string node, Real.CloneStatus clone) =>
        new(id, group, "ocf:heartbeat:Dummy", state, node, false, false, false, "") { InClone = clone };

    private static string Text(StatusReport status)
    {
        var text = new StringWriter();
        new StatusText(text).Write(status);
        return text.ToString();
    }

    private static string Bytes(Action<Stream> write)
    {
        using var stream = new MemoryStream();
        write(stream);
        return Encoding.UTF8.GetString(stream.ToArray());
    }
}
