using System.Text;
using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>What the commands of an administrator make of a cluster file.</summary>
public sealed class FileEditTests
{
    private const string File = """
        # Ours since 2019.
        name: web
        key-file: key
        nodes:
          alice: {address: 10.0.0.1}
          bob: {address: 10.0.0.2}

        # Ask Carol before you change this.
        resources:
          # The address that customers know.
          - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 10.0.0.9}}
          - id: db
            # It needs an hour to start.
            agent: ocf:heartbeat:pgsql
            clone: {promotable: true}
            start-timeout: 1h # really
          # - {id: old, agent: "ocf:heartbeat:Dummy"}

        constraints:
          - {colocation: vip with promoted db}
          # Never before the data is there.
          - {order: promote db then start vip}
        fencing: [{id: pdu, agent: fence_apc}]

        """;

    [Fact]
    public void A_resource_is_created_in_the_words_of_pcs() => Assert.Equal(
        File.Replace(
            "  # - {id: old",
            "  - {id: web, agent: \"ocf:heartbeat:apache\", params: {port: 80}, monitor: 30s, meta: {priority: 5}}\n"
            + "  # - {id: old"),
        Changed(Create("web", "port=80 op monitor interval=30 op start interval=0s meta priority=5")));

    [Fact]
    public void A_change_keeps_all_that_it_does_not_concern()
    {
        var changed = Changed(Update("db", "pgport=5433 op start timeout= op stop timeout=9"));
        Assert.Equal(
            File.Replace("    start-timeout: 1h # really\n", "    params: {pgport: 5433}\n    stop-timeout: 9s\n"),
            changed);
        Assert.Equal(File, Changed(new UpdateResource("vip", [])));
    }

    [Fact]
    public void A_group_comes_with_its_first_member_and_goes_with_its_last()
    {
        var one = Changed(Create("a", "group both"));
        var two = Changed(Create("b", "group both"), one);
        Assert.Equal(["a", "b"], Read(two).Cluster.Groups[^1].Members.Select(each => each.Id));
        Assert.Equal(one, Changed(new DeleteResource("b"), two));
        Assert.Equal(File, Changed(new DeleteResource("a"), one));
        Assert.Equal(File, Changed(new DeleteResource("both"), two));
    }

    [Fact]
    public void Constraints_go_with_their_resource()
    {
        var chain = File.Replace("promote db then start vip", "promote db then start vip then start web");
        var changed = Read(Changed(new DeleteResource("vip"), Changed(Create("web", ""), chain))).Cluster;
        Assert.Empty(changed.Colocations);
        Assert.Equal("promote db then start web", Assert.Single(changed.Orders).Id);
        Assert.DoesNotContain("constraints", Changed(new DeleteResource("db")));
    }

    [Theory]
    [InlineData("colocation db with vip score=-5")]
    [InlineData("order vip then start db kind=Optional symmetrical=false")]
    [InlineData("location vip if pingd lt 1 or not_defined pingd score=-INFINITY")]
    [InlineData("location vip prefers alice=100 bob=50")]
    [InlineData("location vip avoids bob=INFINITY")]
    [InlineData("ticket vip needs site-a loss-policy=freeze")]
    public void What_is_listed_can_be_added_and_removed(string constraint)
    {
        var added = Changed(new AddConstraint(constraint.Split(' ')));
        Assert.Contains(constraint, ClusterList.ConstraintsOf(added));
        Assert.Equal(File, Changed(new RemoveConstraint(constraint.Split(' ')), added));
    }

    [Fact]
    public void Properties_are_set_and_go_back_to_their_default()
    {
        var changed = Changed(new SetProperties(["no-quorum-policy=freeze", "resource-stickiness=5"]));
        Assert.StartsWith(File.TrimEnd('\n'), changed);
        var listed = ClusterList.PropertiesOf(changed).ToDictionary(each => each.Name);
        Assert.Equal(("freeze", true), (listed["no-quorum-policy"].Value, listed["no-quorum-policy"].IsSet));
        Assert.Equal(("true", false), (listed["fencing-enabled"].Value, listed["fencing-enabled"].IsSet));
        Assert.Equal(File, Changed(new SetProperties(["no-quorum-policy=", "resource-stickiness="]), changed));
    }

