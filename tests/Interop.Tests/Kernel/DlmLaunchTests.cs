namespace Ocf.Tests;

/// <summary>What keeps the kernel's DLM from running unsafely. None of it reaches this machine's kernel.</summary>
[Slow, Needs(Need.Corosync, Need.ResourceAgents)]
[ReleaseOnly]
public sealed class DlmLaunchTests
{
    private const string Dlm = """resources: [{id: dlm, agent: "ocf:pacemaker:controld", clone: {}}]""";

    [Fact]
    public void Without_fencing_the_node_starts_and_the_DLM_does_not()
    {
        const string why = "needs a lost node to be off, but fencing is disabled";
        using var cluster = new Cluster(1, Dlm);
        Assert.Contains(why, cluster.Node(1).AwaitLine("start dlm: exit code 5"));
        var (code, output) = cluster[1].Try("ocf config check /etc/ocf/cluster.yaml");
        Assert.NotEqual(0, code);
        Assert.Contains(why, output);
    }

    [Fact]
    public void A_daemon_that_Ocf_has_not_started_is_neither_served_nor_adopted()
    {
        using var cluster = new Cluster(1, Dlm, start: false);
        var (_, output) = cluster[1].Try(
            "cp /usr/sbin/corosync-cfgtool dlm_controld; LD_LIBRARY_PATH=$PREFIX/lib/ocf/corosync ./dlm_controld -s");
        Assert.Contains("dlm_controld must be started by Ocf", output);
        cluster[1].Start("cp /bin/sh dlm_controld; LD_PRELOAD=libcpg.so.4 ./dlm_controld -c 'echo runs; read line'")
            .AwaitLine("runs");
        cluster.StartNode(1);
        cluster.Node(1).AwaitLine("dlm_controld runs on Corosync");
    }
}
