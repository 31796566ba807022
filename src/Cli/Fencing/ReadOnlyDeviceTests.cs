using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// The tests of a fence device that power nothing on or off. Each prints its findings, and returns true if it passed.
/// </summary>
internal sealed class ReadOnlyDeviceTests(DeviceTestContext context, TextWriter output)
{
    /// <summary>Checks that the agent is installed and that the device answers it.</summary>
    public async Task<bool> TestConnectionAsync(FencingDevice device)
    {
        if (CheckWithoutAgent(device) is { } isHealthy) return isHealthy;
        var result = await context.Bench.ReachAsync(device);
        var isReached = result.Outcome is PowerOutcome.On or PowerOutcome.Off;
        output.WriteLine(
            $"{device.Id}: {(isReached ? $"answers in {HumanFormat.Duration(result.Took)}" : result.Reason)}");
        return isReached;
    }

    /// <summary>
    /// For each target node, prints the request that would fence it, and checks the state of its plug.
    /// </summary>
    public async Task<bool> DryRunAsync(FencingDevice device)
    {
        if (CheckWithoutAgent(device) is { } localResult) return localResult;
        var status = await context.StatusAsync();
        var isHealthy = true;
        foreach (var target in device.Targets)
        {
            var name = context.Cluster.NameOf(target);
            // Skip the local node, because it may be unable to reach its own management board.
            if (name == status?.Details.Node) continue;
            var result = await context.Bench.AskAsync(device, target, PowerAction.Status);
            var isMember = status?.HasMember(name) == true;
            var agent = new FenceAgent(device, result.Abilities);
            // The action by which the agent would fence the node, or the reason why it must not be run.
            var step = agent.OffStep(context.Bench.SharesLevel(device, target));
            var (hasPassed, finding) = result.Outcome switch
            {
                _ when step.Refusal is { } refusal => (false, refusal),
                PowerOutcome.On when result.IsStateless => (true, "the agent answers, but cannot show the state"),
                PowerOutcome.On => (true, "the plug is on"),
                // A running member contradicts "off" only if the device cuts its power, and not its storage or network.
                PowerOutcome.Off when !isMember || device.LeavesPower || result.Abilities.Unfences =>
                    (true, "the plug is off"),
                PowerOutcome.Off => (false, $"the plug is off, but {name} is a member: correct 'pcmk_host_map'"),
                _ => (false, result.Reason),
            };
            var request = FenceBench.OrderFor(agent, step.Action, name);
            output.WriteLine($"{device.Id}: {device.Agent} would get {request}; {finding}");
            isHealthy &= hasPassed;
        }

        return isHealthy;
    }

    /// <summary>
    /// Reports a device that is unusable or is a watchdog, and returns whether it passed. Returns null if the device
    /// has an agent that can be run.
    /// </summary>
    private bool? CheckWithoutAgent(FencingDevice device)
    {
        var unusableReason = context.Bench.WhyNotUsable(device);
        if (unusableReason is null && !device.IsWatchdog) return null;
        output.WriteLine($"{device.Id}: {unusableReason ?? "this machine has what it needs to reset itself"}");
        return unusableReason is null;
    }
}
