using System.Xml.Linq;
using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>The output of <c>pcs config</c>, and scripts. <c>Pcs/README.md</c> says which texts pcs made.</summary>
public sealed class PcsTextTests
{
    private const string Start = "pcs cluster setup web ash elm\npcs resource create a Dummy --no-default-ops\n";

    private const string Commands = """
        pcs resource create db pgsql node_list="ash elm" x=y op start timeout=60 monitor interval=3 role=Master
        pcs resource promotable db
        pcs resource create vip IPaddr2 --group g
        pcs stonith level add 1 ash p1,p2
        pcs constraint location g avoids elm=5
        pcs constraint location g rule score=-INFINITY 'date lt "2020-01-01 10:00:00 +02:00"'
        pcs constraint colocation add g with master db-clone
        pcs constraint order promote db-clone then g kind=Optional symmetrical=false
        pcs constraint order set vip db-clone action=stop setoptions kind=Serialize
        pcs constraint ticket add site g loss-policy=stop
        pcs resource defaults resource-stickiness=100
        pcs property set stonith-enabled=false
        """;

    private const string OldLayout = """
        Pacemaker Nodes:
         ash elm
        Resources:
         Clone: db-clone
          Meta Attrs: promotable=true
          Resource: db (class=ocf provider=heartbeat type=pgsql)
           Attributes: node_list=ash elm x=y
           Operations: start interval=0s timeout=60 (db-start-interval-0s)
                       monitor interval=3 role=Master (db-monitor-interval-3)
         Group: g
          Resource: vip (class=ocf provider=heartbeat type=IPaddr2)
           Operations: monitor interval=60s (vip-monitor-interval-60s)
        Stonith Devices:
        Fencing Levels:
         Node: ash
          Level 1 - p1,p2
        Location Constraints:
          Resource: g
            Disabled on: elm (score:-5) (id:location-g-elm--5)
            Constraint: location-g
              Rule: score=-INFINITY  (id:location-g-rule)
                Expression: date lt 2020-01-01 10:00:00 +02:00  (id:location-g-rule-expr)
        Ordering Constraints:
          promote db-clone then start g (kind:Optional) (non-symmetrical) (id:o)
          Resource Sets:
            set vip db-clone action=stop (id:s1) setoptions kind=Serialize (id:s)
        Colocation Constraints:
          g with db-clone (score:INFINITY) (rsc-role:Started) (with-rsc-role:Master) (id:c)
        Ticket Constraints:
          g loss-policy=stop ticket=site (id:t)
        Resources Defaults:
         resource-stickiness: 100
        Operations Defaults:
         No defaults set
        Cluster Properties:
         stonith-enabled: false
        """;

    private const string NewLayout = """
        Pacemaker Nodes:
         ash elm
        Resources:
          Group: g
            Resource: vip (class=ocf provider=heartbeat type=IPaddr2)
              Operations:
                monitor: vip-monitor-interval-60s
                  interval=60s
          Clone: db-clone
            Meta Attributes: db-clone-meta_attributes
              promotable=true
            Resource: db (class=ocf provider=heartbeat type=pgsql)
              Attributes: db-instance_attributes
                node_list="ash elm"
                x=y
              Operations:
                start: db-start-interval-0s
                  interval=0s timeout=60
                monitor: db-monitor-interval-3
                  interval=3 role=Master
        Fencing Levels:
          Target (node): ash
            Level 1: p1 p2
        Location Constraints:
          resource 'g' avoids node 'elm' with score 5 (id: location-g-elm--5)
          resource 'g' (id: location-g)
            Rules:
              Rule (expired): score=-INFINITY (id: location-g-rule)
                Expression: date lt 2020-01-01 10:00:00 +02:00 (id: location-g-rule-expr)
        Colocation Constraints:
          Started resource 'g' with Master resource 'db-clone' (id:
              colocation-g-db-clone-INFINITY)
            score=INFINITY
        Order Constraints:
          promote resource 'db-clone' then start resource 'g' (id: o)
            symmetrical=false kind=Optional
        Order Set Constraints:
          Set Constraint: s
            kind=Serialize
            Resource Set: s1
              Resources: 'vip', 'db-clone'
              action=stop
        Ticket Constraints:
          resource 'g' depends on ticket 'site' (id: t)
            loss-policy=stop
        Resources Defaults:
          Meta Attrs: build-resource-defaults
            resource-stickiness=100 (id: build-resource-stickiness)
        Cluster Properties: cib-bootstrap-options
          stonith-enabled=false
        """;

