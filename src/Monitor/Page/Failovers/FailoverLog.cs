using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>
/// Finds failovers by comparing consecutive snapshots of the monitored node's status. The node's feed of changes is not
/// enough, because it shows when actions on other nodes are requested, but not when they end.
/// </summary>
/// <remarks>
/// A downtime is a period in which one service (a group, clone or single resource) ran nowhere, or had no primary. It
/// is "open" until the service is back. A failover is a set of downtimes that began together. For each snapshot, the
/// log compares every service with its last sighting (where and when it was last seen running), adds the downtimes that
/// have begun, and then updates the open ones.
/// </remarks>
internal sealed class FailoverLog
{
    public const int Capacity = 20;

    /// <summary>
    /// Downtimes belong to one failover only if they begin within this time, even if that failover is still open.
    /// </summary>
    private static readonly TimeSpan GroupingWindow = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long a node that resumes after a freeze may take to learn from heartbeats that its view is outdated.
    /// </summary>
    private static readonly TimeSpan ViewConfirmationDelay = TimeSpan.FromSeconds(10);

    /// <summary>The failovers, newest first.</summary>
    private readonly List<(int Number, List<Downtime> Downtimes)> _failovers = [];

    /// <summary>The last sighting of each running service, by service id.</summary>
    private Dictionary<string, Sighting> _sightings = [];

    /// <summary>
    /// Whether the node has failed to answer, or may have had an outdated view, since its view was last confirmed.
    /// </summary>
    private bool _hadObservationGap;

    /// <summary>Whether the node has lacked quorum in or since the last snapshot that was evaluated.</summary>
    private bool _lackedQuorum;

    /// <summary>Since when the node has answered reliably without a break. Null while it does not.</summary>
    private DateTimeOffset? _answeringSince;

    /// <summary>The id of the last view that was trusted to be current.</summary>
    private ulong _confirmedView;
    private int _lastFailoverNumber;

    /// <summary>Newest first.</summary>
    public IReadOnlyList<Failover> Failovers { get; private set; } = [];

    /// <summary>Updates the failovers from the next snapshot, unless it is unreliable or incomplete.</summary>
    public void Observe(Snapshot snapshot)
    {
        var isUnreliable = !snapshot.IsAnswering || snapshot.MayBeOutdated();
        _hadObservationGap |= isUnreliable;
        if (isUnreliable) _answeringSince = null;
        else _answeringSince ??= snapshot.TakenAt;
        _lackedQuorum |= !snapshot.Status.Details.IsQuorate;
        if (isUnreliable || !snapshot.Status.IsComplete) return;
        // After a gap in observation, the view is trusted once it has changed, or once enough time has passed.
        var hasAnsweredLongEnough = _answeringSince is { } answeringSince
            && (snapshot.TakenAt - answeringSince).Duration() >= ViewConfirmationDelay;
        var isViewConfirmed = !_hadObservationGap || snapshot.Status.View != _confirmedView || hasAnsweredLongEnough;
        if (isViewConfirmed) _confirmedView = snapshot.Status.View;
        var services = Service.FindAll(snapshot);
        var evidence = new DowntimeEvidence(snapshot, _hadObservationGap);
        var now = snapshot.TakenAt;
        var sightings = new Dictionary<string, Sighting>();
        foreach (var service in services.Values)
        {
            var lastSighting = _sightings.GetValueOrDefault(service.Id);
            var isStateUnknown = service.Nodes is []
                && service.Instances.Any(each => each.State == ResourceState.Unknown);
            if (isStateUnknown && lastSighting is not null)
            {
                sightings[service.Id] = lastSighting; // Keep the last sighting until the probes show the state.
                continue;
            }

            var downtime = lastSighting is null ? null : evidence.FindDowntime(lastSighting, service);
            if (downtime is not null) AddDowntime(downtime);
            var sighting =
                GetNextSighting(lastSighting, service, hasNewDowntime: downtime is not null, isViewConfirmed, now);
            if (sighting is not null) sightings[service.Id] = sighting;
        }

        UpdateDowntimes(services, evidence, now);
        _sightings = sightings;
        _hadObservationGap = !isViewConfirmed;
        _lackedQuorum = !snapshot.Status.Details.IsQuorate;
        Failovers = [.. _failovers.Select(each => new Failover(each.Number, [.. each.Downtimes]))];
    }

