namespace Ocf.Tests;

[Needs(Need.Namespaces, Need.NetworkTools)]
public sealed class StatusWatchTests
{
    /// <summary>The socket of a killed node is a file at which nothing listens. That of a sorts first.</summary>
    private const string Machine = """
        mount -t tmpfs tmpfs /run; mkdir /run/ocf; ip link set lo up
        echo '{name: one, key-file: key, nodes: {b: {address: 127.0.0.1}}, properties: {fencing-enabled: false}}' > c
        "$0" node keygen key
        touch /run/ocf/b.sock
        "$0" status --watch > watched 2>&1 &
        until grep 'waiting.*b.sock' watched; do sleep 0.1; done
        touch /run/ocf/a.sock
        rm /run/ocf/b.sock
        "$0" node run --config c --node b --data data &
        until grep -e 'Online: \[ b \]' -e a.sock watched; do sleep 0.1; done
        """;

    [Fact]
    public async Task A_watch_stays_with_its_node_when_another_socket_appears()
    {
        using var folder = new TemporaryFolder();
        using var machine = new OcfProgram(
            "unshare", new DirectoryInfo(folder.Path), "--net", "--mount", "--pid", "--fork", "--kill-child",
            "--mount-proc", "sh", "-ec", Machine, OcfProgram.Tested);
        Assert.True(await machine.EndAsync(120) == 0 && machine.Output.Contains("Online: [ b ]"), $"{machine}");
    }
}
