using System.Text;
using Ocf.Cli;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>What the commands of pcs make of a cluster file, where pcs itself cannot be the judge.</summary>
public sealed class PcsEditTests
{
    public const string Empty = """
        name: shop
        key-file: key
        nodes:
          ash: {address: 192.0.2.1}
          elm: {address: 192.0.2.2}
        quorum: {two-node: true}
        fencing: [{id: pdu, agent: fence_apc}]

        """;

    private const string Shop = Empty + """
        resources:
          # Customers know this address.
          - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 192.0.2.9}, prefer: {ash: 5}}
          - id: db
            agent: ocf:heartbeat:pgsql
            clone: {promotable: true}
            start-timeout: 1h # It replays a long log.
            monitor-timeout: 1m
          - {id: site, group: [{id: fs, agent: "ocf:heartbeat:Dummy"}, {id: web, agent: "systemd:nginx"}]}
        constraints:
          - {order: promote db then start site}

        """;

    /// <summary>The file after a line of pcs, without that word.</summary>
    public static string Type(string file, string line)
    {
        var changed = EditCommand.ApplyEdit(EditOf(line), Encoding.UTF8.GetBytes(file));
        ConfigurationApplier.ParseClusterFile(changed, line);
        return Encoding.UTF8.GetString(changed);
    }

    [Theory]
    [InlineData("resource update db op monitor interval=1m30s", "    monitor-timeout: 1m\n", "    monitor: 90s\n")]
    [InlineData("resource update db op stop on-fail=block", "timeout: 1m\n", "    on-fail: {stop: block}\n")]
    [InlineData("resource update db pgport=5433", "    monitor-timeout: 1m\n", "    params: {pgport: 5433}\n")]
    [InlineData("resource update db-master meta notify=yes", "{promotable: true", ", notify: true")]
    public void A_change_keeps_the_rest_of_the_file(string line, string before, string added) =>
        Assert.Equal(Shop.Replace(before, before + added), Type(Shop, line));

    [Fact]
    public void An_empty_value_resets_a_timeout() =>
        Assert.DoesNotContain("start-timeout", Type(Shop, "resource update db op start timeout="));

    [Fact]
    public void A_monitor_of_one_role_leaves_that_of_the_other()
    {
        var changed = Type(Shop, "resource update db op monitor interval=3s role=Master");
        Assert.Contains("monitors: [{interval: 3s, role: Promoted}]", changed);
        Assert.DoesNotContain("watch", Type(changed, "resource op remove db monitor interval=3s"));
    }

    [Fact]
    public void A_further_monitor_keeps_its_role_and_is_not_added_twice()
    {
        const string add = "resource op add db monitor interval=20s role=Master";
        var changed = Type(Shop, add);
        Assert.Contains("monitors: [{interval: 20s, role: Promoted}]", changed);
        Assert.Equal(changed, Type(changed, add));
        Assert.Contains(
            "monitors: [{interval: 25s, role: Promoted}]",
            Type(changed, "resource update db op monitor interval=25s role=Master"));
    }

    [Fact]
    public void A_constraint_of_the_file_may_name_a_clone_as_pcs_does() => Assert.Contains(
        "order db then vip",
        ClusterList.ConstraintsOf(new AddConstraint(["order", "db-clone", "then", "vip"]).Change(Shop, out _) ?? ""));

    [Theory]
    [InlineData("constraint order show --full", "ocf constraint list")]
    [InlineData("property unset batch-limit", "ocf property set NAME=")]
    [InlineData("resource enable a b", "one command for each")]
    [InlineData("stonith create f1 fence_apc", "ocf fence device add")]
    [InlineData("-f work.xml resource create a Dummy", "--disabled")]
    [InlineData("constraint order show then vip", null)]
    [InlineData("resource disable web --timeout 5", null)]
    public void A_command_that_only_pcs_has_gets_its_equivalent(string line, string? expected)
    {
        var advice = PcsAdvice.Find(line.Split(' '));
        if (expected is null) Assert.Null(advice);
        else Assert.Contains(expected, advice);
    }

    [Fact]
    public void Two_monitors_in_one_update_are_both_kept() => Assert.Contains(
        "{interval: 60s, depth: 10}",
        Type(Shop, "resource update vip op monitor interval=5s op monitor interval=60s OCF_CHECK_LEVEL=10"));