    /// <summary>Returns the sighting to compare the next snapshot with, or null if the service is down.</summary>
    private static Sighting? GetNextSighting(
        Sighting? lastSighting, Service service, bool hasNewDowntime, bool isViewConfirmed, DateTimeOffset now)
    {
        // If nothing seems to have changed but the view may be outdated, there is no proof that the service still runs.
        var seemsUnchanged =
            !hasNewDowntime && lastSighting is not null && service.Nodes.SequenceEqual(lastSighting.Service.Nodes);
        if (seemsUnchanged && !isViewConfirmed) return lastSighting;
        if (service.Nodes is not [])
        {
            var runningSince = hasNewDowntime || lastSighting is null ? now : lastSighting.Since;
            return new Sighting(service, runningSince, now);
        }

        // During a live migration the service is listed on no node, but it is not down.
        if (service.IsMigrating && lastSighting is not null) return lastSighting with { At = now };
        return null;
    }

    /// <summary>Extends or closes the open downtimes, and fills in the causes that were unknown.</summary>
    private void UpdateDowntimes(Dictionary<string, Service> services, DowntimeEvidence evidence, DateTimeOffset now)
    {
        foreach (var (_, downtimes) in _failovers)
            for (var i = 0; i < downtimes.Count; i++)
            {
                var service = services.GetValueOrDefault(downtimes[i].Service);
                if (downtimes[i].IsOpen) downtimes[i] = UpdateOpenDowntime(downtimes[i], service, now);
                // Try again to find a missing cause. The cluster publishes the reason for an action only after the
                // action, and a node that rejoins learns it later still.
                if (downtimes[i].Cause == "" && service is not null)
                    downtimes[i] = downtimes[i] with { Cause = evidence.FindCause(downtimes[i], service) };
            }
    }

    /// <summary>
    /// Brings an open downtime up to date. <paramref name="service"/> is null if it was disabled or removed.
    /// </summary>
    private Downtime UpdateOpenDowntime(Downtime downtime, Service? service, DateTimeOffset now)
    {
        var startingState = service is { NeedsPrimary: true } ? ResourceState.Promoting : ResourceState.Starting;
        var startingNode = service?.Instances.FirstOrDefault(each => each.State == startingState).Node;
        // The target is the node where the service is back, or else where it is starting, or else the one seen earlier.
        var target = "";
        if (service is not null) target = service.Nodes.FirstOrDefault() ?? startingNode ?? downtime.Target;
        var isActiveOnTarget = service is not null
            && service.Instances.Any(each => each.Node == target && each.State != ResourceState.Stopped);
        // The time at which the start was first seen stays valid only while the target is the same.
        var knownStartingAt = target == downtime.Target ? downtime.StartingAt : null;
        return downtime with
        {
            Until = now > downtime.Until ? now : downtime.Until, // The clock may have been set back.
            IsOpen = service is { Nodes: [] },
            // During a gap or without quorum, the service may have run where this node could not see it.
            IsUpperBound = downtime.IsUpperBound || _hadObservationGap || _lackedQuorum,
            Target = target,
            StartingAt = isActiveOnTarget ? knownStartingAt ?? now : null,
        };
    }

    /// <summary>
    /// Adds a downtime to the latest failover if it overlaps that one and is of another service. Otherwise it begins a
    /// new failover.
    /// </summary>
    private void AddDowntime(Downtime downtime)
    {
        if (_failovers is [var (_, latest), ..] && BelongsToFailover(downtime, latest))
        {
            latest.Add(downtime);
            return;
        }

        _lastFailoverNumber++;
        _failovers.Insert(0, (_lastFailoverNumber, [downtime]));
        if (_failovers.Count > Capacity) _failovers.RemoveAt(Capacity);
    }

    private static bool BelongsToFailover(Downtime downtime, List<Downtime> failover)
    {
        var beganTogether = (downtime.From - failover[0].From).Duration() <= GroupingWindow;
        var overlaps = failover.Exists(each => each.IsOpen || each.Until >= downtime.From);
        var repeatsService = failover.Exists(each => each.Service == downtime.Service);
        return beganTogether && overlaps && !repeatsService;
    }
}
