using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Fetches the findings of the other members when a client asks, so a cluster that is not monitored sends nothing. A
/// client gets only reports that have arrived after its request.
/// </summary>
internal sealed class MemberExchange(ManagerView view)
{
    // The latest report of each member, by node index.
    private readonly SortedDictionary<int, Report> _reports = [];

    // The members that were asked in this view and have not answered, and when they may be asked again.
    private (ViewId View, NodeSet Nodes, Instant Until) _awaited;

    /// <summary>
    /// How many reports have arrived. Each report is stamped with this count, so a value of it marks a point in time.
    /// </summary>
    public long Arrivals { get; private set; }

    /// <summary>The other members, or none if the view's protocol level does not support this exchange.</summary>
    private NodeSet Peers =>
        view.Current is { Level: >= FeatureLevel.MemberWarnings } ? view.Members - view.Self : NodeSet.Empty;

    /// <summary>Returns the peers that have sent no report since <see cref="Arrivals"/> had that value.</summary>
    public NodeSet SilentSince(long arrivals) =>
        Peers.Where(node => (_reports.GetValueOrDefault(node.Index)?.Arrival ?? 0) <= arrivals);

    /// <summary>Returns each peer's latest report, if it came after <see cref="Arrivals"/> had that value.</summary>
    public IReadOnlyList<Report> ReportedSince(long arrivals) =>
        (Peers - SilentSince(arrivals)).Select(node => _reports[node.Index]);

    /// <summary>
    /// Requests reports from the given members. A silent member is asked at most once per token timeout, however many
    /// clients wait, because its answers would pile up behind a stalled disk.
    /// </summary>
    public void Ask(Instant now, NodeSet nodes, Effects effects)
    {
        if (_awaited.View != view.Id || now >= _awaited.Until)
            _awaited = (view.Id, NodeSet.Empty, now + view.Configuration.Timing.Token);
        var unasked = nodes - _awaited.Nodes;
        if (!unasked.IsEmpty) effects.Send(unasked, new WarningsWanted());
        _awaited.Nodes |= nodes;
    }

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case WarningsWanted wanted when Peers.Contains(input.From):
                effects.Send(input.From, AnswerFrom(wanted.Host));
                break;
            case FindingsReport report:
                StoreReport(input.From, report.Findings, report.Facts with { Node = input.From }, report.Notices);
                break;
            case WarningsReport report:
                StoreReport(
                    input.From, [.. report.Warnings.Select(ReleasedTexts.OfSentence)], facts: null, notices: []);
                break;
        }
    }

    /// <summary>Returns the facts that this node reports about itself to a member or a client.</summary>
    public static MemberFacts FactsOf(Stack stack, View? view)
    {
        var self = stack.Context.Self;
        var isBusy = !stack.Of<IFencing>().Pending.IsEmpty
            || (view?.Coordinator == self && !stack.Of<IManager>().IsStable);
        var nonZeroGauges =
            from gauge in ClusterConditions.Gauges
            let number = gauge.In(stack.StatusOf(gauge.Component)) ?? 0
            where number != 0
            select new GaugeValue(gauge.Component, gauge.Key, number);
        return new(self, isBusy, [.. nonZeroGauges]);
    }

    /// <summary>Builds this node's report in the form that the protocol level of the view allows.</summary>
    private Message AnswerFrom(HostFacts host)
    {
        var findings = new NodeFindings(host);
        if (view.Current?.Level >= FeatureLevel.Findings)
            return new FindingsReport(
                FactsOf(host.Stack, view.Current), findings.Report(view.Members, FindingsReport.MaxFindings),
                view.Current.Level >= FeatureLevel.Notices
                    ? [.. findings.Notices.Take(FindingsReport.MaxNotices)]
                    : []);
        return new WarningsReport(
            [.. findings.Report(view.Members, WarningsReport.MaxWarnings).Select(ReleasedTexts.ToSentence)]);
    }

    private void StoreReport(
        NodeId from, IReadOnlyList<Finding> findings, MemberFacts? facts, IReadOnlyList<Finding> notices)
    {
        Arrivals++;
        _reports[from.Index] = new(Arrivals, findings, facts, notices);
        _awaited.Nodes -= from;
    }

    /// <summary>The latest report of one member.</summary>
    /// <param name="Arrival">The value of <see cref="Arrivals"/> once this report was counted.</param>
    /// <param name="Facts">Null in a view with a node of an earlier release.</param>
    internal sealed record Report(
        long Arrival, IReadOnlyList<Finding> Findings, MemberFacts? Facts, IReadOnlyList<Finding> Notices);
}