    [Fact]
    public void The_constraints_of_a_group_go_with_its_last_member()
    {
        Assert.Contains("then start site", Type(Shop, "resource group remove site fs"));
        Assert.DoesNotContain("site", Type(Shop, "resource group remove site"));
    }

    [Fact]
    public void Advised_timeouts_hold_unless_the_command_gives_others()
    {
        var advised = TimeSpan.FromMinutes(1);
        var edit = new PcsResourceEdit(["create", "x", "ocf:heartbeat:Dummy", "op", "start", "timeout=20"])
        {
            AdvisedTimeouts = [("start-timeout", advised), ("stop-timeout", advised), ("migrate-timeout", advised)],
        };
        var created = edit.Change(Shop, out _) ?? "";
        Assert.Contains("""{id: x, agent: "ocf:heartbeat:Dummy", start-timeout: 20s, stop-timeout: 60s}""", created);
        Assert.Equal(created, new MayExist(edit).Change(created, out _));
    }

    [Fact]
    public void A_shared_timeout_is_noted()
    {
        var edit = EditOf("resource update vip op demote timeout=90");
        Assert.Contains("stop-timeout: 90s", edit.Change(Shop, out _));
        Assert.Contains("it is shared with demote", Assert.Single(edit.Notes));
    }

    [Fact]
    public void A_set_may_exist_only_if_the_command_allows_it()
    {
        var changed = Type(Shop, "constraint order set vip site");
        Assert.Null(EditOf("constraint order set vip site").Change(changed, out var fault));
        Assert.Equal(EditFaultKind.Exists, fault?.Kind);
        Assert.Equal(changed, new PcsConstraintEdit("order", ["set", "vip", "site"], true).Change(changed, out _));
    }

    [Theory]
    [InlineData("resource promotable vip VipClone", "leave 'VipClone' out, and call the clone vip or vip-clone")]
    [InlineData("resource clone db", "'db' is part of a clone or bundle already")]
    [InlineData("resource group add site vpi", "there is no resource or group 'vpi'. Did you mean 'vip'?")]
    [InlineData("resource group add vip fs", "'vip' is a primitive; name a group here")]
    [InlineData("resource group add other vip --before fs", "'before' must name another member of this group")]
    [InlineData("resource create x ocf:heartbeat:Dummy --before fs", "'--before=...' has no meaning in this command")]
    [InlineData("resource create x ocf:heartbeat:Dummy port 80", "'port' is not understood at this place")]
    [InlineData("resource update vip op montior interval=5", "Did you mean 'monitor'?")]
    [InlineData("resource update vip op monitor intervall=5", "leave out intervall=5")]
    [InlineData("resource update vip op start interval=5", "only a monitor has an interval")]
    [InlineData("resource update vip op start timeout=soon", "leave out timeout=soon")]
    [InlineData("resource update vip meta notify=true", "write it behind 'clone' or 'promotable'")]
    [InlineData("resource update site op start timeout=5", "a group has no operations")]
    [InlineData("resource update web agent=systemd:apache2", "an update changes no agent")]
    [InlineData("resource op remove vip monitor interval=7s", "no such operation; its monitors are interval=10s")]
    [InlineData("constraint order set vip sight", "there is no resource or group 'sight'")]
    [InlineData("constraint colocation set vip site sequential=false", "this constrains nothing")]
    [InlineData("constraint location add l1 vip oak 5", "there is no node 'oak'")]
    public void A_command_that_cannot_be_obeyed_is_refused_with_its_remedy(string line, string expected)
    {
        Assert.Null(EditOf(line).Change(Shop, out var fault));
        Assert.Contains(expected, fault?.Text);
    }

    private static FileEdit EditOf(string line) => line.Split(' ', StringSplitOptions.RemoveEmptyEntries) switch
    {
        ["resource", "delete", var id] => new DeleteResource(id),
        ["resource", .. var words] => new PcsResourceEdit(words),
        ["constraint", var kind, .. var words] => new PcsConstraintEdit(kind, words, MayExist: false),
        _ => throw new ArgumentException("no command for resources or constraints", nameof(line)),
    };
}
