using System.Diagnostics;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Repeatedly starts, monitors and stops a resource, and records how long each action takes.</summary>
internal sealed class AgentStopwatch(
    AgentBench bench, DescribedAgent agent, IReadOnlyList<KeyValuePair<string, string>> parameters)
{
    /// <summary>The exit code by which an agent reports that its resource is stopped.</summary>
    private const int NotRunning = 7;

    private const int MonitorsPerRound = 3;

    private static readonly TimeSpan MonitorInterval = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The pause between rounds. The ports of a stopped resource may stay in use briefly, which would not affect a
    /// start on another node.
    /// </summary>
    private static readonly TimeSpan PauseBetweenRounds = TimeSpan.FromSeconds(1);

    /// <summary>How long after a start the monitor may take to find the resource.</summary>
    private static readonly TimeSpan SettleTimeout = TimeSpan.FromSeconds(5);

    public ActionTimes Start { get; } = new("start");

    public ActionTimes Monitor { get; } = new("monitor");

    public ActionTimes Stop { get; } = new("stop");

    /// <summary>Whether the resource is a promotable clone's instance, promoted and demoted in each round.</summary>
    public bool HasRoles { get; init; }

    public ActionTimes Promote { get; } = new("promote");

    public ActionTimes Demote { get; } = new("demote");

    public ActionTimes[] All => HasRoles ? [Start, Monitor, Promote, Demote, Stop] : [Start, Monitor, Stop];

    /// <summary>
    /// The longest time after a start during which the monitor did not find the resource. Zero if it always did at
    /// once.
    /// </summary>
    public TimeSpan LongestStartLag { get; private set; }

    /// <summary>
    /// The resource's instance name. It includes the agent's type, because agents name their files after it, and
    /// several may be measured at once.
    /// </summary>
    private string InstanceName => $"ocf-test-{agent.Agent.Type}";

    /// <summary>The measured times and failure rate, as a model of the agent for the simulator.</summary>
    public AgentModel Model => new(Start.Distribution, Stop.Distribution, Monitor.Distribution)
    {
        Promote = HasRoles ? Promote.Distribution : null,
        Demote = HasRoles ? Demote.Distribution : null,
        Fails = ActionTimes.FailureRate(All),
    };

    /// <exception cref="CommandFailure">The resource runs already, or its software is missing.</exception>
    public async Task RunAsync(int rounds, CancellationToken stop)
    {
        var probe = await CallAsync("monitor", TimeSpan.Zero);
        if (!probe.HasExited(NotRunning))
            throw new CommandFailure(ExitCode.Unavailable, $"{agent.Agent}: a monitor before the first start: {probe}");
        for (var i = 0; i < rounds && !stop.IsCancellationRequested; i++)
        {
            Start.Add(await CallAsync("start", TimeSpan.Zero));
            await WaitUntilRunningAsync();
            for (var monitorCount = 0; monitorCount < MonitorsPerRound; monitorCount++)
                Monitor.Add(await CallAsync("monitor", MonitorInterval));
            if (HasRoles)
            {
                Promote.Add(await CallAsync(Promote.Action, TimeSpan.Zero));
                Demote.Add(await CallAsync(Demote.Action, TimeSpan.Zero));
            }

            Stop.Add(await CallAsync("stop", TimeSpan.Zero));
            if (i + 1 < rounds) await Task.Delay(PauseBetweenRounds, CancellationToken.None);
        }
    }

    /// <summary>
    /// Waits until the monitor finds the resource. Some agents return from start before that, which a node does not
    /// notice because it monitors later.
    /// </summary>
    private async Task WaitUntilRunningAsync()
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            var monitor = await CallAsync("monitor", MonitorInterval);
            if (monitor.HasExited(0) || clock.Elapsed >= SettleTimeout) return;
            if (clock.Elapsed > LongestStartLag) LongestStartLag = clock.Elapsed;
        }
    }

    private Task<AgentRun> CallAsync(string action, TimeSpan interval) => bench.RunAsync(new AgentInvocation(
        agent.Agent, InstanceName, action, agent.Description?.TimeoutOf(action) ?? AgentBench.UsualTimeout)
    {
        Parameters = parameters,
        Interval = interval,
        InClone = HasRoles
            ? new CloneOptions(Max: 1, PromotedMax: 1, IsInterleaved: false, IsOrdered: false) { Notifies = true }
            : null,
    });
}

/// <summary>Collects the durations and failures of one agent action over many runs.</summary>
internal sealed class ActionTimes(string action)
{
    /// <summary>
    /// The distance from the median to the 99th percentile of a normal distribution, in hundredths of a standard
    /// deviation.
    /// </summary>
    private const int P99HundredthsOfDeviation = 233;

    private readonly List<TimeSpan> _times = [];

    public string Action => action;

    public int Failures { get; private set; }

    public string LastFailure { get; private set; } = "";

    public int Count => _times.Count;

    public TimeSpan Median => Percentile(50);

    public TimeSpan P99 => Percentile(99);

    /// <summary>A normal distribution with the measured median and 99th percentile.</summary>
    public SpanDistribution Distribution
    {
        get
        {
            var standardDeviation = (P99 - Median) * 100 / P99HundredthsOfDeviation;
            return new(DistributionKind.Normal, Round(Median), Round(standardDeviation));
        }
    }

    /// <summary>Returns the share of all runs of these actions that failed.</summary>
    public static Probability FailureRate(ActionTimes[] actions)
    {
        var failures = actions.Sum(each => each.Failures);
        var runs = Math.Max(actions.Sum(each => each.Count), 1);
        var partsPerMillion = (int)(1_000_000L * failures / runs);
        return new(partsPerMillion);
    }

    /// <param name="withReasons">Whether the row of an action that has failed ends with its last failure.</param>
    public static void WriteTable(ActionTimes[] actions, TextWriter output, bool withReasons)
    {
        output.WriteLine($"{"action",-8} {"runs",5} {"failed",7} {"median",9} {"p99",9}");
        foreach (var times in actions)
        {
            var reason = withReasons && times.Failures > 0 ? $"  {times.LastFailure}" : "";
            output.WriteLine(
                $"{times.Action,-8} {times.Count,5} {times.Failures,7} {HumanFormat.Duration(times.Median),9} " +
                $"{HumanFormat.Duration(times.P99),9}{reason}");
        }
    }

    public void Add(AgentRun run) => Add(run.Took, run.HasExited(0) ? null : $"{run}");

    public void Add(TimeSpan duration, string? failure)
    {
        _times.Add(duration);
        if (failure is null) return;
        Failures++;
        LastFailure = failure;
    }

    private TimeSpan Percentile(int percent)
    {
        var sorted = _times.Order().ToArray();
        return sorted[Math.Min(sorted.Length - 1, sorted.Length * percent / 100)];
    }

    /// <summary>Rounds to a multiple of 100 microseconds, and to at least that much.</summary>
    private static TimeSpan Round(TimeSpan time) =>
        TimeSpan.FromMicroseconds(Math.Max(100, Math.Round(time.TotalMicroseconds / 100) * 100));
}
