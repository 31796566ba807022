namespace Ocf.Tests;

/// <summary>
/// FE2, FE4: two nodes with kernels of their own, whose power is switched over IPMI. The emulation takes minutes, so
/// the test runs with <c>-explicit on</c> only.
/// </summary>
public sealed class GuestPairTests(ITestOutputHelper output)
{
    [Fact(Explicit = true), Trait("run", "on-request")]
    public async Task A_frozen_machine_is_switched_off_by_its_board_before_its_resource_is_taken_over()
    {
        using var folder = new TemporaryFolder();
        var runtime = Environment.GetEnvironmentVariable("DOTNET_ROOT") ?? "/usr/share/dotnet";
        // Without a script it only fetches the kernel, which cannot be done from the namespace below.
        using (var fetch = new OcfProgram(Beside.Me("machine.sh"), new DirectoryInfo("/"), folder.Path))
            Assert.Equal(0, await fetch.EndAsync(600));
        using var guests = new OcfProgram(
            "/usr/bin/unshare", new DirectoryInfo("/"), "--net", "--pid", "--fork", "--kill-child", "--mount-proc",
            Beside.Me("guests.sh"), OcfProgram.Managed, runtime, folder.Path);
        await guests.EndAsync(3000);
        output.WriteLine($"{guests}");
        Assert.Contains("n1: Chassis Power is off; n2: Chassis Power is on", guests.Output);
        Assert.Contains("fencing n1 confirmed", File.ReadAllText(folder.At("2/console")).Split("start app")[0]);
    }
}