    [Fact]
    public void Routers_are_set_and_listed_with_commas()
    {
        var changed = Changed(new SetProperties(["routers=10.0.0.254,::1"]));
        Assert.Equal(["10.0.0.254", "::1"], Read(changed).Cluster.Properties.Routers);
        Assert.Contains(ClusterList.PropertiesOf(changed), each => each.Value == "10.0.0.254,::1");
    }

    [Fact]
    public void A_file_in_braces_keeps_what_it_says()
    {
        const string flow = "{name: x, key-file: key, nodes: {a: {address: 10.0.0.1}}, properties: {dc-deadtime: 5s}}";
        var changed = Changed(new SetProperties(["startup-fencing=false"]), flow);
        Assert.Equal((TimeSpan.FromSeconds(5), false),
            (Read(changed).Cluster.Properties.DcDeadtime, Read(changed).Cluster.Properties.StartupFencing));
    }

    [Fact]
    public void A_second_creation_with_the_same_agent_is_advised_to_update()
    {
        Assert.Null(new CreateResource("vip", "ocf:heartbeat:IPaddr2", []).Change(File, out var fault));
        Assert.Equal("there is a resource 'vip' already; 'ocf resource update vip' changes it", fault?.Text);
    }

    [Theory]
    [InlineData("vip", "", "there is a resource 'vip' already; to replace its agent ocf:heartbeat:IPaddr2, first run "
        + "'ocf resource delete vip'")]
    [InlineData("x", "op montior interval=5", "there is no action 'montior'. Did you mean 'monitor'?")]
    [InlineData("x", "op start interval=5", "'op start' has no 'interval'; it takes timeout and on-fail")]
    [InlineData("x", "op", "something is missing behind 'op'")]
    [InlineData("x", "port 80", "'port' is no setting; write NAME=VALUE, or begin with one of op, meta, clone, "
        + "promotable, group")]
    public void Wrong_words_are_refused_with_what_would_be_right(string id, string words, string expected)
    {
        Assert.Null(Create(id, words).Change(File, out var fault));
        Assert.Equal(expected, fault?.Text);
    }

    [Fact]
    public void What_does_not_exist_is_not_changed()
    {
        Refuses(new DeleteResource("vpi"), "there is no resource or group 'vpi'. Did you mean 'vip'?");
        Refuses(new AddConstraint(["location", "vpi", "prefers", "bob"]), "there is no resource or group 'vpi'. Did");
        Refuses(new RemoveConstraint(["location", "vip", "prefers", "bob"]), "there is no constraint 'location vip");
        Refuses(new RemoveConstraint(["order", "vip", "then", "db"]), "there is no constraint 'order vip then db'; ");
        Refuses(new AddConstraint(["near", "vip"]), "a constraint begins with one of the words location, colocation");

        static void Refuses(FileEdit edit, string expected)
        {
            Assert.Null(edit.Change(File, out var fault));
            Assert.StartsWith(expected, fault?.Text);
        }
    }

    [Theory]
    [InlineData("colocation", "add vip with Slave db-clone -INFINITY", "vip with unpromoted db score=-INFINITY")]
    [InlineData("order", "start db-clone then vip kind=Optional", "start db then vip kind=Optional")]
    [InlineData("location", "vip prefers alice=50", "vip prefers alice=50")]
    public void A_constraint_is_added_in_the_grammar_of_pcs(string kind, string words, string expected) =>
        Assert.Contains(
            $"{kind} {expected}", ClusterList.ConstraintsOf(Changed(new PcsConstraint(kind, words.Split(' ')))));

    [Fact]
    public void Its_resources_name_a_constraint_unless_several_fit()
    {
        var remove = new PcsConstraint("colocation", ["remove", "vip", "db-clone"]);
        Assert.Equal(["order promote db then start vip"], ClusterList.ConstraintsOf(Changed(remove)));
        Assert.Null(remove.Change(Changed(new PcsConstraint("colocation", ["vip", "with", "db"])), out var fault));
        Assert.StartsWith("several constraints fit", fault?.Text);
    }

