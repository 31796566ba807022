namespace Ocf.Tests;

/// <summary>Debian's Pacemaker on Ocf's libraries, as in docs/start/pacemaker-on-ocf.md.</summary>
[Slow, Needs(Need.Corosync, Need.PacemakerDaemons, Need.ResourceAgents)]
[ReleaseOnly]
public sealed class PacemakerTests
{
    private const string Access = "access: {use: haclient}";
    private const string Resource = "resources: [{id: db, agent: 'ocf:heartbeat:Dummy'}]";

    private readonly Dictionary<Machine, TestProcess> _pacemakers = [];

    [Fact]
    public void A_cluster_migrates_in_two_steps_and_Pacemaker_fails_over_between_them()
    {
        using var cluster = new Cluster(start: false);
        var corosyncs = cluster.All.Select(machine =>
            machine.Start($"cp {Installed.Beside("corosync.conf")} /etc/corosync/; exec corosync -f")).ToList();
        foreach (var machine in cluster.All) machine.Await("corosync-quorumtool", "Total votes:      3");
        StartService(cluster);
        cluster[1].Run("crm_attribute --node n3 --name rack --update east");
        var nodes = cluster[1].Run("cibadmin --query --scope nodes");

        // A stop would delete the mark.
        cluster[2].Run("echo undisturbed > /run/web");
        ExportAndStop(cluster, "--keep-pacemaker");
        foreach (var corosync in corosyncs) corosync.Signal("TERM");
        foreach (var corosync in corosyncs) corosync.AwaitExit();
        foreach (var machine in cluster.All) machine.Run("cp next.yaml /etc/ocf/cluster.yaml");
        foreach (var machine in cluster.All) cluster.StartNode(machine.Number);
        cluster.AwaitQuorum();
        SwitchLibraries(cluster);
        Start(cluster, cluster.All);
        cluster[1].Run("crm_attribute --name maintenance-mode --delete; crm_resource --wait");
        Assert.Equal(nodes, cluster[1].Run("cibadmin --query --scope nodes"));
        Assert.Equal("undisturbed", cluster[2].Run("cat /run/web"));
        Assert.Matches(@"crmd\S*(\s+\d+\s+[714] \(10\.78\.0\.\d\)){3}", cluster[1].Run("corosync-cpgtool"));

        cluster.Cut(2);
        AwaitFailover(cluster);
        cluster.StartNode(2);
        cluster.AwaitQuorum();
        Start(cluster, [cluster[2]]);

        cluster[1].Run("echo undisturbed > /run/web");
        ExportAndStop(cluster, "");
        cluster[1].Run("ocf config apply --timeout 300 next.yaml");
        cluster.Await(1, "owner(web) == n1");
        Assert.Equal("undisturbed", cluster[1].Run("cat /run/web"));
        Assert.Single(cluster.Fencings);
        cluster.KillNode(1);
        cluster.Await(2, "fenced(n1) and owner(web) == n2");
    }

    [Fact]
    public void The_survivor_of_a_pair_fences_a_node_whose_daemon_was_killed()
    {
        using var cluster = new Cluster(2, "access: {read: users, use: haclient}\nquorum: {two-node: true}");
        SwitchLibraries(cluster);
        Assert.DoesNotContain("Pacemaker", cluster[1].Run("ocf status; ocf node unstandby n2"));
        StartService(cluster);
        Assert.Contains(
            "Pacemaker runs on n1, n2,", cluster[1].Run("ocf resource create db ocf:heartbeat:Dummy --force", 113));
        Assert.Matches(
            @"(?s)Pacemaker manages resources and fences.*n1, n2: unknown \(Pacemaker decides\)",
            cluster[1].Run("setpriv --reuid 4711 --regid users --clear-groups ocf status"));
        Assert.Contains("crm_standby --node n2 --update on", cluster[1].Run("ocf node standby n2"));
        Assert.Contains("crm_standby --node n2 --delete", cluster[1].Run("ocf node unstandby n2"));
        Assert.Contains("pacemakerd", cluster[1].Run("ocf node leave n2 --timeout 600", 113));

        cluster.KillNode(2);
        AwaitFailover(cluster);
        Assert.Contains("Node n2: lost (crm_mon shows", cluster[1].Run("ocf status"));

        // With quorum, a node that returns behind a broken link would fence the survivor.
        cluster[2].PowerOn();
        cluster.Cut(2);
        cluster.StartNode(2);
        cluster.Await(2, "members(n2) == [n2]");
        Assert.Matches("Quorate: +No(?s).*2Node WaitForAll", cluster[2].Run("corosync-quorumtool", 2));
    }