    /// <summary>pcs renames the old roles, and here the reader of the CIB does.</summary>
    [Fact]
    public void A_script_means_what_it_means_to_pcs() =>
        Assert.Equal(Meaning(Read("cib.xml")), Meaning(Read("commands.txt").Replace("with master", "with promoted")));

    [Fact]
    public void The_commands_that_pcs_exports_mean_its_resources() =>
        Assert.Equal(5, Meaning(Read("exported.txt")).Intersect(Meaning(Read("cib.xml"))).Count());

    [Theory]
    [InlineData("\n", "\n")]
    [InlineData("\n", " \r\n\r\n    ")]
    [InlineData("  ", "\u00a0\u00a0")]
    [InlineData("Corosync Nodes", "```\n[root@ash ~]# pcs config\nCorosync Nodes")]
    public void The_output_means_the_cib(string printed, string pasted)
    {
        const string nodes = "Node Attributes:\n ash: rack=1\n elm: standby=on\nNode Utilization:\n ash: cpu=4\n";
        var text = Read("config.txt").Replace("Cluster Name: web", "").Replace(" (kind:Mandatory)", "") + nodes;
        Assert.Equal(Meaning(Read("cib.xml")), Meaning(text.Replace(printed, pasted)));
    }

    [Theory]
    [InlineData("(kind:Optional)", "(Optional)")]
    [InlineData("(score:INFINITY)", "(INFINITY)")]
    public void An_early_pcs_prints_kinds_and_scores_without_a_label(string labelled, string bare) =>
        Assert.Equal(Meaning(OldLayout), Meaning(OldLayout.Replace(labelled, bare)));

    [Fact]
    public void Each_layout_means_the_same() => Assert.All([OldLayout, NewLayout], text =>
    {
        Assert.Equal(Meaning(Commands), Meaning(text));
        Assert.Empty(CibFile.SelectFrom([("-", text)]).Remarks);
    });

    [Theory]
    [InlineData("[root@ash ~]# pcs resource create a Dummy \\\n> x=1\nWarning: it's assumed\n[root@ash ~]#")]
    [InlineData("Create the node's resource:\n\n# pcs resource create a Dummy x=1")]
    [InlineData(
        "# pcs resource create b Dummy\r\nsudo /usr/sbin/pcs resource create a Dummy \\ \r\n x=${X:-1} || true")]
    [InlineData("for i in {1..1}; do for r in a; do pcs resource create $r Dummy x=\"$i\"; done; done")]
    [InlineData("pcs resource create a Dummy x=1\ncat >f <<'E'\nit's\npcs resource delete a\nE\n")]
    [InlineData("pcs resource create a Dummy x=1; pcs resource create b Dummy --clone\n"
        + "pcs constraint order a then b-clone; pcs resource delete b")]
    public void A_script_is_split_as_by_a_shell(string text) =>
        Assert.Equal(Meaning("pcs resource create a Dummy x=1"), Meaning(text));

    [Theory]
    [InlineData("pcs resource move a elm", "this command is left out: Ocf does not read it")]
    [InlineData("pcs resource clone b", "no primitive or group 'b' is defined")]
    [InlineData("pcs resource meta a x=1 stray", "'stray' and the words behind it are left out")]
    [InlineData("pcs resource unmanage a --monitor", "'--monitor' is left out")]
    [InlineData("pcs resource update a fake=$HOME", "'$HOME' is not known")]
    [InlineData("pcs resource update a fake=<your value>", "'<your value>' is not known")]
    [InlineData("pcs constraint location a prefers n{1,2}", "'{1,2}' is not known")]
    [InlineData("if [ -f x ]; then pcs resource disable a; fi", "as if it ran once")]
    [InlineData("off() { pcs resource disable a; }", "as if it ran once")]
    [InlineData("ssh elm 'pcs resource disable a'", "'ssh' is left out")]
    [InlineData("  fake=1", "may lack a backslash")]
    [InlineData("  op monitor interval=1", "'op' is left out")]
    public async Task What_a_script_leaves_open_is_reported_with_its_line(string line, string remark)
    {
        foreach (var command in (string[])["import", "simulate", "doctor"])
            Assert.Contains(
                $"{await ProgramRun.Of(new StringReader(Start + line), command, "-")}".Split('\n'),
                each => each.StartsWith("-:3:") && each.Contains("warning") && each.Contains(remark));
    }

