namespace Ocf.Tests;

/// <summary>Programs that are built for Debian's libcpg. Where a test runs on both stacks, Corosync is right.</summary>
[Slow, Needs(Need.Corosync)]
[ReleaseOnly]
public sealed class CpgTests
{
    private const string OverOcf = "env LD_LIBRARY_PATH=$PREFIX/lib/ocf/corosync", OverCorosync = "env";

    [Fact]
    public void Every_function_answers_as_that_of_Corosync()
    {
        const string list = "nm -D --defined-only --format=just-symbols --without-symbol-versions";
        var program = Installed.Compile("cpg-calls.c", "-lcpg");
        using var ocf = new Cluster(1);
        using var corosync = new EitherStack(isCorosync: true, 1).Machines;
        corosync[1].Run($"{list} $(gcc -print-file-name=libcpg.so) > {ocf.Folder}/functions");
        corosync[1].Run($"{program} | tee {ocf.Folder}/expected");
        ocf[1].Run($"{list} $PREFIX/lib/ocf/corosync/libcpg.so.4 | diff functions -");
        ocf[1].Run($"{OverOcf} {program} > found; diff -u expected found");
    }

    [Theory]
    [InlineData(OverOcf)]
    [InlineData(OverCorosync)]
    public void Members_see_one_order_and_the_reason_of_each_change(string stack)
    {
        using var cluster = new EitherStack(stack == OverCorosync, 3).Machines;
        var (outsider, third) = (Start(cluster[1], stack), Join(cluster[3], stack));
        var (first, second) = (Join(cluster[1], stack), Join(cluster[2], stack));
        Assert.Contains("members 1 2 3; left; joined 2/1.", second.Lines);
        first.WriteLine("send 3000 64");
        second.WriteLine("send 30 40000");
        third.WriteLine("send 2 500000");
        Assert.Single(new[] { first, second, third }.Select(each => each.AwaitLine("received 3032,")).Distinct());

        second.WriteLine("leave");
        foreach (var each in new[] { first, second }) each.AwaitLine("members 1 3; left 2/2; joined.");
        Join(cluster[2], stack).Signal("KILL");
        first.AwaitLine("members 1 3; left 2/5; joined.");
        Join(cluster[2], stack).WriteLine("finalize");
        foreach (var each in new[] { first, third, third }) each.AwaitLine("members 1 3; left 2/5; joined.");

        cluster.Cut(3);
        first.AwaitLine("members 1; left 3/3; joined.");
        first.AwaitLine("ring 1 2;"); // dlm_controld needs this order.
        third.AwaitLine("members 3; left 1/3; joined.");
        second.AwaitLine(outsider.AwaitLine("ring 1 2;"));
        third.WriteLine("send 1 64");
        third.AwaitLine("received 3033,");
        cluster.Heal();
        first.AwaitLine("members 1 3; left; joined 3/4.");
        third.AwaitLine("ring 1 2 3;");
    }

    [Theory]
    [InlineData("exit")]
    [InlineData("finalize")]
    [InlineData("leave")]
    [InlineData("pause")]
    public void Accepted_messages_arrive_though_their_sender_never_dispatches(string then)
    {
        using var cluster = new Cluster(1);
        var (receiver, sender) = (Join(cluster[1]), Join(cluster[1]));
        sender.WriteLine($"send 20000 500\nsend 1 {16 << 20}\n{then}");
        receiver.AwaitLine("received 20001,");
    }

    [Fact]
    public void A_node_that_is_too_busy_neither_loses_nor_reorders()
    {
        using var cluster = new Cluster(2, "timing: {token: 30s}");
        var (small, large) = (Join(cluster[2]), Join(cluster[2]));
        var filler = cluster[2].Start($"{OverOcf} {Installed.Compile("cpg-filler.c", "-lcpg")}");
        filler.AwaitLine("joined");
        cluster.FreezeNode(1);
        filler.WriteLine("");
        filler.AwaitLine("full");
        small.WriteLine("send 10000 64");
        large.WriteLine("send 30 100000");
        // On a very slow machine the token runs out first, and n2 goes on alone.
        foreach (var each in new[] { small, large }) each.AwaitLine(line => line is "try again" or "sent");
        cluster.ThawNode(1);
        Assert.Equal(small.AwaitLine("received 10030,"), large.AwaitLine("received 10030,"));
    }

    [Fact]
    public void A_node_that_dies_gives_errors()
    {
        using var cluster = new Cluster(1);
        var (idle, sending, closing) = (Join(cluster[1]), Join(cluster[1]), Join(cluster[1]));
        cluster.FreezeNode(1);
        sending.WriteLine("send 100000 64");
        sending.AwaitLine("try again");
        closing.WriteLine("send 10 64\nfinalize");
        closing.AwaitLine("sent");
        cluster.KillNode(1);
        idle.AwaitLine("error 2");
        sending.AwaitLine("error 2");
        Assert.Equal(1, closing.AwaitExit());
        Assert.Equal("error 2", cluster[1].Run($"{OverOcf} {Member}", 1));
    }

    [Fact]
    public void Rights_and_limits_give_errors()
    {
        using var cluster = new Cluster(1, "access: {read: nogroup}");
        const string user = "setpriv --reuid nobody --clear-groups --regid";
        Assert.Equal("error 11", cluster[1].Run($"{user} daemon {OverOcf} {Member}", 1));
        Assert.Equal("ready\nerror 11", cluster[1].Run($"echo join | {user} nogroup {OverOcf} {Member}", 1));
        var member = Join(cluster[1]);
        Assert.Matches($@"test\s+{member.Id}\s+1 \(10\.78\.0\.1\)", cluster[1].Run($"{OverOcf} corosync-cpgtool"));
        // Corosync accepts and drops such a message, and refuses a second join.
        Assert.Equal("ready\nerror 12", cluster[1].Run($"echo send 1 64 | {OverOcf} {Member}", 1));
        member.WriteLine("leave\njoin");
        member.AwaitLine("joined 1/1.");
        member.WriteLine($"send 1 {(16 << 20) + 1}");
        member.AwaitLine("error 26");
    }

    [Fact]
    public void A_member_that_stops_dispatching_is_removed_without_a_gap()
    {
        using var cluster = new Cluster(1);
        var (stuck, sender) = (Join(cluster[1]), Join(cluster[1]));
        stuck.WriteLine("pause");
        stuck.AwaitLine("paused");
        while (!sender.Lines.Contains("members 1; left 1/5; joined."))
        {
            sender.WriteLine("send 500 32768");
            sender.AwaitLine("received");
        }

        stuck.WriteLine("");
        Assert.Equal("error 2", stuck.AwaitLine("error"));
    }

    private static string Member => Installed.Compile("cpg-member.c", "-lcpg");

    private static TestProcess Start(Machine machine, string stack)
    {
        var member = machine.Start($"{stack} {Member}");
        member.AwaitLine("ready");
        return member;
    }

    private static TestProcess Join(Machine machine, string stack = OverOcf)
    {
        var member = Start(machine, stack);
        member.WriteLine("join");
        member.AwaitLine("members");
        return member;
    }
}
