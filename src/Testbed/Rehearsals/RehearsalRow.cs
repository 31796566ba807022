using Ocf.Cli;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>Summarizes the effect of all runs of one fault on one service, as a row of the report.</summary>
/// <remarks>
/// Each run gives one <see cref="Outage"/>. Its <c>IsLost</c> means that the service did not come back while the fault
/// lasted, and its <c>BlamedViolation</c> is the violated invariant for which this service is blamed, if any.
/// </remarks>
/// <param name="limit">The longest downtime that the user accepts; null for any.</param>
internal sealed class RehearsalRow(
    RehearsedCluster cluster, RehearsedService service, RehearsedFault fault, IReadOnlyList<Outage> outages,
    TimeSpan? limit = null)
{
    /// <summary>The downtimes in ticks, in ascending order, of the runs in which the service came back.</summary>
    private readonly long[] _downtimes =
        [.. outages.Where(outage => !outage.IsLost).Select(outage => outage.Downtime.Ticks).Order()];

    public RehearsedService Service => service;

    public RehearsedFault Fault => fault;

    public string Name => $"{service.Id}-{fault.Name}";

    /// <summary>The row's heading. For the death of a resource, it says which part of the service dies.</summary>
    public string Title
    {
        get
        {
            if (!fault.IsDeath) return fault.Title;
            // The victim is the member that the rehearsal kills: the one whose death takes longest to notice.
            var victimId = service.Victims.First().Id;
            var lastMemberId = service.LastMembers.First().Id;
            if (victimId != lastMemberId) return $"its member {victimId} dies";
            if (service.NeedsPrimary) return "its primary dies";
            if (service.IsReplicated) return "one instance dies";
            return service.Members.Count() > 1 ? $"its last member, {lastMemberId}, dies" : fault.Title;
        }
    }

    public int Runs => outages.Count;

    /// <summary>Runs in which the service did not come back while the fault lasted.</summary>
    public int UnrecoveredRuns => Runs - _downtimes.Length;

    /// <summary>The seeds with which the service did not even run before the fault.</summary>
    public ulong[] NeverRanSeeds { get; } =
        [.. outages.Where(each => each.Cause == OutageCause.NeverRan).Select(each => each.Seed).Order()];

    /// <summary>The worst run; null if the service never ran.</summary>
    public Outage? WorstOutage { get; } = outages.MaxBy(each => each.Severity);

    public bool RecoversSafely => WorstOutage is { IsLost: false, BlamedViolation: null };

    /// <summary>Whether the service always came back safely, but later than the limit allows.</summary>
    public bool IsTooSlow => RecoversSafely && limit is { } maxDowntime && WorstDowntime > maxDowntime;

    public TimeSpan? ExceededLimit => IsTooSlow ? limit : null;

    /// <summary>Whether the row fails the rehearsal, unless the user has accepted the failure.</summary>
    public bool HasFailed => !RecoversSafely || IsTooSlow;

    public TimeSpan MedianDowntime => DowntimeAtPercentile(50);

    public TimeSpan WorstDowntime => DowntimeAtPercentile(100);

    /// <summary>The text that is shown instead of the downtimes; empty if the row does not fail.</summary>
    public string FailureText => WorstOutage switch
    {
        null => "it never ran",
        { BlamedViolation: not null } =>
            "unsafe" + FormatShareOfRuns(outages.Count(each => each.BlamedViolation is not null)),
        // The only runs that fail are those in which the service did not even start before the fault.
        _ when UnrecoveredRuns > 0 && UnrecoveredRuns == NeverRanSeeds.Length => NeverRanText,
        { IsLost: true } =>
            "until repaired" + FormatShareOfRuns(UnrecoveredRuns - NeverRanSeeds.Length)
                + (NeverRanSeeds is [] ? "" : $"; {NeverRanText}"),
        _ => IsTooSlow ? $"{Rehearsal.FormatTime(WorstDowntime)} (over the limit)" : "",
    };

    public string ResultText => HasFailed ? FailureText : Rehearsal.FormatTime(WorstDowntime);

    /// <summary>How reliable the downtime is: the basis of the least reliable duration that is part of it.</summary>
    public TimeBasis Basis
    {
        get
        {
            // The duration of a boot is never measured.
            if (fault.AwaitsBoot || outages.Any(each => each.AwaitedBoot)) return TimeBasis.Guessed;

            // Collect the agents whose durations count: those of related services and, after a fencing, the devices'.
            var dependents = cluster.Services.Where(other => other.Dependencies.Contains(service));
            var members = service.Dependencies.Concat(dependents).SelectMany(each => each.Members);
            var wasFenced = outages.Any(each => each.WasFenced);
            var agents = members.Select(member => member.Agent);
            if (wasFenced) agents = agents.Concat(cluster.Cluster.Fencing.Select(device => device.Agent));
            var bases = cluster.Models.SourcesOf(agents).Select(source => source.Basis);
            // TimeBasis is ordered from the most to the least reliable.
            return bases.DefaultIfEmpty(TimeBasis.Guessed).Max();
        }
    }

    /// <summary>An explanation of the result of the worst run.</summary>
    public string Explanation => WorstOutage switch
    {
        null when AllowedNodes.IsEmpty => "Its constraints allow it on no node.",
        null => "It does not run even without a fault; 'ocf simulate' shows its placement.",
        { BlamedViolation: { } broken } => Explain(broken, cluster, service),
        _ when IsTooSlow =>
            $"It comes back, but not within the limit of {HumanFormat.ExactDuration(limit ?? default)}.",
        { Cause: OutageCause.NeverRan } => "Whether it starts without a fault depends on which agent is ready first.",
        { Cause: OutageCause.Confined } =>
            $"Its constraints allow it only on {Rehearsal.FormatList(AllowedNodes.Select(cluster.Cluster.NameOf))}.",
        { Cause: OutageCause.NoNode } when fault.Name == "split" => "The nodes fence each other at the same time.",
        { Cause: OutageCause.NoNode } => "No node is left that has power and a network.",
        { Cause: OutageCause.NoQuorum } when cluster.Original.Quorum is { TwoNode: true, Waits: true } =>
            "Both nodes go down, and after its boot neither has quorum without the other ('wait-for-all').",
        { Cause: OutageCause.NoQuorum } => "The remaining nodes have no quorum.",
        { Cause: OutageCause.LostRace } =>
            "The unplugged node keeps quorum and its services, so no reachable node can take them over.",
        { Cause: OutageCause.Unfenced } => "No device confirms that the lost node is off, so nothing is recovered.",
        { Cause: OutageCause.Recurs } =>
            "The service comes back, but goes down again and again while the fault lasts.",
        { Cause: OutageCause.NotStarted } => WhyNotStarted(fault.TargetsIn(service).First()),
        // In the remaining cases the service came back, so the text explains why that took as long as it did.
        _ when fault.IsDeath => "Its recovery begins only when the next monitor finds the failure, which takes up to "
            + $"{HumanFormat.ExactDuration(service.Victims.Max(service.GetMonitorInterval))}.",
        _ when cluster.Original.Fencing is [{ IsWatchdog: true }] =>
            "The other nodes wait for the lost node's watchdog.",
        _ => "Recovery is slow, because fencing waits for the timeout of a device that does not answer.",
    };

    private string NeverRanText =>
        $"it never ran with seed{(NeverRanSeeds is [_] ? "" : "s")} {string.Join(',', NeverRanSeeds)}";

    private NodeSet AllowedNodes => new Bans(cluster.Cluster).AllowedNodes(service);

    /// <summary>Describes a violated invariant, and the setting that causes it if one is known.</summary>
    /// <param name="service">Null if the violation may be that of any service.</param>
    public static string Explain(PromiseResult broken, RehearsedCluster cluster, RehearsedService? service = null) =>
        $"{Describe(broken.Promise)} {Hazards.FindCause(broken, cluster.Original, service)}".TrimEnd();

    /// <summary>Says what the violation of an invariant means for the user.</summary>
    private static string Describe(Promise broken) =>
        broken.Id switch
        {
            "S1" => "A resource runs on two nodes at once. That can destroy data.",
            "S2" => "A second copy starts while the first may still run. That can destroy data.",
            "S3" => "Two partitions have quorum at once, so each may run the services.",
            "S6" => "The nodes keep conflicting cluster states, so a confirmed change, such as a ban, a standby "
                + "or a configuration edit, can be lost.",
            "S14" => "A replica is promoted that lacks acknowledged writes, so these are lost.",
            "S15" => "A resource starts although it is banned, disabled or without its ticket.",
            "S16" => "Two sites hold a ticket at once, so both may run its resources.",
            "L6" => "A node is fenced again and again without a new fault.",
            _ => $"The guarantee '{broken.Word}' is violated ({broken.Sentence}).",
        };

    /// <summary>Explains why a resource of the service was not started again after the fault.</summary>
    private string WhyNotStarted(Resource member) => (fault.Name, member) switch
    {
        // The fault "death" kills the resource, and the fault "stop" makes its stop fail.
        ("death", { IsWatched: false }) => $"No monitor checks whether {member.Id} still runs.",
        ("death", { OnFail.Monitor: OnFail.Ignore or OnFail.Block or OnFail.Stop })
            or ("stop", { OnFail.Stop: OnFail.Block }) => "Its 'on-fail' forbids a recovery.",
        ("death", _) when service.GetMonitorInterval(member) > TimeSpan.FromHours(1) =>
            $"The monitor of {member.Id} runs only every {HumanFormat.Duration(service.GetMonitorInterval(member))}, "
            + $"so the failure "
            + "goes unnoticed.",
        ("stop", _) when WorstOutage is { WasFenced: false } =>
            "Its stop fails and its node is not fenced, so it may still run there and cannot start elsewhere.",
        _ when service.UsesDlm && !cluster.Original.Properties.FencingEnabled =>
            "The DLM grants no lock until a lost node is fenced, and fencing is off.",
        ("route", _) => "Its rules do not move it to a node with a route.",
        _ when fault.Name.StartsWith("arbiter", StringComparison.Ordinal) =>
            "Its ticket expires without a majority of the arbiters.",
        _ when WorstOutage?.Obstacle is { } obstacle => $"In the end {obstacle}.",
        _ => "It does not come back; its timeline shows the last steps.",
    };

    private string FormatShareOfRuns(int count) => count == Runs ? "" : $" in {count} of {Runs} runs";

    private TimeSpan DowntimeAtPercentile(int percentile) =>
        _downtimes.Length == 0 ? TimeSpan.Zero : new TimeSpan(LimitJudge.Percentile(_downtimes, percentile));
}
