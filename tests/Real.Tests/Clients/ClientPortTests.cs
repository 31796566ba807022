using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class ClientPortTests
{
    /// <summary>X10.</summary>
    [Fact]
    public async Task Requests_wait_while_a_component_is_congested()
    {
        using var local = new LocalNode().Start();
        var busy = new Busy();
        var stack = Composition.Build(local.Node.Configuration, default, (_, _) => busy);
        var port = new ClientPort(_ => { }, call => call(), local.Node.Pump.Poller, Composition.Codec, stack);
        for (var i = 1; i < ProgramCalls.MaxOpen; i++) await port.AdmitAsync(default);
        var waiting = port.AdmitAsync(default).AsTask();
        await Task.Delay(50);
        Assert.False(waiting.IsCompleted);
        busy.IsCongested = false;
        await waiting.WaitAsync(TimeSpan.FromSeconds(20));
    }

    private sealed class Busy : IComponent, IBacklog
    {
        public bool IsCongested { get; set; } = true;

        public void Step(in Input input, Effects effects)
        {
        }
    }
}
