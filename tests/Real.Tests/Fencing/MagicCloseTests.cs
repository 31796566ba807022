using System.Runtime.InteropServices;
using System.Text;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>A watchdog must outlive the process of its node. A plain file stands for the device.</summary>
public sealed class MagicCloseTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(0x8180, "timer", "0", true)]
    [InlineData(0x8080, "timer", "0", false)]
    [InlineData(0x8080, "timer", "1", true)]
    [InlineData(0x8080, "another", "1", false)]
    [InlineData(0, "IPMI", "0", true)]
    public void A_driver_that_a_close_would_stop_is_refused(int options, string identity, string nowayout, bool isUsed)
    {
        using var watchdog = Driver(options, identity, nowayout);
        var reply = Do(watchdog, PowerAction.KeepOn);
        Assert.Equal(isUsed ? PowerOutcome.On : PowerOutcome.Failed, reply.Outcome);
        Assert.Equal(!isUsed, reply.Reason.Contains("WDIOF_MAGICCLOSE"));
    }

    [Fact]
    public void A_reset_cannot_be_taken_back()
    {
        using var watchdog = Driver(0x8180, "timer", "0");
        foreach (var action in (PowerAction[])[PowerAction.Off, PowerAction.KeepOn, PowerAction.On])
            Assert.Equal(PowerOutcome.Off, Do(watchdog, action).Outcome);
        Assert.Equal(0, new FileInfo(_folder.At("watchdog")).Length);
    }

    [Fact]
    public void The_watchdog_of_an_earlier_process_can_be_stopped()
    {
        using var watchdog = Driver(0x8180, "timer", "0");
        Assert.Equal(PowerOutcome.On, Do(watchdog, PowerAction.On).Outcome);
        Assert.Equal("V", File.ReadAllText(_folder.At("watchdog")));
    }

    [Theory]
    [InlineData(false, "V")]
    [InlineData(true, "")]
    public void A_refused_device_is_stopped_unless_others_rely_on_it(bool isRunning, string written)
    {
        using var watchdog = Driver(0x8080, "timer", "0");
        Assert.Equal(PowerOutcome.Failed, Do(watchdog, PowerAction.KeepOn, isRunning).Outcome);
        Assert.Equal(written, File.ReadAllText(_folder.At("watchdog")));
    }

    private PowerReply Do(HardwareWatchdog watchdog, PowerAction action, bool isRunning = false)
    {
        var device = new FencingDevice(0, "w", FencingDevice.WatchdogAgent, default, [], TimeSpan.FromSeconds(8), []);
        var call = new PowerCall(1, device, default, action, device.Timeout) { IsRunning = isRunning };
        return watchdog.Execute(call, _folder.At("watchdog"));
    }

    private HardwareWatchdog Driver(int options, string identity, string nowayout)
    {
        File.WriteAllText(_folder.At("watchdog"), "");
        Directory.CreateDirectory(_folder.At("watchdog0"));
        File.WriteAllText(_folder.At("watchdog0/identity"), "timer\n");
        File.WriteAllText(_folder.At("watchdog0/nowayout"), $"{nowayout}\n");
        return new HardwareWatchdog(Control, _folder.Path);

        int Control(int descriptor, nuint request, ref int value)
        {
            if (request != 0x80285700) return 0;
            value = options;
            Encoding.UTF8.GetBytes(identity, MemoryMarshal.AsBytes(MemoryMarshal.CreateSpan(ref value, 10)[2..]));
            return 0;
        }
    }
}
