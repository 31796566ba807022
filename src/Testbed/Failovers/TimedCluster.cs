using System.Globalization;
using Ocf.Cli;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.TestbedCli;

/// <summary>
/// Three real nodes with one resource, whose agent logs when each of its actions begins and ends. The log is the file
/// <c>actions</c>. The resource runs on a node while that node's state file is not empty.
/// </summary>
internal sealed class TimedCluster : IDisposable
{
    private const int NodeCount = 3;

    /// <summary>The exit code with which the agent's monitor reports that the resource is not running.</summary>
    private const string NotRunningCode = "7";

    private static readonly TimeSpan MonitorInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-moves-");
    private readonly List<PinnedProcess> _nodes = [];
    private int _measurementCount;

    private string AgentScript => $"""
        #!/bin/bash
        began=$EPOCHREALTIME node=$OCF_RESKEY_CRM_meta_on_node code=0
        cd '{_folder.FullName}'
        case $1 in
            start) echo runs > $node.state ;;
            stop) : > $node.state ;;
            monitor) [ -s $node.state ] || code=7 ;;
            *) exit 3 ;;
        esac
        echo "$1 $code $node $began $EPOCHREALTIME" >> actions
        exit $code

        """;

    public async Task StartAsync(CancellationToken stop)
    {
        if (OperatingSystem.IsWindows()) throw new PlatformNotSupportedException();
        ClusterKey.Create(GetPath("key"));
        Directory.CreateDirectory(GetPath("resource.d/lab"));
        await File.WriteAllTextAsync(GetPath("resource.d/lab/timed"), AgentScript, stop);
        File.SetUnixFileMode(GetPath("resource.d/lab/timed"), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        await File.WriteAllTextAsync(GetPath("actions"), "", stop);
        var members = Enumerable.Range(1, NodeCount).Select(i => $"n{i}: {{address: 127.64.0.{i}}}");
        await File.WriteAllTextAsync(GetPath("cluster.yaml"), $$"""
            name: moves
            key-file: key
            nodes: { {{string.Join(", ", members)}} }
            properties: {fencing-enabled: false, resource-stickiness: 100}
            resources: [{id: app, agent: "ocf:lab:timed", monitor: {{MonitorInterval.Milliseconds}}ms}]
            """, stop);
        for (var i = 1; i <= NodeCount; i++)
            _nodes.Add(new PinnedProcess(
                GetPath($"s{i}"), "node", "run", "--config", GetPath("cluster.yaml"), "--node", $"n{i}", "--data",
                GetPath($"d{i}"),
                "--socket", GetPath($"s{i}"), "--agents", _folder.FullName, "--no-realtime"));
        // Wait until the resource has started, and the agent has been called on every node.
        await PollLogAsync(calls => calls.Any(each => each.Action == "start"), stop);
        await PollLogAsync(calls => calls.DistinctBy(each => each.Node).Count() == NodeCount, stop);
        await Task.Delay(TimeSpan.FromSeconds(2), stop);
        // Warm up, because the first use of the code takes longer.
        for (var i = 0; i < NodeCount; i++) await MeasureMoveAsync(stop);
    }

    /// <summary>Moves the resource to the next node. The nodes take turns in issuing the command.</summary>
    /// <returns>How long that took beyond the time of the agent.</returns>
    public async Task<TimeSpan> MeasureMoveAsync(CancellationToken stop)
    {
        var currentNode = ReadAgentLog().Last(each => each.Action == "start").Node;
        // The nodes are named n1 to n3, and the socket of node nX is the file sX.
        var currentNumber = currentNode[^1] - '0';
        var target = $"n{currentNumber % NodeCount + 1}";
        // One node issues a full round of moves, and then the next node takes over.
        var issuerNumber = _measurementCount / NodeCount % NodeCount + 1;
        _measurementCount++;
        var orders = new Cluster(GetPath($"s{issuerNumber}")).Orders;
        // Begin at a random point of the monitor interval.
        await Task.Delay(MonitorInterval * (1 + Random.Shared.NextDouble()), stop);
        var began = DateTime.UtcNow;
        await orders.MoveAsync("app", target, stop);
        return await MeasureOverheadUntilStartAsync(began, stop);
    }

    /// <summary>
    /// Makes the resource fail just after a monitor, by emptying its state file, and waits for the restart. The
    /// resource is moved to another node from time to time.
    /// </summary>
    /// <returns>How long the restart took beyond one interval and the time of the agent.</returns>
    public async Task<TimeSpan> MeasureRestartAsync(CancellationToken stop)
    {
        var isMoveDue = _measurementCount % 10 == 0;
        _measurementCount++;
        if (isMoveDue) await MeasureMoveAsync(stop);
        var actionsUntilMonitor = await PollLogAsync(calls => calls[^1].Action == "monitor", stop);
        var node = actionsUntilMonitor[^1].Node;
        var failedAt = DateTime.UtcNow;
        await File.WriteAllTextAsync(GetPath($"{node}.state"), "", stop);
        var actions =
            await PollLogAsync(calls => calls.Any(each => each.Action == "start" && each.Began > failedAt), stop);
        var failedMonitorIndex = Array.FindLastIndex(actions, each => each.Code == NotRunningCode);
        // The interval is subtracted because the cluster cannot notice the failure before the next monitor.
        var lastGoodMonitor = actions[failedMonitorIndex - 1];
        return await MeasureOverheadUntilStartAsync(lastGoodMonitor.Ended, stop) - MonitorInterval;
    }

    public void Dispose()
    {
        foreach (var node in _nodes) node.Dispose();
        _folder.Delete(recursive: true);
    }

    private string GetPath(string name) => Path.Combine(_folder.FullName, name);

    /// <summary>
    /// Waits for the next start, and returns the time from <c>since</c> to its end, minus the time during which an
    /// agent ran.
    /// </summary>
    private async Task<TimeSpan> MeasureOverheadUntilStartAsync(DateTime since, CancellationToken stop)
    {
        bool IsNextStart(Run run) => run.Action == "start" && run.Began > since;
        var actions = await PollLogAsync(calls => calls.Any(IsNextStart), stop);
        var end = actions.First(IsNextStart).Ended;
        var overhead = end - since;
        foreach (var call in actions.Where(each => each.Ended > since && each.Ended <= end))
        {
            var countedFrom = call.Began > since ? call.Began : since;
            overhead -= call.Ended - countedFrom;
        }

        return overhead;
    }

    /// <summary>Polls the agent's log until its calls satisfy a condition, and returns them.</summary>
    private async Task<Run[]> PollLogAsync(Func<Run[], bool> condition, CancellationToken stop)
    {
        var deadline = DateTime.UtcNow + Timeout;
        while (DateTime.UtcNow < deadline)
        {
            var actions = ReadAgentLog();
            if (condition(actions)) return actions;
            await Task.Delay(MonitorInterval / 4, stop);
        }
        throw new CommandFailure(ExitCode.ClaimFailed, "the resource was not started within a minute");
    }

    /// <summary>Parses the agent's log. The text after the last newline is skipped, as it may be incomplete.</summary>
    private Run[] ReadAgentLog() =>
    [
        .. from line in File.ReadAllText(GetPath("actions")).Split('\n').SkipLast(1)
           let words = line.Split(' ')
           select new Run(words[0], words[1], words[2], ParseUnixSeconds(words[3]), ParseUnixSeconds(words[4])),
    ];

    private static DateTime ParseUnixSeconds(string seconds) => DateTime.UnixEpoch.AddTicks(
        (long)(decimal.Parse(seconds, CultureInfo.InvariantCulture) * TimeSpan.TicksPerSecond));

    private sealed record Run(string Action, string Code, string Node, DateTime Began, DateTime Ended);
}
