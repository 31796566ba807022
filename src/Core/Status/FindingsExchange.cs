using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Fetches the findings of the other members when a client asks, so a cluster that is not monitored sends nothing. A
/// client gets only reports that have arrived after its request.
/// </summary>
/// <remarks>
/// A finding is a warning that a node reports, with its remedy. A notice is a finding that only informs. A member asks
/// with <c>WarningsWanted</c>, and gets a <c>FindingsReport</c>. If the view has a member of an earlier release, the
/// answer is a <c>WarningsReport</c> with plain sentences instead.
/// </remarks>
internal sealed class FindingsExchange(ManagerView view)
{
    // The latest report of each member, by node index.
    private readonly SortedDictionary<int, Report> _reports = [];

    // The members that were asked in this view and have not answered. They are not asked again before Until.
    private (ViewId View, NodeSet Nodes, Instant Until) _pendingQuery;

    /// <summary>
    /// How many reports have arrived. Each report is stamped with this count, so a value of it marks a point in time.
    /// </summary>
    public long ArrivalCount { get; private set; }

    /// <summary>The other members, or none if the view's protocol level does not support this exchange.</summary>
    private NodeSet Peers =>
        view.Current is { Level: >= FeatureLevel.MemberWarnings } ? view.Members - view.Self : NodeSet.Empty;

    /// <summary>Returns the peers that have sent no report since <see cref="ArrivalCount"/> had that value.</summary>
    public NodeSet GetPeersSilentSince(long arrivalCount) =>
        Peers.Where(node => (_reports.GetValueOrDefault(node.Index)?.Arrival ?? 0) <= arrivalCount);

    /// <summary>
    /// Returns each peer's latest report, if it came after <see cref="ArrivalCount"/> had that value.
    /// </summary>
    public IReadOnlyList<Report> GetReportsSince(long arrivalCount) =>
        (Peers - GetPeersSilentSince(arrivalCount)).Select(node => _reports[node.Index]);

    /// <summary>
    /// Requests reports from the given members. A silent member is asked at most once per token timeout, however many
    /// clients wait, because its answers would pile up behind a stalled disk.
    /// </summary>
    public void RequestReports(Instant now, NodeSet nodes, Effects effects)
    {
        if (_pendingQuery.View != view.Id || now >= _pendingQuery.Until)
            _pendingQuery = (view.Id, NodeSet.Empty, now + view.Configuration.Timing.Token);
        var notYetAsked = nodes - _pendingQuery.Nodes;
        if (!notYetAsked.IsEmpty) effects.Send(notYetAsked, new WarningsWanted());
        _pendingQuery.Nodes |= nodes;
    }

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case WarningsWanted request when Peers.Contains(input.From):
                effects.Send(input.From, BuildReport(request.Host));
                break;
            case FindingsReport report:
                StoreReport(input.From, report.Findings, report.Facts with { Node = input.From }, report.Notices);
                break;
            case WarningsReport report:
                StoreReport(
                    input.From, [.. report.Warnings.Select(LegacyFindingConverter.FromSentence)], facts: null,
                    notices: []);
                break;
        }
    }

    /// <summary>Returns the facts that this node reports about itself to a member or a client.</summary>
    public static MemberFacts ReadLocalFacts(Stack stack, View? view)
    {
        var self = stack.Context.Self;
        var isBusy = !stack.Of<IFencing>().Pending.IsEmpty
            || (view?.Coordinator == self && !stack.Of<IManager>().IsStable);
        var nonZeroGauges =
            from gauge in ClusterConditions.Gauges
            let number = gauge.ReadFrom(stack.StatusOf(gauge.Component)) ?? 0
            where number != 0
            select new GaugeValue(gauge.Component, gauge.Key, number);
        return new(self, isBusy, [.. nonZeroGauges]);
    }

    /// <summary>Builds this node's report in the form that the protocol level of the view allows.</summary>
    private Message BuildReport(HostFacts host)
    {
        var findings = new NodeFindings(host);
        if (view.Current?.Level >= FeatureLevel.Findings)
            return new FindingsReport(
                ReadLocalFacts(host.Stack, view.Current),
                findings.SelectForReport(view.Members, FindingsReport.MaxFindings),
                view.Current.Level >= FeatureLevel.Notices
                    ? [.. findings.Notices.Take(FindingsReport.MaxNotices)]
                    : []);
        return new WarningsReport(
            [.. findings.SelectForReport(view.Members, WarningsReport.MaxWarnings)
                .Select(LegacyFindingConverter.ToSentence)]);
    }

    private void StoreReport(
        NodeId from, IReadOnlyList<Finding> findings, MemberFacts? facts, IReadOnlyList<Finding> notices)
    {
        ArrivalCount++;
        _reports[from.Index] = new(ArrivalCount, findings, facts, notices);
        _pendingQuery.Nodes -= from;
    }

    /// <summary>The latest report of one member.</summary>
    /// <param name="Arrival">The value of <see cref="ArrivalCount"/> once this report was counted.</param>
    /// <param name="Facts">Null in a view with a node of an earlier release.</param>
    internal sealed record Report(
        long Arrival, IReadOnlyList<Finding> Findings, MemberFacts? Facts, IReadOnlyList<Finding> Notices);
}
