namespace Ocf.Tests;

/// <summary><c>ocf/lock.h</c> and its sample.</summary>
[Slow, Needs(Need.PkgConfig)]
[ReleaseOnly]
public sealed class LockTests
{
    [Fact]
    public void The_calls_follow_the_header_also_when_the_node_freezes_or_dies()
    {
        using var cluster = new Cluster(1);
        var client = cluster[1].Start(Installed.Compile("lock_calls.c"));
        client.AwaitLine("freeze");
        cluster.FreezeNode(1);
        client.WriteLine("");
        client.AwaitLine("thaw");
        cluster.ThawNode(1);
        client.AwaitLine("kill");
        cluster.KillNode(1);
        client.Finish();
    }

    [Fact]
    public void The_sample_passes_its_value_on_and_loses_its_lock_in_a_minority()
    {
        var sample = Installed.Compile($"{Installed.Tree}/samples/c/lock.c") + " baton";
        using var cluster = new Cluster();
        var first = cluster[1].Start(sample);
        first.AwaitLine("granted");
        var second = cluster[2].Start(sample);
        Assert.EndsWith($"value 'from process {first.Id}'", second.AwaitLine("granted"));
        first.Finish();
        cluster.Cut(2);
        cluster[3].Start(sample).AwaitLine("granted");
        Assert.Contains("lost: No locks available", second.Finish(1));
    }
}
