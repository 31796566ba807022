using Ocf.Cli;
using Ocf.Lab;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>Makes a resource fail over repeatedly in the lab. It must run inside the namespaces of a lab.</summary>
internal sealed class FailoverLab
{
    private readonly Scenario _scenario;
    private readonly ProgressLine _progress;

    // The node and the time of each death of a daemon. Each death causes one failover.
    private readonly List<(string Node, DateTimeOffset At)> _deaths = [];

    // Whether the last daemon event was a death.
    private bool _wasLastEventDeath;

    private FailoverLab(int failoverCount, ProgressLine progress)
    {
        _progress = progress;
        // The scenario kills the daemon that runs the resource. TIMES is its placeholder for how often.
        var text = EmbeddedScenario.ReadText("Failovers.failover.yaml").Replace("TIMES", $"{failoverCount}");
        _scenario = EmbeddedScenario.Parse(text, "failover");
    }

    /// <summary>Runs the failovers, and returns those for which the logs show every phase.</summary>
    /// <param name="folder">Where the lab keeps its files.</param>
    public static IReadOnlyList<Failover> Run(int failoverCount, string folder, ProgressLine progress)
    {
        var lab = new FailoverLab(failoverCount, progress);
        LabRun.Run(lab._scenario, seed: 1, folder, lab.OnKeyEvent, LogFormat.Json);
        var logs = Directory.EnumerateFiles(Path.Combine(folder, "nodes"), "log", SearchOption.AllDirectories);
        var log = new FailoverLog(logs.SelectMany(File.ReadLines));
        // Each failover is looked for in the logs between one death and the next.
        var searchEndTimes = lab._deaths.Skip(1).Select(death => death.At).Append(DateTimeOffset.MaxValue);
        return [.. lab._deaths.Zip(searchEndTimes, (death, end) => log.Find(death.Node, death.At, end))
            .OfType<Failover>()];
    }

    /// <summary>
    /// Records when a daemon dies. A killed process is reported again when the lab reaps it, so only the first report
    /// counts.
    /// </summary>
    private void OnKeyEvent(KeyEvent keyEvent)
    {
        if (keyEvent is not { What: DaemonChanged changed, Node: { } node }) return;
        if (!changed.IsRunning && !_wasLastEventDeath)
        {
            _deaths.Add((_scenario.Cluster.NameOf(node), DateTimeOffset.UtcNow));
            _progress.Advance("failovers");
        }

        _wasLastEventDeath = !changed.IsRunning;
    }
}