    [Fact]
    public async Task Nothing_is_executed()
    {
        using var folder = new TemporaryFolder();
        var program = folder.Script("program", $"touch {folder.At("ran")}");
        var text = $"{Start}{program}\n. {program}\npcs resource create b ocf:x:{program} x=$({program}) y=`{program}`";
        foreach (var command in (string[])["import", "simulate", "doctor"])
            Assert.Contains("output of a command", $"{await ProgramRun.Of(new StringReader(text), command, "-")}");
        Assert.False(File.Exists(folder.At("ran")));
    }

    [Fact]
    public async Task The_settings_of_corosync_are_taken_from_the_text()
    {
        const string setup = "\npcs cluster setup web ash addr=10.0.0.1 elm addr=10.0.0.2 totem token=5000 hold=1";
        var run = await ProgramRun.Of(new StringReader(setup), "import", "-");
        Assert.All(["name: web", "10.0.0.2", "token: 5s", "two-node: true"], part => Assert.Contains(part, run.Output));
        Assert.Contains("-:2: note: hold", run.Error);
        Assert.Contains("host: oak", (await ProgramRun.Of(new StringReader(Read("config.txt")), "import", "-")).Output);
    }

    [Fact]
    public void No_line_of_the_output_is_dropped_in_silence() => Assert.All([OldLayout, NewLayout], text =>
    {
        var (lines, whole) = (text.Split('\n'), Outcome(text));
        for (var i = 0; i <= lines.Length; i++)
            foreach (var stray in (string[])["stray", "   stray=1", "          Stray: x"])
                Assert.NotEqual(whole, Outcome(string.Join('\n', [.. lines[..i], stray, .. lines[i..]])));
    });

    [Fact, Slow]
    public void Any_text_becomes_xml_or_an_error()
    {
        const string signs = "a:=$\"'`\\({}) \n-<;%";
        var random = new Random(1);
        foreach (var text in (string[])[Read("commands.txt"), Read("config.txt"), OldLayout, NewLayout])
            for (var i = 0; i < 400; i++)
            {
                var (at, added) = (random.Next(text.Length - 20), random.GetString(signs, random.Next(3)));
                Assert.NotEmpty(Outcome(text.Remove(at, random.Next(20)).Insert(at, added)));
            }
    }

    private static string Read(string name) =>
        File.ReadAllText(Path.Combine(ProgramRun.Root, "tests/Cli.Tests/Importing/Pcs", name));

    private static string Outcome(string text)
    {
        try
        {
            var file = CibFile.SelectFrom([("-", text)]);
            return file.Xml + string.Concat(file.Remarks.Select(each => each.What));
        }
        catch (CommandFailure failure)
        {
            return failure.Message;
        }
    }

    /// <summary>Each element of a section, without generated ids, and without the order of what has none.</summary>
    private static string[] Meaning(string text) =>
        [.. XElement.Parse(CibFile.SelectFrom([("-", text)]).Xml).Elements().Elements().Elements()
            .Select(Canonical).Order()];

    private static string Canonical(XElement element)
    {
        var name = element.Name.LocalName;
        var isNamed = name is "primitive" or "group" or "clone" or "bundle" or "resource_ref" or "obj_ref";
        var attributes = element.Attributes().Where(each => isNamed || each.Name != "id").Select(each => $"{each}");
        var children = element.Elements().OrderBy(each => $"{each.Name} {each.Attribute("name")}").Select(Canonical);
        return $"{name} {string.Join(' ', attributes.Order())} ({string.Concat(children)})";
    }
}
