namespace Ocf.Tests;

/// <summary>The sample of a quorum rule in C, in the packaged node.</summary>
[Slow, Needs(Need.ResourceAgents)]
[ReleaseOnly]
public sealed class QuorumPluginTests
{
    private const string File = "/var/lib/plugins/quorum/storage-side.so";

    private const string Yaml = """
        plugins: {folder: /var/lib/plugins, licenses: [Apache-2.0]}
        components: {quorum: storage-side}
        quorum: {auto-tie-breaker: true}
        """;

    [Fact]
    public void The_rule_decides_a_split_and_leaves_a_draw_to_the_next_rule()
    {
        using var cluster = new Cluster(4, Yaml, start: false);
        foreach (var machine in cluster.All)
        {
            machine.Run(Build(""));
            cluster.StartNode(machine.Number);
        }

        cluster.AwaitQuorum();
        cluster[1].Run("ocf resource create db ocf:heartbeat:Dummy --no-wait");
        cluster.Await(3, "running(db)");
        cluster.Cut(3, 4);
        cluster.AwaitQuorum(3, 4);
        cluster.Await(1, "members(n1) == [n1, n2] and not quorate(n1)");
        Assert.Contains("loses the tie by the plug-in 'storage-side'", cluster[1].Try("ocf status").Output);

        cluster.Heal();
        cluster.AwaitQuorum();
        // The node runs a copy.
        cluster[1].Run($": > {File}");
        cluster.Cut(2, 4);
        cluster.AwaitQuorum(1, 3);
        cluster.Await(4, "members(n4) == [n2, n4] and not quorate(n4)");
    }

    [Fact]
    public void A_wrong_file_is_refused_with_the_reason()
    {
        (string Fault, string Reason)[] cases =
        [
            ($"rm {File}", "there is no plug-in"),
            ($"echo text > {File}", "is not a 64-bit shared object"),
            ($"truncate --size 5000 {File}", "is truncated"),
            ($"chmod g+w {File}", $"run: chmod go-w {File}"),
            ($"chown nobody {File}", "it must be root's"),
            (Build("s/ocf_plugin_describe/other/"), "it must define ocf_plugin_describe()"),
            (Build("s/{OCF_PLUGIN_ABI/{2/"), "was built for plug-in ABI 2, and this program has ABI 1"),
            (Build("s/return &plugin/return abi == 1 ? 0 : \\&plugin/"), "refuses this program"),
            (Build("s/\"storage-side\"/0/"), "must set name, license and break_tie"),
            (Build("s/storage-side/other/"), "holds the component 'quorum: other'"),
            (Build("s/Apache-2.0/MIT/"), "is under the licence 'MIT'"),
            (Build("s/int lead =/int absent(void), lead = absent() +/"), "cannot be loaded: undefined symbol: absent"),
        ];
        using var cluster = new Cluster(2, Yaml, start: false);
        foreach (var (fault, reason) in cases)
        {
            cluster[1].Run($"{Build("")}; {fault}");
            var (exitCode, output) = cluster[1].Try("ocf node run --config /etc/ocf/cluster.yaml --node n1");
            Assert.True(exitCode is > 0 and < 128 && output.Contains(reason, StringComparison.Ordinal), output);
            Assert.Contains("cluster.yaml:", output);
        }
    }

    private static string Build(string edit) => $"""
        mkdir -p $(dirname {File}); rm -f {File}
        sed '{edit}' '{Installed.Tree}/samples/c/plugin/storage-side.c' |
            gcc -std=c99 -Wall -Wextra -Werror -shared -fPIC -I$PREFIX/include -xc - -o {File}
        """;
}
