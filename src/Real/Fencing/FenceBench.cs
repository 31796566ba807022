using System.Diagnostics;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>The result and duration of one call to a fence device.</summary>
public sealed record FenceRun(PowerOutcome Outcome, string Reason, TimeSpan Took)
{
    /// <summary>
    /// Whether the device cannot report the node's power state. See <see cref="PowerReply.IsStateless"/>.
    /// </summary>
    public bool IsStateless { get; init; }

    /// <summary>Whether the node must not be powered on again after this power-off, to reboot it.</summary>
    public bool ForbidsOn { get; init; }

    /// <summary>The abilities that the agent's meta-data declares.</summary>
    public FenceAbilities Abilities { get; init; } = FenceAbilities.Unknown;
}

/// <summary>
/// Runs fence agents without a running node, using the node's own code, and so with the same input and environment.
/// </summary>
/// <param name="folder">Where fence agents are installed; null for the default folder.</param>
public sealed class FenceBench(ClusterConfiguration cluster, string? folder) : IDisposable
{
    private readonly ChildRunner _children = new();

    private FenceMetaData MetaData => field ??= new FenceMetaData(_children);

    /// <summary>Kills every agent that is still running.</summary>
    public void Dispose() => _children.Dispose();

    /// <summary>
    /// Returns the action and target arguments with which the agent would fence the node. Other parameters are left
    /// out, because some are passwords.
    /// </summary>
    public static string OrderFor(FencingDevice device, string node) =>
        OrderFor(new FenceAgent(device, FenceAbilities.Unknown), "off", node);

    /// <summary>Returns the action and target arguments for an agent whose abilities are known.</summary>
    public static string OrderFor(FenceAgent agent, string action, string node) =>
        $"action={action}{string.Concat(agent.TargetOf(node).Select(each => $" {each.Key}={each.Value}"))}";

    /// <summary>
    /// Returns whether the device shares its fencing level with another device that fences. The first of the target's
    /// levels that contains the device counts.
    /// </summary>
    public bool SharesLevel(FencingDevice device, NodeId target)
    {
        var level = cluster.LevelsOf(target).FirstOrDefault(each => each.Devices.Any(member => member.Id == device.Id));
        return level?.IsSharedBy(device) == true;
    }

    /// <summary>Why this machine cannot use the device, in a sentence; null if nothing is missing.</summary>
    public string? WhyNotUsable(FencingDevice device)
    {
        using var runner = CreateRunner((_, _) => { });
        return runner.WhyNotUsable(device);
    }

    /// <summary>Checks that the device is reachable, with the <c>monitor</c> action, which names no target.</summary>
    public Task<FenceRun> ReachAsync(FencingDevice device) =>
        RunAsync(device, device.Targets.Lowest, PowerAction.Check, (agent, _) => agent.Monitor);

    /// <summary>Runs a power action for the target on the device.</summary>
    public Task<FenceRun> AskAsync(FencingDevice device, NodeId target, PowerAction action) =>
        RunAsync(device, target, action, (agent, call) => agent.StepFor(call));

    /// <summary>Returns the abilities that the agent's meta-data declares, without contacting the device.</summary>
    internal async Task<FenceAbilities> ReadAbilitiesAsync(FencingDevice device)
    {
        // The runner reads the meta-data before each step, but does not run a step whose Refusal is set, even to "".
        var refusedStep = new FenceStep("metadata", Refusal: "");
        var run = await RunAsync(device, device.Targets.Lowest, PowerAction.Check, (_, _) => refusedStep)
            .ConfigureAwait(false);
        return run.Abilities;
    }

    /// <summary>
    /// Returns the configuration as a node on this machine would run it, with each device's scope filled in from its
    /// agent's meta-data. The scope is what the device cuts: power or storage (see <see cref="AgentScopes"/>).
    /// </summary>
    /// <param name="remembered">
    /// The agents that have declared unfencing before. This counts if their meta-data cannot be read now.
    /// </param>
    internal async Task<ClusterConfiguration> ApplyDeviceScopesAsync(params string[] remembered)
    {
        using var runner = CreateRunner((_, _) => { });
        return await runner.ApplyDeviceScopesAsync(cluster, running: null, remembered).ConfigureAwait(false);
    }

    private async Task<FenceRun> RunAsync(
        FencingDevice device, NodeId target, PowerAction action, Func<FenceAgent, PowerCall, FenceStep> chooseStep)
    {
        Invariant.That(!device.IsWatchdog && device.Targets.Contains(target));
        var replySource = new TaskCompletionSource<PowerReply>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var runner = CreateRunner((_, reply) => replySource.SetResult(reply));
        var startedAt = Stopwatch.GetTimestamp();
        var abilities = FenceAbilities.Unknown;
        var call = new PowerCall(Id: 1, device, target, action, device.Timeout)
        {
            SharesLevel = SharesLevel(device, target),
        };
        runner.RunAgent(component: 0, call, agent =>
        {
            // Restart the timing here: a node has the meta-data before it fences, so reading them does not count.
            startedAt = Stopwatch.GetTimestamp();
            abilities = agent.Abilities;
            return chooseStep(agent, call);
        });
        var reply = await replySource.Task.ConfigureAwait(false);
        return new FenceRun(reply.Outcome, reply.Reason, Stopwatch.GetElapsedTime(startedAt))
        {
            IsStateless = reply.IsStateless,
            ForbidsOn = reply.ForbidsOn,
            Abilities = abilities,
        };
    }

    private FenceRunner CreateRunner(FenceRunner.Answer onReply) => new(self: default, cluster, _children, onReply)
    {
        Folder = folder is null ? FenceRunner.DefaultFolder : Path.GetFullPath(folder),
        MetaData = MetaData,
    };
}
