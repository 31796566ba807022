namespace Ocf.Tests;

[Slow, Needs(Need.Root, Need.Corosync, Need.PkgConfig)]
[ReleaseOnly]
public sealed class LibocfSampleTests
{
    private static readonly Lazy<string> Samples = new(() => Installed.Run($"""
        cd {Installed.NewFolder()}; cp -R '{Installed.Tree}'/samples/c/. .
        PKG_CONFIG_PATH={Installed.Prefix}/lib/pkgconfig \
            make -sB CFLAGS='-Wall -Wextra -Werror' LDFLAGS=-Wl,-rpath,{Installed.Prefix}/lib
        pwd
        """));

    [Theory, InlineData(false), InlineData(true)]
    public void The_same_binaries_pass_through_partition_merge_and_death(bool isCorosync)
    {
        using var stack = new EitherStack(isCorosync, 3);
        var (members, chats) = (StartAll("members"), StartAll("chat"));
        stack.Start(1, $"{Installed.Compile("calls.c")} many_readers").Finish();
        var draft = stack.Start(1, $"{Samples.Value}/draft");
        var minority = stack.Start(3, $"{Installed.Compile("calls.c")} minority");
        AwaitOneView(members);
        BlockingWait.Until(() => members.All(each => each.Lines.Contains("quorum yes")), () => "quorum");
        Talk(chats, "1 2 3", "before");
        draft.AwaitLine("size=3 gone=0 joined=3");
        minority.AwaitLine("ready");

        stack.Machines.Cut(3);
        members[0].AwaitLine("left=[n3:3]");
        members[2].AwaitLine("not-primary size=1");
        draft.AwaitLine("size=2 gone=1 joined=0");
        chats[0].AwaitLine("3 is lost");
        Talk(chats[..2], "1 2", "majority");
        Talk(chats[2..], "3", "minority");
        minority.Finish();

        stack.Machines.Heal();
        AwaitOneView(members);
        // A busy Corosync may drop a healthy node during the merge, and reports it as gone and joined in one event.
        draft.AwaitLine(isCorosync ? "size=3 gone=" : "size=3 gone=0");
        Talk(chats, "1 2 3", "after");
        Assert.DoesNotContain("minority", chats[0].Output);
        Assert.DoesNotContain("majority", chats[2].Output);

        chats[1].Signal("KILL");
        chats[0].AwaitLine("2 has died");
        chats[2].Finish();
        chats[0].AwaitLine("3 has left");

        foreach (var daemon in stack.Daemons) daemon.Signal("KILL");
        Assert.All([.. members, chats[0], draft], each => Assert.Equal(1, each.AwaitExit()));
        Assert.All([chats[0], draft], each => Assert.Contains("not connected", each.Output));
        Assert.All(members, each => Assert.Contains("evicted size=0", each.Output));
        Assert.Matches("(?s)quorum yes.*quorum no.*quorum yes.*quorum unknown", members[2].Output);

        TestProcess[] StartAll(string name) =>
            [.. stack.Machines.All.Select(each => stack.Start(each.Number, $"{Samples.Value}/{name}"))];
    }

    [Fact]
    public void A_session_ends_on_a_frozen_node_and_lasts_on_an_idle_one()
    {
        using var cluster = new Cluster(2);
        var idle = cluster[2].Start($"{Installed.Compile("calls.c")} idle");
        var members = cluster[1].Start($"{Samples.Value}/members");
        members.AwaitLine("quorum yes");
        cluster.FreezeNode(1);
        Assert.Matches("(?s)quorum unknown.*frozen; close this session", members.Finish(1));
        idle.Finish();
    }

    private static void AwaitOneView(TestProcess[] members) => BlockingWait.Until(
        () => members.Select(LastView).Distinct().ToList() is [var view] && view.StartsWith("3 "),
        () => string.Join('\n', members.Select(LastView)));

    private static string LastView(TestProcess members) =>
        members.Lines.LastOrDefault(line => line.Contains("size="))?.Split(["size=", "joined="], default)[1] ?? "";

    /// <summary>All send at once, and must receive one order.</summary>
    private static void Talk(TestProcess[] chats, string nodes, string word)
    {
        const int count = 20;
        foreach (var chat in chats) chat.AwaitLine($"members [{nodes}]");
        for (var i = 0; i < count * chats.Length; i++) chats[i % chats.Length].WriteLine($"{word} {i}");
        var orders = Array.ConvertAll(
            chats, chat => Enumerable.Range(0, count * chats.Length).Select(_ => chat.AwaitLine(word)).ToList());
        Assert.Distinct(orders[0]);
        Assert.All(orders, order => Assert.Equal(orders[0], order));
    }
}
