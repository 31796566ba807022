namespace Ocf.Tests;

/// <summary>libquorum, libvotequorum, libcmap and libcfg, under Debian's tools and headers.</summary>
[Slow, Needs(Need.Corosync)]
[ReleaseOnly]
public sealed class CorosyncToolTests
{
    private const string OnOcf = "env LD_LIBRARY_PATH=$PREFIX/lib/ocf/corosync";

    [Theory, Needs(Need.Compiler, Need.Dpkg)]
    [InlineData("libquorum.so.5")]
    [InlineData("libvotequorum.so.8")]
    [InlineData("libcmap.so.4")]
    [InlineData("libcfg.so.7")]
    public void A_library_exports_what_Debians_does(string name)
    {
        const string list = "nm -D --defined-only --format=just-symbols --without-symbol-versions";
        Assert.Equal(
            Installed.Run($"{list} $(gcc -print-file-name={name})"),
            Installed.Run($"{list} {Installed.Prefix}/lib/ocf/corosync/{name}"));
    }

    [Fact]
    public void The_addresses_of_a_node_are_those_that_the_cluster_uses_whatever_the_resolver_says()
    {
        const string nodes = "nodes: {n1: {address: first}, n2: {address: second}}\nquorum: {two-node: true}";
        using var cluster = new Cluster(2, nodes, start: false);
        cluster[1].Run(@"printf '127.0.1.1 first\n10.78.0.1 first\n10.78.0.2 second\n' >> /etc/hosts");
        cluster[2].Run(@"printf '10.78.0.1 first\n10.78.0.2 second\n' >> /etc/hosts");
        cluster.StartNode(1);
        cluster.StartNode(2);
        cluster.AwaitQuorum();
        cluster[1].Run("kept=$(grep -v second /etc/hosts); echo \"$kept\" > /etc/hosts");
        Assert.Equal("10.78.0.1", cluster[1].Run($"{OnOcf} corosync-cfgtool -a 1").Trim());
        Assert.Equal("10.78.0.2", cluster[1].Run($"{OnOcf} corosync-cfgtool -a 2").Trim());
    }

    [Fact]
    public void Clients_follow_a_partition_and_get_errors_from_a_killed_node()
    {
        var program = Installed.Compile("tracker.c", "-lquorum -lvotequorum -lcmap -lcfg");
        using var cluster = new Cluster(yaml: """
            nodes: {n1: {address: 10.78.0.1}, n2: {address: 10.78.0.2}, n3: {address: 10.78.0.3, number: 6}}
            access: {read: nogroup}
            """);
        var tracker = cluster[3].Start($"{OnOcf} {program}");
        var monitor = cluster[1].Start($"{OnOcf} stdbuf -oL corosync-quorumtool -m");
        tracker.AwaitLine("quorate 1 2 7.");
        monitor.AwaitLine("Total votes:      3");
        Assert.Matches(
            @"(?s)Node ID: +7.*Quorate: +Yes.*Expected votes: +3.*Quorum: +2.*2 +1 n2\s+7 +1 n3 \(local\)",
            cluster[3].Run($"{OnOcf} corosync-quorumtool"));
        Assert.Contains("7          1 10.78.0.3", cluster[1].Run($"{OnOcf} corosync-quorumtool -l -i"));
        Assert.Contains("nodelist.node.2.ring0_addr (str) = 10.78.0.3", cluster[1].Run($"{OnOcf} corosync-cmapctl"));
        var keys = cluster[1].Run($"setpriv --reuid nobody --regid nogroup --clear-groups {OnOcf} corosync-cmapctl");
        Assert.Contains("nodelist.node.2.nodeid (u32) = 7", keys);
        Assert.DoesNotContain("ring0_addr", keys);

        cluster.Cut(3);
        tracker.AwaitLine("blocked 7.");
        monitor.AwaitLine("Total votes:      2");
        Assert.Contains("2 Activity blocked", cluster[3].Run($"{OnOcf} corosync-quorumtool", 2));
        var links = cluster[1].Await($"{OnOcf} corosync-cfgtool -s", "7:\tdisconnected");
        Assert.Matches(@"(?s)addr\s+= 10.78.0.1.*2:\sconnected", links);
        cluster.Heal();
        tracker.AwaitLine("members 1 2 7; joined ");
        tracker.AwaitLine("quorate 1 2 7.");
        cluster.StopNode(2);
        tracker.AwaitLine("members 1 7; joined; left 2.");

        cluster.KillNode(3);
        tracker.Finish();
        Assert.Contains("Cannot initialize", cluster[3].Run($"{OnOcf} corosync-quorumtool", 1));
    }
}