    [Theory]
    [InlineData(true, "", "Ocf fences with 'power'")]
    [InlineData(false, Resource, "Ocf manages 'db'")]
    public void Pacemaker_does_not_start_beside_the_manager_of_Ocf(bool fencing, string yaml, string reason)
    {
        using var cluster = new Cluster(1, $"{Access}\n{yaml}", fencing);
        SwitchLibraries(cluster);
        var pacemaker = cluster[1].Start("pacemakerd");
        pacemaker.AwaitLine(reason);
        Assert.NotEqual(0, pacemaker.AwaitExit());
    }

    [Fact]
    public void Pacemaker_is_disconnected_when_its_node_learns_of_a_takeover()
    {
        using var cluster = new Cluster(yaml: Access);
        SwitchLibraries(cluster);
        var pacemaker = cluster[3].Start("pacemakerd");
        cluster[3].Await("crm_node --quorum", "1");
        cluster.Cut(3);
        cluster.AwaitQuorum(1, 2);
        cluster[1].Run("ocf resource create db ocf:heartbeat:Dummy");
        cluster.Heal();
        pacemaker.AwaitLine("Ocf manages 'db'");
        cluster[3].Await("corosync-cpgtool > groups; ! grep -E 'crmd|stonith' groups");
    }

    private static void SwitchLibraries(Cluster cluster)
    {
        foreach (var machine in cluster.All)
        {
            machine.Run("""
                echo $PREFIX/lib/ocf/corosync > /etc/ld.so.conf.d/00-ocf-corosync.conf
                mount -t tmpfs tmpfs /var/cache; ldconfig -X
                """);
        }
    }

    private static void AwaitFailover(Cluster cluster)
    {
        cluster[1].Await("test -e /run/web");
        Assert.EndsWith("off n2", Assert.Single(cluster.Fencings));
        cluster[2].AwaitOff();
        Assert.Contains("pacemaker-controld", cluster[1].Run("stonith_admin --history n2 --verbose"));
    }

    private void StartService(Cluster cluster)
    {
        foreach (var machine in cluster.All)
            machine.Run($"install -o hacluster -m 600 {Installed.Beside("cib.xml")} /var/lib/pacemaker/cib/");
        Start(cluster, cluster.All);
        cluster[1].Run("crm_resource --resource web --meta --delete-parameter target-role");
        cluster[1].Await("crm_resource --resource web --locate", "n2");
        cluster[1].Run("crm_resource --wait");
    }

    private void Start(Cluster cluster, IEnumerable<Machine> machines)
    {
        foreach (var machine in machines)
        {
            _pacemakers[machine] = machine.Start("nice -n -10 pacemakerd");
            machine.Start("tail -n 0 -F /var/log/pacemaker/pacemaker.log | grep --line-buffered -v info:");
        }

        cluster[1].Await("crm_mon -1", $"Online: [ {string.Join(' ', cluster.All.Select(each => each.Name))} ]");
        cluster[1].Run("crm_resource --wait");
    }

    private void ExportAndStop(Cluster cluster, string options)
    {
        cluster[1].Run($"""
            cibadmin --query > cib.xml
            ocf import {options} cib.xml /etc/corosync/corosync.conf > next.yaml
            crm_attribute --name maintenance-mode --update true
            crm_resource --wait
            """);
        foreach (var pacemaker in _pacemakers.Values) pacemaker.Signal("TERM");
        foreach (var pacemaker in _pacemakers.Values) pacemaker.Finish();
    }
}
