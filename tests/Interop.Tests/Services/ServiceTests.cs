using System.Globalization;

namespace Ocf.Tests;

/// <summary>State, elections, votes, barriers and events through libocf. The C programs have the assertions.</summary>
[Slow, Needs(Need.PkgConfig)]
[ReleaseOnly]
public sealed class ServiceTests
{
    [Fact]
    public void Each_service_works_across_nodes_and_refuses_bad_arguments()
    {
        using var cluster = new Cluster();
        foreach (var source in new[] { "state.c", "election.c", "barrier.c", "vote.c", "event.c" })
        {
            var clients = cluster.All.Select(machine => machine.Start(Installed.Compile(source))).ToList();
            // If one fails, the others may wait for it.
            BlockingWait.Until(() => clients.Exists(client => client.HasExited), () => source);
            foreach (var client in clients.OrderBy(client => !client.HasExited)) client.Finish();
        }
    }

    [Fact]
    public void A_user_who_may_only_read_changes_nothing()
    {
        using var cluster = new Cluster(1, "access: {read: nogroup}");
        cluster[1].Run($"setpriv --reuid nobody --regid nogroup --clear-groups {Installed.Compile("rights.c")}");
    }

    [Fact]
    public void Closed_handles_keep_no_descriptors_and_slow_readers_catch_up()
    {
        using var cluster = new Cluster(1);
        cluster[1].Run(Installed.Compile("limits.c"));
    }

    [Fact]
    public void Each_blocking_call_times_out_at_a_frozen_node_and_fails_when_it_dies()
    {
        using var cluster = new Cluster(1);
        var client = cluster[1].Start($"{Installed.Compile("faults.c")} death");
        client.AwaitLine("ready");
        cluster.FreezeNode(1);
        client.WriteLine("");
        client.AwaitLine("timed out");
        cluster.KillNode(1);
        client.Finish();
    }

    [Fact]
    public void A_minority_loses_its_handles_and_keeps_its_session()
    {
        using var cluster = new Cluster();
        var client = cluster[3].Start($"{Installed.Compile("faults.c")} partition");
        client.AwaitLine("ready");
        cluster.Cut(3);
        client.AwaitLine("timed out");
        cluster.Heal();
        client.Finish();
    }

    [Fact, Needs(Need.Python)]
    public void The_samples_follow_the_leader_through_a_partition()
    {
        using var cluster = new Cluster();
        var leader = Installed.Compile($"{Installed.Tree}/samples/c/leader.c");
        Assert.Contains("ocf event create sample", cluster[1].Run(leader, 64));
        var follower = $"LD_LIBRARY_PATH=$PREFIX/lib '{Installed.Tree}/samples/python/follower.py'";
        var (majority, minority) = (cluster[2].Start(follower), cluster[3].Start(follower));
        majority.AwaitLine("snapshot");
        minority.AwaitLine("snapshot");
        var first = cluster[3].Start($"{leader} first");
        var oldToken = AwaitToken(first);
        AwaitLeader(minority, $"{oldToken} first");
        var second = cluster[1].Start($"{leader} second");

        cluster.Cut(3);
        var newToken = AwaitToken(second);
        first.AwaitLine("lost the lead");
        Assert.True(newToken > oldToken);
        AwaitLeader(majority, $"{newToken} second");
        Assert.DoesNotContain("second", minority.Output);

        cluster.Heal();
        AwaitLeader(minority, $"{newToken} second");
        second.Signal("TERM");
        AwaitLeader(majority, $"{AwaitToken(first)} first");

        cluster.KillNode(3);
        Assert.Contains("has ended", first.Finish(1));
        Assert.Contains("[Errno 107]", minority.Finish(1));
    }

    private static ulong AwaitToken(TestProcess leader) =>
        ulong.Parse(leader.AwaitLine("elected").Split(' ')[^1], CultureInfo.InvariantCulture);

    private static void AwaitLeader(TestProcess follower, string text) => BlockingWait.Until(
        () => follower.Output.Contains($"sample/leader = {text}") && follower.Output.Contains($": {text}"),
        follower.ToString);
}
