namespace Ocf.Tests;

/// <summary>Each loss ends the job with a reason, and leaves no process and no key.</summary>
[Slow, Needs(Need.Procps, Need.ResourceAgents)]
[ReleaseOnly]
public sealed class MpiLossTests(MpiCluster cluster) : IClassFixture<MpiCluster>
{
    private Cluster Nodes => cluster.Nodes;

    [Fact]
    public void A_rank_is_killed()
    {
        var job = cluster.StartIdleJob();
        Nodes[3].Run($"kill -KILL {Nodes[3].Await("pgrep -xf 'sleep 8888'")}");
        AssertEnds(job, 9, "rank 2 on n3 was killed by signal 9");
    }

    [Fact]
    public void The_command_is_killed()
    {
        cluster.StartIdleJob().Signal("KILL");
        cluster.AwaitNoJob();
    }

    [Fact]
    public void A_launcher_is_killed_and_without_launchers_MPI_is_off()
    {
        var job = cluster.StartIdleJob();
        cluster.Launcher(3).Signal("KILL");
        AssertEnds(job, 102, "the launcher on n3 was lost");
        cluster.Launcher(1).Signal("TERM");
        cluster.Launcher(2).Signal("TERM");
        Nodes[1].Await("! ocf state list cluster/mpi/ | grep launchers");
        Assert.Contains("systemctl enable --now ocf-mpi", Nodes[1].Run("ocf mpi run true", 69));
    }

    [Fact]
    public void A_launcher_hangs()
    {
        var n1 = cluster.Ready();
        cluster.Launcher(3).Signal("STOP");
        var job = n1.Start("ocf mpi run --timeout 3 touch started");
        job.AwaitExit();
        cluster.Launcher(3).Signal("CONT");
        AssertEnds(job, 124, "in time");
        n1.Run("test ! -e started");
    }

    [Theory]
    [InlineData(1, "the local node has stopped")]
    [InlineData(3, "node n3 was lost")]
    public void A_daemon_is_killed(int node, string reason)
    {
        var job = cluster.StartIdleJob();
        Nodes.KillNode(node);
        AssertEnds(job, 102, reason);
        Nodes.StartNode(node);
    }

    [Fact]
    public void A_daemon_freezes()
    {
        var job = cluster.StartIdleJob();
        Nodes.FreezeNode(1);
        AssertEnds(job, 102, "the local node has not answered");
        Nodes.ThawNode(1);
    }

    [Fact]
    public void A_machine_loses_power()
    {
        var job = cluster.StartIdleJob();
        Nodes[3].PowerOff();
        AssertEnds(job, 102, "node n3 was lost");
        Nodes.StartNode(3);
    }

    [Fact]
    public void A_partition_ends_the_job_on_both_sides()
    {
        var job = cluster.StartIdleJob();
        Nodes.Cut(1);
        AssertEnds(job, 102, "node n2 was lost");
        Nodes.Heal();
    }

    private void AssertEnds(TestProcess job, int exitCode, string reason)
    {
        Assert.Contains(reason, job.Finish(exitCode));
        cluster.AwaitNoJob();
    }
}
