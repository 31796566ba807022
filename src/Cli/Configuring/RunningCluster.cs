using Ocf.Client;
using Ocf.Groups;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>The configuration of the cluster that runs, as the node of this machine has it.</summary>
internal sealed class RunningCluster(string? socket, TimeSpan patience, CancellationToken stop)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    private readonly DateTime _end = DateTime.UtcNow + patience;

    private ClusterState State => new Cluster(socket).State;

    public async Task<RunningConfiguration> ReadAsync()
    {
        var answer = await AskAsync(new ControlRequest("configuration"));
        return answer.Configuration
            ?? throw new CommandFailure(ExitCode.Unsatisfied, answer.Error ?? "the node is of a release without it");
    }

    public async Task<NodeStatus> StatusAsync()
    {
        var answer = await AskAsync(new ControlRequest("status"));
        return answer.Status ?? throw new CommandFailure(ExitCode.Unsatisfied, answer.Error ?? "no status");
    }

    /// <summary>Asks what the node of this machine answers at once.</summary>
    public Task<ControlAnswer> AskAsync(ControlRequest question) =>
        LocalNode.AskAsync(socket, question, LocalNode.Patience, stop);

    /// <summary>A change as the cluster keeps it.</summary>
    public static string Pack(ConfigurationChange change) => TryPack(change) ?? throw new CommandFailure(
        ExitCode.Unsatisfied,
        $"the cluster file is too long: {change.ToString().Length} bytes packed, and {StateLimits.Value} is the most");

    /// <summary>Null if it is too long.</summary>
    public static string? TryPack(ConfigurationChange change) =>
        change.ToString() is { Length: <= StateLimits.Value } text ? text : null;

    /// <summary>The changes that the cluster keeps, by number; null where something else was written.</summary>
    public async Task<SortedDictionary<ulong, ConfigurationChange?>> ReadHistoryAsync()
    {
        using var waiting = Limited();
        var changes = new SortedDictionary<ulong, ConfigurationChange?>();
        foreach (var entry in await State.ListAsync(ConfigurationChanges.Prefix, waiting.Token))
            changes[ConfigurationChanges.NumberOf(entry.Key)] = ConfigurationChange.Parse(entry.Value);
        return changes;
    }

    /// <summary>False if there is a change of that number already.</summary>
    public async Task<bool> TryWriteAsync(ulong number, string change)
    {
        using var waiting = Limited();
        return await State.TrySetAsync(ConfigurationChanges.KeyOf(number), change, revision: 0, waiting.Token);
    }

    public async Task ForgetAsync(ulong number)
    {
        using var waiting = Limited();
        await State.RemoveAsync(ConfigurationChanges.KeyOf(number), waiting.Token);
    }

    /// <summary>Returns when nothing of a group runs any more.</summary>
    public async Task StopAsync(string group)
    {
        var seconds = Math.Max(1, (int)(_end - DateTime.UtcNow).TotalSeconds);
        await OrderAsync(new ControlRequest("disable", Resource: group, Seconds: seconds), stop);
        var left = (await StatusAsync()).Resources.FirstOrDefault(each =>
            (each.Group == "" ? each.Id : each.Group) == group && each.State != "stopped");
        if (left is not null)
            throw new CommandFailure(
                ExitCode.Unsatisfied,
                $"nothing was changed: '{left.Id}' does not stop on {left.Node}"
                + $"{(left.Reason == "" ? "" : $" ({left.Reason})")}. Run 'ocf resource unmanage {group}', stop it by "
                + $"hand, run 'ocf resource refresh {left.Id}', and give this command again");
    }

    /// <summary>Returns when the agents of a resource have taken up its new parameters, or could not.</summary>
    public Task ReloadAsync(string resource)
    {
        var seconds = Math.Max(1, (int)(_end - DateTime.UtcNow).TotalSeconds);
        return OrderAsync(new ControlRequest("reload", Resource: resource, Seconds: seconds), stop);
    }

    /// <summary>
    /// Returns when the cluster has accepted it. It is done also after the time is over or the user has interrupted the
    /// command: a group that was stopped must not stay so.
    /// </summary>
    public async Task SwitchAsync(string group, bool isOn)
    {
        var order = new ControlRequest(isOn ? "enable" : "disable", Resource: group, Seconds: 10, NoWait: true);
        for (var tries = 0; ; tries++)
        {
            try
            {
                await OrderAsync(order, CancellationToken.None);
                return;
            }
            catch (CommandFailure fault) when (fault.ExitCode == ExitCode.NotConnected && tries < 50)
            {
                // The node is starting again, for somebody else's change.
                await Task.Delay(Pause, CancellationToken.None);
            }
        }
    }

    /// <summary>
    /// Waits until the cluster has done all that it can. Says what is not as it should be then, or null.
    /// </summary>
    /// <param name="subject">The resource or group in question; null for the cluster.</param>
    public async Task<string?> SettleAsync(string? subject)
    {
        var groups = (await StatusAsync()).Groups;
        var known = groups.FirstOrDefault(each => each.Id == subject) ?? groups.FirstOrDefault();
        if (known is null) return null;
        // To say again what is so changes nothing, and is answered when all is carried out.
        var seconds = Math.Max(1, (int)(_end - DateTime.UtcNow).TotalSeconds);
        var order = new ControlRequest(known.Disabled ? "disable" : "enable", Resource: known.Id, Seconds: seconds);
        var answer = await LocalNode.AskAsync(socket, order, TimeSpan.FromSeconds(seconds) + LocalNode.Patience, stop);
        if (answer.Outcome != OperatorOutcome.Done)
            throw new CommandFailure(
                ExitCode.Indeterminate,
                $"the change is in force, and not known to be carried out: {answer.Error}; see 'ocf status'");
        return known.Id == subject ? answer.Shortfall : null;
    }

    private async Task OrderAsync(ControlRequest order, CancellationToken cancellation)
    {
        var patience = TimeSpan.FromSeconds(order.Seconds ?? 0) + LocalNode.Patience;
        var answer = await LocalNode.AskAsync(socket, order, patience, cancellation);
        if (answer.Outcome != OperatorOutcome.Done)
            throw new CommandFailure(ExitCode.Unsatisfied, $"{order.Do} {order.Resource}: {answer.Error}");
    }

    /// <summary>Waits until this node runs that change, and is in a view that agrees on its resources.</summary>
    public async Task<(RunningConfiguration Configuration, NodeStatus Status)> WaitForAsync(ulong number)
    {
        while (DateTime.UtcNow < _end)
        {
            try
            {
                if (await ReadAsync() is var running && running.Change >= number
                    && await StatusAsync() is { Quorate: true, KnowsAll: true } status) return (running, status);
            }
            catch (CommandFailure fault) when (fault.ExitCode == ExitCode.NotConnected)
            {
                // The node is starting again.
            }

            await Task.Delay(Pause, stop);
        }

        throw new CommandFailure(
            ExitCode.Timeout, $"change {number} is agreed on, but this node is not back with it; its log says why");
    }

    private CancellationTokenSource Limited()
    {
        var limited = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limited.CancelAfter(TimeSpan.FromTicks(Math.Max(1, (_end - DateTime.UtcNow).Ticks)));
        return limited;
    }
}
