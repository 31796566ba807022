using System.Collections.Concurrent;
using Ocf.Hosting;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class WatchdogThreadTests
{
    [Fact]
    public async Task A_slow_driver_holds_no_node_and_buys_no_second_late_feed()
    {
        using var driver = new ManualResetEventSlim();
        var (fed, replies) = (new ConcurrentQueue<long>(), new ConcurrentDictionary<long, PowerOutcome>());
        using var watchdog = new WatchdogThread(Call, () => { });
        Feed(1);
        Feed(2);
        Assert.Equal(PowerOutcome.Failed, replies[2]);
        driver.Set();
        var id = 2;
        await Polling.UntilAsync(() => Feed(++id) && replies[id] == PowerOutcome.On, "the driver has answered");
        Feed(id + 1);
        await Polling.UntilAsync(() => replies.ContainsKey(id + 1), "the next feed is answered");
        Assert.Equal([1, id + 1], fed);

        PowerReply Call(PowerCall call)
        {
            driver.Wait();
            fed.Enqueue(call.Id);
            return new PowerReply(call.Id, PowerOutcome.On, "");
        }

        bool Feed(long number)
        {
            var call = new PowerCall(number, null!, default, PowerAction.KeepOn, TimeSpan.Zero);
            watchdog.Execute(call, reply => replies[reply.Id] = reply.Outcome);
            return replies.ContainsKey(number);
        }
    }
}
