using System.Xml;
using System.Xml.Linq;
using Ocf.Cli;
using Ocf.Pacemaker;

namespace Ocf.Tests;

/// <summary>CIBs of later versions of Pacemaker, and those that break its schema.</summary>
public sealed class CibInputTests
{
    private const string Db = "<primitive id='db' class='ocf' provider='test' type='Db'/>";
    private const string Promotable = "<nvpair name='promotable' value='true'/>";

    private static readonly string Switchover = $"""
        <cib crm_feature_set='3.16.1' have-quorum='1'><configuration>
        <crm_config><cluster_property_set><nvpair name='stonith-enabled' value='false'/></cluster_property_set>
        </crm_config><nodes><node id='elm'/><node id='ash'><instance_attributes><nvpair name='standby' value='on'/>
        </instance_attributes></node></nodes>
        <resources><clone id='dbs'><meta_attributes>{Promotable}</meta_attributes>{Db}</clone></resources>
        </configuration><status>{State("ash", "promote")}{State("elm", "start")}</status></cib>
        """;

    [Fact]
    public async Task A_plan_has_a_summary_and_promotes_after_the_demotion()
    {
        Assert.StartsWith(
            """
            Transition Summary:
              * Stop       db:0  ( Promoted ash )
              * Promote    db:1  ( Unpromoted -> Promoted elm )
            """,
            (await RunAsync("simulate", Switchover)).Output);
        var graph = await ProgramRun.Of(new StringReader(Switchover), "simulate", "-", "-o", "dot");
        Assert.Contains("\"db_demote_0 ash\" -> \"db_promote_0 elm\"", graph.Output);
    }

    [Theory]
    [InlineData("in_ccm='true' crmd='online'", "in_ccm='1790000000' crmd='1790000001'")]
    [InlineData("stonith-enabled", "fencing-enabled")]
    public async Task A_later_spelling_gets_the_same_plan_and_advice(string old, string current)
    {
        foreach (var command in (string[])["simulate", "doctor"])
            Assert.Equal(
                $"{await RunAsync(command, Switchover)}".Replace(old, current),
                $"{await RunAsync(command, Switchover.Replace(old, current))}");
    }

    [Theory]
    [InlineData("3.19.0", false)]
    [InlineData("3.20.1", true)]
    public async Task A_clone_with_two_per_node_is_unique_since_pacemaker_3(string features, bool isUnique)
    {
        var cib = Switchover.Replace("3.16.1", features)
            .Replace(Promotable, "<nvpair name='clone-node-max' value='2'/>");
        Assert.Equal(isUnique, (await RunAsync("import", cib)).Output.Contains("globally-unique: true"));
    }

    [Theory]
    [InlineData(Db + "<group id='g'><primitive id='x'/></group>", "can have only one resource")]
    [InlineData("", "has no resource")]
    [InlineData("<group id='db'>" + Db + "</group>", "'db' is defined twice")]
    [InlineData(Db + "<meta_attributes><nvpair value='1'/></meta_attributes>", "has no 'name'")]
    public async Task A_malformed_clone_is_refused_with_its_line(string members, string why)
    {
        var run = await RunAsync("simulate", Switchover.Replace(Db, members));
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Matches($"{why}.*Line 5", run.Error);
    }

    [Theory]
    [InlineData("g a")]
    [InlineData("a a b")]
    public async Task An_order_of_a_resource_after_itself_is_refused(string order) => Assert.Contains(
        "-:5:1: this orders 'a' after itself",
        (await RunAsync("simulate", $"node n\nprimitive a A\nprimitive b B\ngroup g a\norder o {order}")).Error);

    [Theory, Slow]
    [InlineData("tests/Cli.Tests/Importing/Pcs/cib.xml")]
    [InlineData("tests/Scheduler.Tests/Histories/a-guest-migrates.xml")]
    [InlineData("samples/pacemaker/web.xml")]
    public async Task A_cib_that_breaks_the_schema_is_no_internal_error(string path)
    {
        for (var seed = 0; seed < 60; seed++)
        {
            var text = Broken(XElement.Load(Path.Combine(ProgramRun.Root, path)), new Random(seed));
            foreach (var run in new[] { await RunAsync("simulate", text), await RunAsync("import", text) })
                Assert.True(run.ExitCode is ExitCode.Success or ExitCode.Usage or ExitCode.BadConfiguration, run.Error);
            var fault = Xunit.Record.Exception(() => ClusterDoctor.Examine(("-", text), null, new NoTools()));
            Assert.True(fault is null or XmlException, $"{fault}");
        }
    }

    private static string Broken(XElement cib, Random random)
    {
        string?[] values = [null, "", "-1", "0", "2147483647", "99999999999999999999", "a:b c", "INFINITY"];
        for (var change = 0; change < 4; change++)
        {
            // Each kind of element is as likely as any other.
            var kinds = cib.Descendants().GroupBy(each => each.Name).Select(each => each.ToArray()).ToArray();
            if (kinds is []) break;
            var (one, other, how) = (Any(Any(kinds)), Any(Any(kinds)), random.Next(8));
            if (how == 0) one.Remove();
            else if (how == 1) one.AddAfterSelf(new XElement(one));
            else if (how == 2) one.Name = other.Name;
            else if (one.Attributes().ToArray() is [_, ..] attributes)
                one.SetAttributeValue(Any(attributes).Name, how == 3 ? other.Attribute("id")?.Value : Any(values));
        }

        return $"{cib}";

        T Any<T>(T[] all) => all[random.Next(all.Length)];
    }

    private static string State(string node, string action) => $"""
        <node_state id='{node}' in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes>
        <instance_attributes><nvpair name='master-db' value='5'/></instance_attributes></transient_attributes>
        <lrm><lrm_resources><lrm_resource id='db' class='ocf' provider='test' type='Db'>
        <lrm_rsc_op id='db_last_0' operation='{action}' call-id='3'/></lrm_resource></lrm_resources></lrm></node_state>
        """;

    private static Task<ProgramRun> RunAsync(string command, string text) =>
        ProgramRun.Of(new StringReader(text), command, "-");

    private sealed class NoTools : IDoctorTools
    {
        public XElement? MetadataOf(string provider, string type) => null;

        public string? Nearest(string word, IEnumerable<string> known) => null;
    }
}
