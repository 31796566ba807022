using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks L8: no coordinator reports its health as OK while a wanted resource has run nowhere, or has had no primary,
/// for longer than the cluster needs to notice. It does not matter whether the resource could run.
/// </summary>
internal sealed class HiddenOutages(IServiceTruth truth) : IPeriodicChecker
{
    /// <summary>The time allowed for a command or a report to arrive, in addition to the time for a new view.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(5);

    // By resource: since when it is down, and when its agent was last faulty.
    private readonly long?[] _downSince = new long?[truth.ResourceCount];
    private readonly long[] _brokenAt = new long[truth.ResourceCount];

    // By group: the arbitrated tickets that it may need.
    private readonly Dictionary<int, string[]> _tickets = [];

    public Aspect Judges => Aspect.Resources;

    public bool IsExercised { get; private set; }

    /// <summary>
    /// Ends the recorded outage of a resource that is up again, because it may be up only between two polls.
    /// </summary>
    public string? Look()
    {
        for (var i = 0; i < truth.ChangedResources.Count; i++)
        {
            var index = truth.ChangedResources[i];
            if (_downSince[index] is null) continue;
            var resource = truth.Cluster.Resources[index];
            if (!IsDown(truth.Cluster.Groups[truth.Cluster.FindGroupWith(resource.Id)], resource))
                _downSince[index] = null;
        }

        return null;
    }

    public string? Poll()
    {
        NodeSet? content = null;
        string? offence = null;
        for (var i = 0; i < truth.Cluster.Groups.Count; i++)
        for (var place = 0; place < truth.Cluster.Groups[i].Members.Count; place++)
        {
            var group = truth.Cluster.Groups[i];
            var resource = group.Members[place];
            var isDown = place < group.StartedMembers && IsDown(group, resource);
            _downSince[resource.Index] = isDown ? _downSince[resource.Index] ?? truth.Now : null;
            if (_downSince[resource.Index] is not { } since) continue;
            if (truth.IsAgentBroken(resource.Index)) _brokenAt[resource.Index] = truth.Now;
            // An outage that began before this time should have been noticed by now.
            var due = truth.Now - TimeToNotice(group, resource).Ticks;
            if (since > due) continue;
            IsExercised = true;
            content ??= truth.Nodes.Where(node => truth.HealthOn(node) == HealthLevel.Ok);
            foreach (var node in content.Value) offence ??= Judge(node, resource, since, due);
        }

        return offence;
    }

    private string? Judge(NodeId node, Resource resource, long since, long due)
    {
        // A frozen node reports no status, and a node that has just resumed also needs time to notice.
        var hasBeenRunningLongEnough = truth.SoundSince(node) <= due;
        if (!hasBeenRunningLongEnough || truth.FileOn(node).FindResource(resource.Id) < 0) return null;
        if (BrokenAgentExemption.ExcusesHealth(truth, _brokenAt[resource.Index], due)) return null;
        if (UnnoticedDeathExemption.ExcusesHealth(truth, resource)) return null;
        return $"the health on {truth.Cluster.NameOf(node)} is OK, although {resource.Id} has "
            + $"{(truth.ActiveOn(resource.Index).IsEmpty ? "run nowhere" : "had no primary")} for "
            + $"{(truth.Now - since) / TimeSpan.TicksPerSecond} s";
    }

    private bool IsDown(ResourceGroup group, Resource resource) =>
        (truth.ActiveOn(resource.Index).IsEmpty || LacksPrimary(group, resource)) && truth.IsWanted(group.Index)
        && !truth.IsEnablePending(group.Index) && !IsAtOtherSite(group);

    private bool LacksPrimary(ResourceGroup group, Resource resource) =>
        group is { IsPromotable: true, StaysUnpromoted: false } && resource.MaxPromoted > 0
        && truth.PromotedOn(resource.Index).IsEmpty
        && group.SiblingsIn(truth.Cluster.Groups).All(each => truth.PromotedOn(each.Members[0].Index).IsEmpty);

    private bool IsAtOtherSite(ResourceGroup group) =>
        truth.Tickets?.Rivals.Any(site => site.IsActive && TicketsOf(group).Contains(site.Ticket)) == true;

    private string[] TicketsOf(ResourceGroup group)
    {
        if (_tickets.TryGetValue(group.Index, out var cached)) return cached;
        string[] tickets =
        [
            .. from tied in TiedGroups.Of(@group, truth.Cluster)
               from each in truth.Cluster.Tickets
               where tied.Has(each.Resource)
               select each.Ticket,
        ];
        _tickets[group.Index] = tickets;
        return tickets;
    }

    /// <summary>
    /// Returns how long the cluster may take to notice an outage. It includes the time for a monitor to detect a dead
    /// resource, and for the ticket reservation of a lost site to expire.
    /// </summary>
    private TimeSpan TimeToNotice(ResourceGroup group, Resource resource)
    {
        var time = Slack + 3 * truth.Configurations.Max(each => each.Timing.Token);
        var watch = resource.Watch;
        if (truth.Resource(resource.Index).IsDisturbed)
            time += watch.Monitors.Select(each => each.Interval).Append(resource.Monitor).Max() + watch.Jitter
                + watch.HeartbeatTimeout + resource.MonitorTimeout;
        var longestTicketExpiry = truth.Configurations.SelectMany(each => each.ArbitratedTickets)
            .Where(each => TicketsOf(group).Contains(each.Id))
            .Select(each => each.Reservation + each.RenewalFreq).DefaultIfEmpty().Max();
        return time + longestTicketExpiry;
    }
}
