using System.Diagnostics;

namespace Ocf.Tests;

/// <summary>A daemon on a machine of its own, whose addresses, name services and limits are as after a boot.</summary>
public sealed class HostTroubleTests : IDisposable
{
    private const string Address = "192.0.2.7";
    private const string AddAddress = $"ip addr add {Address}/24 dev lo";

    private readonly TemporaryFolder _folder = new();

    public HostTroubleTests()
    {
        _folder.Script("ocf/resource.d/test/still", $$"""
            case $1 in
                monitor) [ -e {{Running}} ] || exit 7 ;;
                start) ulimit -Sn > {{_folder.At("limit")}}; touch {{Running}} ;;
                stop) rm -f {{Running}} ;;
            esac
            """);
        Real.ClusterKey.Create(_folder.At("key"));
        File.WriteAllText(_folder.At("hosts"), "127.0.0.1 localhost\n");
        File.WriteAllText(_folder.At("nsswitch"), "hosts: files\ngroup: files\npasswd: files\n");
    }

    private string Running => _folder.At("running");

    private string Socket => _folder.At("s");

    public void Dispose() => _folder.Dispose();

    [Theory, Slow, Needs(Need.Namespaces)]
    [InlineData(Address, "only", AddAddress)]
    [InlineData(Address, "other", AddAddress)]
    [InlineData("only.test", "only", $"{AddAddress}; echo {Address} only.test >> /etc/hosts")]
    public async Task A_node_waits_for_an_address_that_comes_late(string address, string machine, string remedy)
    {
        using var node = StartNode($"hostname {machine}", address);
        await node.UntilLoggedAsync("waiting for an address");
        await RunBesideAsync(node, remedy);
        await UntilServesAsync(node);
    }

    [Fact, Slow, Needs(Need.Namespaces)]
    public async Task A_node_that_waits_for_its_address_can_be_stopped()
    {
        using var node = StartNode("hostname only", Address);
        await node.UntilLoggedAsync($"no interface of this machine has the address {Address}");
        node.Interrupt();
        Assert.Equal(0, await node.EndAsync(90));
    }

    [Fact, Slow, Needs(Need.Namespaces)]
    public async Task An_arbiter_waits_for_its_address_and_makes_its_socket_again()
    {
        using var arbiter = Start("true", "arbiter", "run", "--data", "data", "--address", Address);
        await arbiter.UntilLoggedAsync("waiting for an address");
        await RunBesideAsync(arbiter, AddAddress);
        await arbiter.UntilLoggedAsync("with fingerprint");
        File.Delete(_folder.At("data/control.sock"));
        await arbiter.UntilLoggedAsync("is made again");
        using var status = await OcfProgram.RunAsync(90, "arbiter", "status", "--data", _folder.At("data"));
        Assert.Contains(Address, status.Output);
    }

    [Fact, Slow, Needs(Need.Namespaces)]
    public async Task A_node_listens_at_the_address_of_its_host_name_and_not_on_a_bridge()
    {
        using var node = StartNode(
            $"hostname only; {AddAddress}; echo {Address} only >> /etc/hosts; ip link add docker0 up type bridge; "
            + "ip addr add 172.17.0.1/16 dev docker0",
            "only");
        await UntilServesAsync(node);
        Assert.Contains($"{Address}:5415", await RunBesideAsync(node, "ss -Hlun"));
    }

    [Fact, Slow, Needs(Need.Namespaces)]
    public async Task A_node_starts_and_ends_while_its_directory_service_hangs()
    {
        using var node = StartNode(
            "hostname only; mkfifo hangs; mount --bind hangs /etc/group; mount --bind hangs /etc/passwd",
            "127.0.0.1", "access: {read: daemon}");
        await UntilServesAsync(node);
        await node.UntilLoggedAsync("the directory service does not answer");
        node.Interrupt();
        Assert.Equal(0, await node.EndAsync(90));
    }

    /// <summary>The first limit is that of a unit of systemd, with a hard limit that any machine allows.</summary>
    [Theory, Slow, Needs(Need.Namespaces)]
    [InlineData("1024:4096", 1100, false)]
    [InlineData("1024:1024", 1100, true)]
    public async Task Clients_leave_the_node_descriptors_for_its_agents(string limit, int wanted, bool isRefused)
    {
        using var node = StartNode($"hostname only; prlimit --pid $$ --nofile={limit}", "127.0.0.1");
        await UntilServesAsync(node);
        Assert.Equal("1024\n", await File.ReadAllTextAsync(_folder.At("limit")));
        var clients = new List<RawClient>();
        Hosting.ClientTold? told = null;
        while (clients.Count < wanted && told?.Status is null or Hosting.ClientStatus.Answered)
        {
            clients.Add(await LocalNode.ConnectAsync(Socket));
            await clients[^1].AskAsync(7, new Groups.JoinGroup($"g{clients.Count}", "", true));
            told = await clients[^1].ReceiveAsync();
            Assert.Equal(7UL, told?.Call);
        }

        Assert.Equal(isRefused, told?.Why.Contains("raise LimitNOFILE"));
        node.Interrupt();
        Assert.Equal(0, await node.EndAsync(90));
        Assert.False(File.Exists(Running));
        foreach (var client in clients) client.Dispose();
    }

    private static async Task<string> RunBesideAsync(OcfProgram daemon, string script)
    {
        using var shell = Process.Start(
            new ProcessStartInfo("nsenter", ["-t", $"{daemon.Id}", "-n", "-m", "sh", "-ec", script])
            {
                RedirectStandardOutput = true,
            });
        Assert.NotNull(shell);
        var output = await shell.StandardOutput.ReadToEndAsync();
        await shell.WaitForExitAsync();
        Assert.Equal(0, shell.ExitCode);
        return output;
    }

    private async Task UntilServesAsync(OcfProgram node)
    {
        await Polling.UntilAsync(() => File.Exists(Running) || node.HasExited, "the resource is started");
        Assert.False(node.HasExited, node.ToString());
    }

    private OcfProgram StartNode(string setUp, string address, string more = "")
    {
        File.WriteAllText(_folder.At("cluster.yaml"), $$"""
            name: alone
            key-file: key
            nodes:
              only: {address: {{address}}}
            properties: {fencing-enabled: false}
            resources: [{id: still, agent: "ocf:test:still"}]
            {{more}}
            """);
        return Start(
            setUp, "node", "run", "--config", "cluster.yaml", "--data", "data", "--socket", Socket, "--agents", "ocf",
            "--no-realtime");
    }

    private OcfProgram Start(string setUp, params string[] arguments) => new(
        "unshare", new DirectoryInfo(_folder.Path),
        [
            "--net", "--mount", "--uts", "sh", "-ec",
            "ip link set lo up; mount --bind hosts /etc/hosts; mount --bind nsswitch /etc/nsswitch.conf; "
            + $"{setUp}; exec \"$@\"",
            "sh", OcfProgram.Tested, .. arguments,
        ]);
}