    [Theory]
    [InlineData("pcmk_delay_base=5 pcmk_host_list=alice", "targets: [alice], target-delay: {alice: 5s}")]
    [InlineData("pcmk_delay_base=alice:0;bob:5s", "target-delay: {bob: 5s}")]
    [InlineData("pcmk_host_map=bob:2;spare:3", "params: {pcmk_host_map: \"bob:2;spare:3\"}, targets: [bob]")]
    [InlineData("pcmk_delay_max=15 meta target-delay=bob:5", "delay-max: 15s, target-delay: {bob: 5s}")]
    [InlineData("pcmk_host_map=bob:2", "params: {pcmk_host_map: \"bob:2\"}, targets: [bob]")]
    [InlineData("delay=3 pcmk_off_timeout=9 action=reboot", "params: {delay: 3}, timeout: 9s, action: reboot")]
    [InlineData("meta delay=bob:1s targets=all", "delay: {bob: 1s}, targets: all")]
    public void A_device_is_added_in_the_words_of_pcs(string words, string expected) => Assert.Contains(
        $"{{id: new, agent: fence_apc, {expected}}}", Changed(new AddDevice("new", "fence_apc", words.Split(' '))));

    [Fact]
    public void The_targets_of_a_device_follow_its_map()
    {
        var one = Changed(new UpdateDevice("pdu", ["pcmk_host_map=bob:2"]));
        Assert.Contains("[alice, bob]", Changed(new UpdateDevice("pdu", ["pcmk_host_map=alice:1;bob:2"]), one));
    }

    [Fact]
    public void A_device_is_deleted_unless_a_level_needs_it()
    {
        Assert.Empty(Read(Changed(new DeleteDevice("pdu"))).Cluster.Fencing);
        Assert.Null(new DeleteDevice("pdu").Change(File + "fencing-topology: {all: [[pdu]]}", out _));
    }

    [Fact]
    public void A_third_node_ends_two_node()
    {
        var text = Changed(new AddNode(new("carol", 1, "carol.example", 6000), 5), File + "quorum: {two-node: true}\n");
        Assert.Contains("  carol: {address: carol.example, port: 6000, number: 5}\n", text);
        Assert.False(Read(text).Cluster.Quorum.TwoNode);
    }

    [Fact]
    public void A_witness_replaces_two_node_until_it_is_removed()
    {
        const string pair = File + "quorum: {two-node: true}\n";
        var add = new AddWitness("disk", ["device=/a,/b,/c", "heuristics.exec.a.b=test 1,2 = 3"]);
        var text = Changed(add, pair);
        Assert.Contains("""device: ["/a", "/b", "/c"]""", text);
        Assert.Contains("test 1,2 = 3", text);
        Assert.False(Read(text).Cluster.Quorum.TwoNode);
        Assert.Null(add.Change(text, out _));
        Assert.Null(new RemoveWitness("device").Change(text, out _));
        Assert.DoesNotContain("heuristics", Changed(new UpdateQuorum(["disk.heuristics.exec.a.b="]), text));
        Assert.Equal(Read(pair).Cluster.Quorum, Read(Changed(new RemoveWitness("disk"), text)).Cluster.Quorum);

        var unfenced = Changed(new SetProperties(["fencing-enabled=false"]), text);
        Assert.False(Read(Changed(new RemoveWitness("disk"), unfenced)).Cluster.Quorum.TwoNode);
    }

    [Theory]
    [InlineData("b=2 a=1 op monitor interval=60 group site", null)]
    [InlineData("a=1 b=3 op monitor interval=1m group site", "params.b")]
    [InlineData("a=1 op monitor interval=1m group site", "params.b")]
    [InlineData("a=1 b=2 group site", "monitor")]
    [InlineData("a=1 b=2 op monitor interval=1m", "already")]
    public void A_resource_may_exist_only_alike(string words, string? difference)
    {
        var text = Changed(new MayExist(Create("web", "a=1 b=2 op monitor interval=1m group site")));
        var again = new MayExist(Create("web", words)).Change(text, out var fault);
        Assert.Equal(difference is null ? text : null, again);
        Assert.Contains(difference ?? "", fault?.Text ?? "");
    }

    [Fact]
    public void Constraints_and_devices_may_exist_only_alike()
    {
        var text = Changed(new AddConstraint(["location", "vip", "prefers", "bob=5"]));
        FileEdit[] alike =
        [
            new CreateResource("vip", "ocf:heartbeat:IPaddr2", ["ip=10.0.0.9"]), new AddDevice("pdu", "fence_apc", []),
            new PcsConstraint("colocation", "add vip with Promoted db-clone INFINITY".Split(' ')),
        ];
        Assert.All(alike, edit => Assert.Equal(text, Changed(new MayExist(edit), text)));
        FileEdit[] others =
        [
            new AddDevice("pdu", "fence_apc", ["password=x"]),
            new AddConstraint("colocation vip with promoted db score=5".Split(' ')),
            new AddConstraint("order promote db then start vip kind=Optional".Split(' ')),
        ];
        Assert.All(others, edit => Assert.Null(new MayExist(edit).Change(text, out _)));
    }

