namespace Ocf.Tests;

/// <summary>
/// What needs a kernel of its own. The emulation takes minutes, so these tests run with <c>-explicit on</c> only.
/// </summary>
[ReleaseOnly]
[Needs(Need.Root, Need.Qemu)]
public sealed class VirtualMachineTests(ITestOutputHelper output) : IDisposable
{
    private static readonly string Runtime = Environment.GetEnvironmentVariable("DOTNET_ROOT") ?? "/usr/share/dotnet";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>Two machines, whose power is switched over IPMI.</summary>
    [Fact]
    public async Task A_frozen_machine_is_switched_off_by_its_board_before_its_resource_is_taken_over()
    {
        // Without a script it only fetches the kernel, which cannot be done from the namespace below.
        using (var fetch = new OcfProgram(Beside.Me("machine.sh"), new DirectoryInfo("/"), _folder.Path))
            Assert.Equal(0, await fetch.EndAsync(600));
        using var guests = new OcfProgram(
            "/usr/bin/unshare", new DirectoryInfo("/"), "--net", "--pid", "--fork", "--kill-child", "--mount-proc",
            Beside.Me("guests.sh"), OcfProgram.Tested, Runtime, _folder.Path);
        await guests.EndAsync(3000);
        output.WriteLine($"{guests}");
        Assert.Contains("n1: Chassis Power is off; n2: Chassis Power is on", guests.Output);
        Assert.Contains("fencing n1 confirmed", File.ReadAllText(_folder.At("2/console")).Split("start app")[0]);
    }

    /// <summary>Debian's <c>fence_scsi</c>, unmodified, against the kernel's iSCSI target.</summary>
    [Fact]
    public async Task A_frozen_node_cannot_write_to_the_shared_disk_until_it_has_stopped_its_resource()
    {
        Assert.True(File.Exists("/sbin/iscsistart"), "install open-iscsi and sg3-utils");
        var console = await RunAsync("scsi.sh", Beside.Me("../../../artifacts/guest/storage"));
        Assert.Contains("before the freeze: alice writes, bob writes", console);
        Assert.Contains("after the failover: alice is refused, bob writes", console);
        Assert.Contains("after alice has stopped the resource: alice writes, bob writes", console);
    }

    [Fact]
    public async Task A_node_is_a_service_of_systemd_and_manages_another_service()
    {
        Assert.True(File.Exists("/lib/systemd/systemd"), "install systemd");
        var console = await RunAsync("systemd.sh");
        Assert.Contains("after the start the service is active, with Restart=no", console);
        Assert.Contains("tasks: infinity, lockable memory: unlimited", console);
        Assert.Matches(@"VmLck:\s+[1-9]", console);
        Assert.Contains("the monitor of a service in auto-restart ends with 1", console);
        Assert.Contains("after its crash the service is active", console);
        Assert.Contains("a crash of the node leaves both resources running", console);
        Assert.Contains("a restart under maintenance leaves both resources running", console);
        Assert.Contains("the node and its dependencies were: deactivating active active", console);
        Assert.Contains("after the stop the service has Restart=always", console);
        Assert.Contains("the node has left with success, and these still run: [0 ]", console);
    }

    /// <returns>What the machine has printed until it ended.</returns>
    private async Task<string> RunAsync(string script, params string[] more)
    {
        using var machine = new OcfProgram(
            Beside.Me("machine.sh"), new DirectoryInfo("/"),
            [_folder.Path, Beside.Me(script), OcfProgram.Tested, Runtime, .. more]);
        await machine.EndAsync(3300);
        var console = await File.ReadAllTextAsync(_folder.At("console"));
        output.WriteLine($"{machine}{console}");
        return console;
    }
}
