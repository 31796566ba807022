using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>The tests of a fence device that switch nothing. Each prints its findings; true if all is well.</summary>
internal sealed class DeviceQuestions(DeviceSite site, TextWriter output)
{
    /// <summary>The agent is installed, and the device answers it.</summary>
    public async Task<bool> ReachAsync(FencingDevice device)
    {
        if (ReportMachine(device) is { } isHealthy) return isHealthy;
        var run = await site.Bench.ReachAsync(device);
        var isReached = run.Outcome is PowerOutcome.On or PowerOutcome.Off;
        output.WriteLine($"{device.Id}: {(isReached ? $"answers in {Words.Span(run.Took)}" : run.Reason)}");
        return isReached;
    }

    /// <summary>Each order that would fence a node, and the state of the plug that the order names.</summary>
    public async Task<bool> DryAsync(FencingDevice device)
    {
        if (ReportMachine(device) is { } isHealthy) return isHealthy;
        var status = await site.StatusAsync();
        isHealthy = true;
        foreach (var target in device.Targets)
        {
            var name = site.Cluster.NameOf(target);
            // A management board may be out of reach for the node that it belongs to.
            if (name == status?.Details.Node) continue;
            var run = await site.Bench.AskAsync(device, target, PowerAction.Status);
            var isMember = status?.HasMember(name) == true;
            var agent = new FenceAgent(device, run.Abilities);
            var step = agent.OffStep(site.Bench.SharesLevel(device, target));
            var (isRight, finding) = run.Outcome switch
            {
                _ when step.Refusal is { } refusal => (false, refusal),
                PowerOutcome.On when run.IsStateless => (true, "the agent answers, but cannot show the state"),
                PowerOutcome.On => (true, "the plug is on"),
                PowerOutcome.Off when !isMember || device.LeavesPower || run.Abilities.Unfences =>
                    (true, "the plug is off"),
                PowerOutcome.Off => (false, $"the plug is off, but {name} is a member: correct 'pcmk_host_map'"),
                _ => (false, run.Reason),
            };
            var order = FenceBench.OrderFor(agent, step.Action, name);
            output.WriteLine($"{device.Id}: {device.Agent} would get {order}; {finding}");
            isHealthy &= isRight;
        }

        return isHealthy;
    }

    /// <summary>Null if the device has an agent that can be run.</summary>
    private bool? ReportMachine(FencingDevice device)
    {
        var why = site.Bench.WhyNotUsable(device);
        if (why is null && !device.IsWatchdog) return null;
        output.WriteLine($"{device.Id}: {why ?? "this machine has what it needs to reset itself"}");
        return why is null;
    }
}
