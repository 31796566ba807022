using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Fetches the warnings of the other members when a client asks, so a cluster that is not monitored sends nothing. A
/// client gets only reports that have arrived after its request.
/// </summary>
internal sealed class WarningExchange(ManagerView view)
{
    // By node index.
    private readonly SortedDictionary<int, (long Arrival, IReadOnlyList<string> Warnings)> _reports = [];
    private (ViewId View, NodeSet Nodes, Instant Until) _awaited;

    /// <summary>How many reports have arrived.</summary>
    public long Arrivals { get; private set; }

    private NodeSet Peers =>
        view.Current is { Level: >= FeatureLevel.MemberWarnings } ? view.Members - view.Self : NodeSet.Empty;

    public NodeSet SilentSince(long arrivals) =>
        Peers.Those(node => _reports.GetValueOrDefault(node.Index).Arrival <= arrivals);

    public IEnumerable<string> ReportedSince(long arrivals) =>
        (Peers - SilentSince(arrivals)).Select(node => _reports[node.Index].Warnings).SelectMany(each => each);

    /// <summary>
    /// Answers pile up behind a stalled disk. So a silent member is asked once in a token, however many clients wait.
    /// </summary>
    public void Ask(Instant now, NodeSet nodes, Effects effects)
    {
        if (_awaited.View != view.Id || now >= _awaited.Until)
            _awaited = (view.Id, NodeSet.Empty, now + view.Configuration.Timing.Token);
        if ((nodes - _awaited.Nodes) is { IsEmpty: false } unasked) effects.Send(unasked, new WarningsWanted());
        _awaited.Nodes |= nodes;
    }

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case WarningsWanted wanted when Peers.Contains(input.From):
                effects.Send(input.From, Report([.. NodeWarnings.Of(wanted.Host, view.Members)]));
                break;
            case WarningsReport report:
                _reports[input.From.Index] = (++Arrivals, report.Warnings);
                _awaited.Nodes -= input.From;
                break;
        }
    }

    private WarningsReport Report(string[] all)
    {
        const int Listed = WarningsReport.MaxWarnings - 1;
        var rest = $"{view.Configuration.NameOf(view.Self)} has {all.Length - Listed} more warnings; "
            + "run 'ocf status' there";
        return new(all.Length <= WarningsReport.MaxWarnings ? all : [.. all.Take(Listed), rest]);
    }
}
