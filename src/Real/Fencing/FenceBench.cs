using System.Diagnostics;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>What a fence device answered, and how long that took.</summary>
public sealed record FenceRun(PowerOutcome Outcome, string Reason, TimeSpan Took);

/// <summary>Runs fence agents without a node, by the code of a node: with the same input and environment.</summary>
/// <param name="folder">Where fence agents are installed; null for the usual place.</param>
public sealed class FenceBench(ClusterConfiguration cluster, string? folder) : IDisposable
{
    private readonly ChildRunner _children = new();

    /// <summary>Ends every agent that still runs.</summary>
    public void Dispose() => _children.Dispose();

    /// <summary>How the agent is told to cut the node off. Other parameters are left out: some are passwords.</summary>
    public static string OrderFor(FencingDevice device, string node) =>
        FenceInput.For(FenceInput.WithoutAgentParameters(device), node, "off").ReplaceLineEndings(" ").TrimEnd();

    /// <summary>Why this machine cannot use the device, in a sentence; null if nothing is missing.</summary>
    public string? WhyNotUsable(FencingDevice device)
    {
        using var runner = Runner((_, _) => { });
        return runner.WhyNotUsable(device);
    }

    /// <summary>Asks the device whether it is there (<c>monitor</c>), which needs no plug.</summary>
    public Task<FenceRun> ReachAsync(FencingDevice device) =>
        RunAsync(device, device.Targets.Lowest, PowerAction.Check, "monitor");

    public Task<FenceRun> AskAsync(FencingDevice device, NodeId target, PowerAction action) =>
        RunAsync(device, target, action, FenceRunner.WordFor(action));

    private async Task<FenceRun> RunAsync(FencingDevice device, NodeId target, PowerAction action, string word)
    {
        Invariant.That(!device.IsWatchdog && device.Targets.Contains(target));
        var answered = new TaskCompletionSource<PowerReply>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var runner = Runner((_, reply) => answered.SetResult(reply));
        var began = Stopwatch.GetTimestamp();
        runner.RunAgent(0, new PowerCall(1, device, target, action, device.Timeout), word);
        var reply = await answered.Task.ConfigureAwait(false);
        return new FenceRun(reply.Outcome, reply.Reason, Stopwatch.GetElapsedTime(began));
    }

    private FenceRunner Runner(FenceRunner.Answer answer) => new(default, cluster, _children, answer)
    {
        Folder = folder is null ? FenceRunner.DefaultFolder : Path.GetFullPath(folder),
    };
}
