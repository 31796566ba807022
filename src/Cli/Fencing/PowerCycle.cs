using Ocf.Client;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// Tests a fence device by switching a node off and on again. Only this shows that the plug that is configured for a
/// node really feeds that node.
/// </summary>
/// <remarks>
/// The test uses the device's whole fencing level: the set of devices that are all needed to fence the node, such as
/// the switches of its two power supplies. It runs the level's heuristics (checks that must pass before any switch is
/// used), switches off, waits until the running cluster has lost and fenced the node, and switches on.
/// </remarks>
internal sealed class PowerCycle
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly DeviceTestContext _context;
    private readonly FencingDevice _device;
    private readonly FencingLevel _level;
    private readonly string _node;
    private readonly TextWriter _output;

    // Each device's answer to the last 'off' request, by device id.
    private readonly Dictionary<string, FenceRun> _offResultsByDevice = [];

    private PowerCycle(DeviceTestContext context, FencingDevice device, FencingLevel level, TextWriter output)
    {
        _context = context;
        _device = device;
        _level = level;
        _output = output;
        _node = context.Cluster.NameOf(level.Target);
    }

    /// <summary>The durations and failures of the tested device's answers to 'off'.</summary>
    public ActionTimes OffTimes { get; } = new("off");

    /// <summary>The durations and failures of the tested device's answers to 'status'.</summary>
    public ActionTimes StatusTimes { get; } = new("status");

    /// <summary>
    /// Whether this command can switch the node back on. False for storage fencing, because access to the storage is
    /// granted to the machine that requests it, so the node must unfence itself.
    /// </summary>
    public bool CanSwitchOn => _level.Devices.All(device => device.Cuts != FencingScope.Storage);

    /// <summary>Checks that the node can safely be switched through the device, and creates the cycle.</summary>
    /// <exception cref="CommandFailure">
    /// The node cannot be fenced, or fencing it would cost a service or the quorum.
    /// </exception>
    public static async Task<PowerCycle> PrepareAsync(
        DeviceTestContext context, string? deviceId, string? node, TextWriter output)
    {
        if (deviceId is null || node is null)
            throw new CommandFailure(ExitCode.Usage, "name the device, and with --node the node that it is to switch");
        var device = context.SelectDevices(deviceId)[0];
        var target = context.Cluster.FindNode(node) ?? throw Refusal($"there is no node '{node}'");
        node = context.Cluster.NameOf(target);
        var scopedCluster = await context.Bench.ApplyDeviceScopesAsync();
        var level = scopedCluster.LevelsOf(target)
            .FirstOrDefault(each => each.Devices.Any(candidate => candidate.Id == deviceId))
            ?? throw Refusal($"{deviceId} does not reach {node}: see 'ocf fence device list {node}'");
        if (level.Devices.Any(each => each.IsWatchdog))
            throw Refusal($"a watchdog has no switch: try it with 'ocf fence {node}'");
        var unusableReason = level.Devices.Select(context.Bench.WhyNotUsable).FirstOrDefault(why => why is not null);
        if (unusableReason is not null) throw new CommandFailure(ExitCode.Unavailable, unusableReason);
        // There is no status if the cluster is only described by a file.
        var status = await context.StatusAsync();
        if (status is not null && FindObjection(context.Cluster, status, node) is { } objection)
            throw Refusal(objection);
        var cycle = new PowerCycle(context, device, level, output);
        // After storage fencing the node unfences itself, which it does only in a running cluster.
        var isClusterRunning = context.Running is not null;
        return cycle.CanSwitchOn || isClusterRunning
            ? cycle
            : throw Refusal($"only {node} can get its storage back: start the cluster, and leave out --config");
    }

    /// <summary>Switches the node off, waits until the cluster has noticed, and switches the node on again.</summary>
    /// <returns>What went wrong; null if nothing did.</returns>
    public async Task<string?> RunAsync(CancellationToken stop)
    {
        var problem = await RunHeuristicsAsync();
        if (problem is not null) return problem;
        try
        {
            problem = await SwitchAsync(PowerAction.Off, PowerOutcome.Off);
            var willClusterLoseNode = _level.Cuts == FencingScope.Power && _context.Running is not null;
            if (problem is null && willClusterLoseNode) problem = await AwaitLossAsync(stop);
        }
        catch (Exception fault) when (fault is CommandFailure or OperationCanceledException or NodeUnavailableException
            or RequestRefusedException or OutcomeUnknownException)
        {
            problem = fault is OperationCanceledException ? "the test was interrupted" : fault.Message;
        }

        if (!CanSwitchOn) _output.WriteLine($"{_node} gets its storage back by itself, within a minute");
        // Switch on even after a failure, because a device that did not answer may still have cut the power.
        var switchOnProblem = await SwitchAsync(PowerAction.On, PowerOutcome.On);
        if (switchOnProblem is null) return problem;
        var earlierProblem = problem is null ? "" : $"{problem}; ";
        return $"{earlierProblem}{switchOnProblem}: switch {_node} on by hand";
    }

    private static CommandFailure Refusal(string why) => new(ExitCode.Unsatisfied, why);

    /// <summary>Returns why the node must not be switched off in the running cluster, or null if it may.</summary>
    private static string? FindObjection(ClusterConfiguration cluster, ClusterStatus status, string node)
    {
        if (node == status.Details.Node) return "this is the node itself: run the command on another one";
        if (!status.HasMember(node)) return $"{node} is no member, so nothing would show that it goes off";
        if (!status.Nodes.First(candidate => candidate.Name == node).IsStandby
            || status.Resources.Any(candidate => candidate.MayBeOn(node)))
            return $"{node} may run resources: run 'ocf node standby {node}' first";
        return FenceDryRun.KeepsQuorum(cluster, status, node)
            ? null
            : $"the cluster would lose its quorum without {node}";
    }

    /// <summary>
    /// Runs the level's heuristics, which must all pass before anything is switched. A heuristic is called like a fence
    /// device, and passes by confirming 'off'. Returns the first failure, or null.
    /// </summary>
    private async Task<string?> RunHeuristicsAsync()
    {
        foreach (var heuristic in _level.Heuristics)
        {
            var run = await _context.Bench.AskAsync(heuristic, _level.Target, PowerAction.Off);
            var failure = run.Outcome == PowerOutcome.Off ? null : run.Reason;
            if (heuristic.Id == _device.Id) OffTimes.Add(run.Took, failure);
            _output.WriteLine($"{heuristic.Id}: {failure ?? "passes"} ({HumanFormat.Duration(run.Took)})");
            if (failure is not null) return $"{heuristic.Id}: {failure}; nothing was switched";
        }

        return null;
    }

    /// <summary>
    /// Sends the action to all switches of the level, and then asks each for its status, in the same order as real
    /// fencing. Every answer must be <paramref name="expected"/>. Returns the first problem, or null.
    /// </summary>
    private async Task<string?> SwitchAsync(PowerAction action, PowerOutcome expected)
    {
        string? problem = null;
        foreach (var step in (PowerAction[])[action, PowerAction.Status])
        foreach (var device in _level.FencingSwitches)
        {
            // The node restores its own storage. See CanSwitchOn.
            if (action == PowerAction.On && device.Cuts == FencingScope.Storage) continue;
            if (ShouldSkip(device, step)) continue;
            var run = await _context.Bench.AskAsync(device, _level.Target, step);
            if (step == PowerAction.Off) _offResultsByDevice[device.Id] = run;
            string? failure = null;
            if (run.Outcome != expected)
                failure = run.Reason == "" ? $"it says that {_node} is {ToLowerName(run.Outcome)}" : run.Reason;
            if (device.Id == _device.Id && step != PowerAction.On)
            {
                var times = step == PowerAction.Off ? OffTimes : StatusTimes;
                times.Add(run.Took, failure);
            }

            _output.WriteLine(
                $"{device.Id}: {ToLowerName(step)} {_node}: {failure ?? ToLowerName(expected)} "
                + $"({HumanFormat.Duration(run.Took)})");
            if (failure is not null) problem ??= $"{device.Id}: {ToLowerName(step)}: {failure}";
        }

        return problem;
    }

    /// <summary>
    /// Returns whether a step that follows 'off' must be left out for a device. That happens only if its answer to
    /// 'off' was stateless, which means that its agent has no 'status' action or has rebooted the node itself. Such an
    /// agent is not asked for the status.
    /// </summary>
    private bool ShouldSkip(FencingDevice device, PowerAction step)
    {
        if (step == PowerAction.Off) return false;
        if (_offResultsByDevice.GetValueOrDefault(device.Id) is not { IsStateless: true } offResult) return false;
        if (step == PowerAction.Status) return true;
        // The step is 'on'. Skip it if the agent forbids it, except for a fabric device, which cuts storage or network
        // and leaves the node running.
        return offResult.ForbidsOn && !new FenceAgent(device, offResult.Abilities).IsFabric;
    }

    /// <summary>Waits until the node has left the view and is fenced. Returns a problem if it stays a member.</summary>
    private async Task<string?> AwaitLossAsync(CancellationToken stop)
    {
        var deadline = DateTime.UtcNow + _context.Timeout;
        // While the local node has no view, its status cannot show that the target has left, so keep waiting then too.
        while (await _context.StatusAsync() is { } status && (status.Details.View is null || status.HasMember(_node)))
        {
            if (DateTime.UtcNow > deadline)
                return $"{_level.Id} says that {_node} is off, but it is still a member: check its plug and its cables";
            await Task.Delay(PollInterval, stop);
        }

        // Wait until the cluster has fenced the lost node too, or it would cut the power that this test restores.
        var fencing = new Cluster(LocalNode.ResolveSocketPath(_context.Socket)).Fencing;
        await fencing.FenceAsync(_node, LocalNode.DescribeOperator(), stop);
        _output.WriteLine($"the cluster has lost {_node}, and knows that it is off");
        return null;
    }

    private static string ToLowerName<T>(T value)
        where T : struct, Enum =>
        value.ToString().ToLowerInvariant();
}