    [Fact]
    public void An_edited_resource_keeps_its_comments_and_undoes_no_other_change()
    {
        var shown = ResourceText.Format(File, "db", out _) ?? "";
        Assert.EndsWith("# colocation vip with promoted db\n# order promote db then start vip\n", shown);
        var edit = new ReplaceResource("db", shown, shown + "monitor: 5s\n", "draft");
        Assert.Equal(File.Replace("# really\n", "# really\n    monitor: 5s\n"), Changed(edit));
        Assert.Contains("ip: 10.0.0.8", Changed(edit, Changed(Update("vip", "ip=10.0.0.8"))));
        Assert.Null(edit.Change(Changed(Update("db", "port=1")), out _));
        Assert.All(
            ["", "id: other", "id: [db"], bad => Assert.Null((edit with { EditedText = bad }).Change(File, out _)));
    }

    [Fact]
    public void A_node_goes_with_all_that_is_about_it_alone()
    {
        const string trio = """
            name: web
            key-file: key
            nodes: {a: {address: 10.0.0.1}, b: {address: 10.0.0.2}, c: {address: 10.0.0.3}}
            fencing:
              - {id: own, agent: fence_ipmilan, targets: b}
              - {id: pdu, agent: fence_apc, targets: [a, b, c], delay: {b: 5s}}
            fencing-topology: {b: [own, pdu]}
            resources: [{id: vip, agent: "ocf:t:A", prefer: {b: 5, c: 7}}]
            constraints: [{location: vip on b, score: 1}, {location: vip on c, score: 1}]
            """;
        var pair = Changed(new RemoveNode("B"), trio);
        var cluster = Read(pair).Cluster;
        Assert.DoesNotMatch(@"\bb\b", pair);
        Assert.Equal(("pdu", true), (Assert.Single(cluster.Fencing).Id, cluster.Quorum.TwoNode));
        Assert.Equal(("c", 7), (cluster.Nodes[2].Name, cluster.Groups[0].Scores[2]));
        Assert.Single(cluster.Locations);
        Assert.False(Read(Changed(new RemoveNode("a"), pair)).Cluster.Quorum.TwoNode);
    }

    [Fact]
    public void The_targets_of_a_device_follow_its_map_when_nodes_come_and_go()
    {
        var mapped = Changed(new UpdateDevice("pdu", ["pcmk_host_map=alice:1;bob:2;carol:3"]));
        Assert.Contains("targets: [alice, bob]", mapped);
        var grown = Changed(new AddNode(new NodeConfiguration("carol", Address: "10.0.0.3", Port: 5415), 2), mapped);
        Assert.Contains("targets: [alice, bob, carol]", grown);
        var shrunk = Changed(new RemoveNode("bob"), grown);
        Assert.Contains("targets: [alice, carol]", shrunk);
        Assert.Contains("alice:1;carol:3", shrunk);
    }

    [Fact]
    public void The_delays_that_have_favoured_a_node_are_removed_with_it()
    {
        var three = Changed(new AddNode(new NodeConfiguration("carol", Address: "10.0.0.3", Port: 5415), 2));
        var favoured = three.Replace("agent: fence_apc", "agent: fence_apc, delay: {bob: 5s, carol: 5s}");
        Assert.DoesNotContain("delay", Changed(new RemoveNode("alice"), favoured));
        Assert.Contains("delay: {carol: 5s}", Changed(new RemoveNode("bob"), favoured));
    }

    private static CreateResource Create(string id, string words) =>
        new(id, "ocf:heartbeat:apache", words.Split(' ', StringSplitOptions.RemoveEmptyEntries));

    private static UpdateResource Update(string id, string words) => new(id, words.Split(' '));

    private static string Changed(FileEdit edit, string text = File)
    {
        var changed = edit.Change(text, out var fault);
        Assert.True(changed is not null, fault?.Text);
        _ = Read(changed);
        return changed;
    }

    private static ClusterFile Read(string text)
    {
        var read = ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), "cluster.yaml");
        Assert.True(read.Value is not null, string.Join('\n', read.Diagnostics));
        return read.Value;
    }
}
