using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>
/// The real cluster of the manual, set up as it says, each node on a machine with the address named there.
/// </summary>
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents)]
[Slow]
public sealed partial class DocumentedClusterTests : IDisposable
{
    /// <summary>Runs in namespaces of its own, which end with it. All machines hang on one wire.</summary>
    private const string Machines = """
        set -eu
        ocf=$1
        mount -t tmpfs tmpfs /run
        mkdir -p /var/lib/ocf && mount -t tmpfs tmpfs /var/lib/ocf
        ip link add wire type bridge
        ip link set wire up
        sed -n 's/^  \([a-z]*\): {address: \([0-9.]*\)}$/\1 \2/p' cluster.yaml | while read -r node address; do
            ip netns add "$node"
            ip link add "w-$node" type veth peer name eth0 netns "$node"
            ip link set "w-$node" master wire up
            ip -n "$node" link set lo up
            ip -n "$node" link set eth0 up
            ip -n "$node" address add "$address/24" dev eth0
            ip netns exec "$node" "$ocf" node run --config cluster.yaml 2> "$node.log" < /dev/null &
        done
        until "$ocf" status 2> /dev/null | grep -q 'vip.*Started'; do sleep 0.2; done
        for node in alice bob carol; do echo "$node: $("$ocf" status --socket "/run/ocf/$node.sock" | grep vip)"; done
        "$ocf" resource move vip bob
        "$ocf" why vip bob
        "$ocf" status | grep 'vip.*Started'
        ip -n bob address show dev eth0 | grep -o 10.0.0.100
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task It_runs_as_the_page_says()
    {
        var page = await File.ReadAllTextAsync(Page());
        await File.WriteAllTextAsync(_folder.At("cluster.yaml"), Configuration().Match(page).Groups[1].Value);
        await File.WriteAllTextAsync(_folder.At("machines"), Machines);
        foreach (var command in new[] { "node keygen cluster.key", "config check cluster.yaml" })
        {
            Assert.Contains("./ocf " + command, page);
            using var program = new OcfProgram(new DirectoryInfo(_folder.Path), command.Split(' '));
            Assert.Equal(0, await program.EndAsync(90));
        }

        var seen = await RunMachinesAsync();
        foreach (var node in new[] { "alice", "bob", "carol" })
            Assert.Matches($"{node}: .*vip.*Started (alice|bob|carol)\n", seen);
        Assert.EndsWith(
            "move vip bob: done\nbob runs it, score INFINITY\n"
            + "  * vip\t(ocf:heartbeat:IPaddr2):\t Started bob\n10.0.0.100\n",
            seen);
    }

    private async Task<string> RunMachinesAsync()
    {
        var start = new ProcessStartInfo("/usr/bin/timeout")
        {
            RedirectStandardOutput = true,
            WorkingDirectory = _folder.Path,
        };
        foreach (var argument in "180 unshare -n -m -p -f --kill-child --mount-proc bash machines".Split(' '))
            start.ArgumentList.Add(argument);
        start.ArgumentList.Add(Path.Combine(AppContext.BaseDirectory, "ocf"));
        start.Environment["DOTNET_ROOT"] =
            Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."));
        using var machines = Process.Start(start) ?? throw new InvalidOperationException("timeout does not start");
        var output = await machines.StandardOutput.ReadToEndAsync();
        await machines.WaitForExitAsync();
        return output;
    }

    private static string Page()
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "Ocf.sln"))) folder = Path.GetDirectoryName(folder) ?? "";
        return Path.Combine(folder, "docs/start/concepts.md");
    }

    [GeneratedRegex("```yaml\n(name: .*?)```", RegexOptions.Singleline)]
    private static partial Regex Configuration();
}
