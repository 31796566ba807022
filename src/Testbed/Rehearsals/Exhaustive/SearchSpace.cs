using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// How long an exhaustive rehearsal waits without any change before it considers the cluster settled ("calm"). The wait
/// depends on the cluster's state, because a recovery may still follow a long silence.
/// </summary>
/// <param name="Start">
/// The earliest time for a fault. By then tickets are granted, and each fence device has been checked.
/// </param>
/// <param name="Up">The wait while all services run.</param>
/// <param name="Down">
/// The wait while a service is down, its death has not been noticed, or two partitions have quorum.
/// </param>
/// <param name="Unfenced">The wait while a lost node is not fenced.</param>
/// <param name="Busy">
/// The wait while an agent is at work, and after a single fault. It outlasts the timeouts of fencing, witnesses and
/// agents.
/// </param>
internal sealed record CalmWaits(TimeSpan Start, TimeSpan Up, TimeSpan Down, TimeSpan Unfenced, TimeSpan Busy)
{
    /// <summary>Longer monitor intervals and failure timeouts are not waited for.</summary>
    private static readonly TimeSpan MaxAwaitedInterval = TimeSpan.FromHours(1);

    /// <param name="isFull">
    /// Wait as long as a single-fault rehearsal does, which shows whether the shorter waits are sufficient.
    /// </param>
    public static CalmWaits ForCluster(RehearsedCluster rehearsed, bool isFull)
    {
        var cluster = rehearsed.Cluster;

        // How long it may take until monitors have noticed a resource's failure, and that failure has expired.
        var detectionTime = LongestOf(
            from service in rehearsed.RunningServices
            from each in service.Members
            select service.GetMonitorInterval(each) * each.Watch.Failures + each.FailureTimeout);

        // The rehearsal's Timeout, after which a service counts as lost, is a fixed base plus the cluster's timeouts.
        var clusterTimeouts = rehearsed.Timeout - RehearsedCluster.BaseTimeout;
        var unfenced = clusterTimeouts + detectionTime;

        // A recovery may be delayed by fencing (HoldTime), by arbiters that reserve a ticket, and by detection.
        var ticketReservation = new QuorumSurvey(cluster).LongestReservation;
        var witnessTimeout = cluster.Quorum.Witness?.Timeout ?? TimeSpan.Zero;
        var down = rehearsed.HoldTime + ticketReservation
            + LongestOf([detectionTime, cluster.Properties.DcDeadtime, witnessTimeout]);

        var longestRestart = LongestOf(cluster.Resources.Select(each => each.StartTimeout + each.StopTimeout));
        var fullWait = rehearsed.Timeout + detectionTime;
        var busy = fullWait + rehearsed.SettleTime + longestRestart;
        var start = TimeSpan.FromSeconds(15);
        return isFull
            ? new(start, Up: rehearsed.HoldTime, Down: fullWait, Unfenced: fullWait, busy)
            : new(start, Up: rehearsed.ReactionTime, down, Unfenced: LongestOf([down, unfenced]), busy);
    }

    /// <summary>
    /// Returns the longest of the spans, ignoring those that exceed <see cref="MaxAwaitedInterval"/>.
    /// </summary>
    private static TimeSpan LongestOf(IEnumerable<TimeSpan> spans) =>
        spans.Where(each => each <= MaxAwaitedInterval).DefaultIfEmpty().Max();
}

/// <summary>
/// The data that all runs of an exhaustive rehearsal share: the cluster, the faults, the waits and the parsed scenario.
/// </summary>
internal sealed class SearchSpace
{
    private readonly Dictionary<string, Step> _stepsByText;

    /// <param name="depth">The maximum number of faults in one run.</param>
    /// <param name="isFull">Disables the optional reductions of the search space.</param>
    public SearchSpace(RehearsedCluster cluster, int depth, bool isFull)
    {
        Cluster = cluster;
        Depth = depth;
        IsFull = isFull;
        Faults = new FaultCatalog(cluster).ListAll();
        Waits = CalmWaits.ForCluster(cluster, isFull);
        // A run may take the longest wait after each fault, and six more such waits as a margin.
        var runLimit = TimeSpan.FromMinutes(Math.Ceiling((depth + 6) * Waits.Busy.TotalMinutes));
        Frame = new ScenarioFrame(
            TimeText.Write(runLimit), cluster.Models.ScenarioText.TrimEnd(),
            RehearsedFault.InitialSteps(cluster.Original));

        // Parse the steps of all faults once, by appending them to one scenario with placeholder times. A lasting step
        // is undone by a later repair, so it needs a placeholder duration too. A transient step ends by itself.
        var lasting = Faults.SelectMany(each => each.LastingSteps);
        var transient = Faults.SelectMany(each => each.TransientSteps);
        var timedStepTexts = lasting.Select(each => $"for: 1s, {each}").Concat(transient)
            .Select(each => $"at: 1s, {each}").ToList();
        var parsed = RehearsedCluster.ParseScenario(Frame.Write("exhaustive", comment: "", seed: 1, timedStepTexts));

        // Index the parsed steps by their text. Several faults may share a step.
        var textsWithSteps = lasting.Concat(transient).Zip(parsed.Steps.TakeLast(timedStepTexts.Count));
        _stepsByText = textsWithSteps.DistinctBy(each => each.First).ToDictionary();

        // The base scenario is what remains without these steps and without claims.
        Scenario = parsed with
        {
            Steps = [.. parsed.Steps.SkipLast(timedStepTexts.Count)],
            Expect = parsed.Expect with { Claims = [] },
        };
    }

    public RehearsedCluster Cluster { get; }

    public int Depth { get; }

    public bool IsFull { get; }

    public IReadOnlyList<SearchedFault> Faults { get; }

    public CalmWaits Waits { get; }

    /// <summary>The parts that all scenarios of this rehearsal share: time limit, cluster and initial steps.</summary>
    public ScenarioFrame Frame { get; }

    /// <summary>The base scenario, with all invariants and no faults.</summary>
    public Scenario Scenario { get; }

    /// <summary>
    /// Returns the step with this text from one of the <see cref="Faults"/>. Each step is parsed only once.
    /// </summary>
    public Step StepOf(string text) => _stepsByText[text];
}
