using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class PresenceWatchTests
{
    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("::")]
    public async Task A_port_is_gone_when_its_listener_is_although_a_connection_lasts(string address)
    {
        if (address == "::") TestMachine.Require(Need.Ipv6);
        using var listener = new TcpListener(IPAddress.Parse(address), 0);
        if (address == "::") listener.Server.DualMode = true;
        listener.Start();
        var port = ((IPEndPoint)listener.LocalEndpoint).Port;
        using var client = new TcpClient("127.0.0.1", port);
        using var accepted = await listener.AcceptSocketAsync(TestContext.Current.CancellationToken);
        await AssertNoticesAsync(PresenceWatch.ForPort(port), listener.Stop);
    }

    [Fact]
    public async Task A_file_is_missed_only_after_it_was_there()
    {
        using var folder = new TemporaryFolder();
        using var never = PresenceWatch.ForFile(folder.At("never")).Start(() => { });
        File.WriteAllText(folder.At("file"), "");
        await AssertNoticesAsync(PresenceWatch.ForFile(folder.At("file")), () => File.Delete(folder.At("file")));
        Assert.False(never.IsOver);
    }

    [Fact]
    [Needs(Need.Cgroups)]
    public async Task A_control_group_is_gone_with_its_last_process()
    {
        var group = Cgroup.Current?.GetChild($"ocf-test-{Guid.NewGuid():N}");
        Assert.True(group?.TryCreate());
        try
        {
            using var service = Process.Start("sleep", "300");
            File.AppendAllText($"{group!.Folder}/cgroup.procs", $"{service.Id}");
            var name = File.ReadLines($"/proc/{service.Id}/cgroup").Last()["0::".Length..];
            await AssertNoticesAsync(PresenceWatch.ForCgroup(name), service.Kill);
        }
        finally
        {
            await group!.KillAsync();
        }
    }

    private static async Task AssertNoticesAsync(PresenceWatch watch, Action end)
    {
        var ended = false;
        using var begun = watch.Start(() => Volatile.Write(ref ended, true));
        await Polling.UntilAsync(() => watch.HasBeenSeen, "it is seen", 60);
        Assert.False(watch.IsOver);
        end();
        await Polling.UntilAsync(() => Volatile.Read(ref ended), "its end is noticed", 60);
    }
}
