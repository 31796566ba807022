using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>The replicated state of one database: its record, and the last report of each copy (paper 4.4.5).</summary>
/// <remarks>
/// The record says which copy is the primary and which copies have its writes. A report is what a node last published
/// about its own copy. Each is one entry of the cluster's replicated state. A copy's name is its node together with a
/// random id, which changes whenever the data is wiped, rewound or copied again.
/// </remarks>
/// <param name="Revision">The revision of the record's entry, used for compare-and-set.</param>
/// <param name="Reports">The reports in node order. Some of their nodes may have been removed from the cluster.</param>
internal sealed record DatabaseState(DatabaseRecord Record, ulong Revision, IReadOnlyList<CopyReport> Reports)
{
    /// <summary>Returns the initial state, before any entry is read.</summary>
    /// <param name="generation">See <see cref="AttributesListed.Generation"/>.</param>
    public static DatabaseState CreateEmpty(ulong generation) =>
        new(DatabaseRecord.None with { Generation = generation }, Revision: 0, Reports: []);

    /// <summary>
    /// The report of the elected primary, if that report is from the last election and shows a running primary;
    /// otherwise null.
    /// </summary>
    public CopyReport? ServingPrimary
    {
        get
        {
            if (Record is not { IsElecting: false, Primary: { } primary }) return null;
            if (ReportOf(primary.Node) is not { Copy.Server: ServerState.Primary } report) return null;
            return report.Election == Record.Election ? report : null;
        }
    }

    /// <summary>Returns the state after a change of one entry: the record or a copy's report.</summary>
    /// <param name="text">The entry's encoded content, or null if the entry was deleted.</param>
    public DatabaseState With(string key, string? text, ulong revision)
    {
        // The entry's name is the last segment of its key.
        var name = key[(key.LastIndexOf(StateLimits.Below) + 1)..];
        if (name != DatabaseKeys.RecordName)
        {
            var report = DatabaseKeys.Parse<CopyReport>(text);
            if (report is not null && DatabaseKeys.GetReportName(report.Node) == name) return With(report);
            // A deleted or invalid entry removes the report.
            return this with { Reports = [.. Reports.Where(each => DatabaseKeys.GetReportName(each.Node) != name)] };
        }

        // Discard a record of another generation of the cluster. It comes from a backup or a recovered minority, and
        // may lack later elections, so it could name an outdated copy as the primary. Only its timeline is kept, so
        // that no timeline is assigned twice.
        var record = DatabaseKeys.Parse<DatabaseRecord>(text);
        if (record is null || record.Generation != Record.Generation)
            record = CreateEmpty(Record.Generation).Record with { Timeline = record?.Timeline ?? 0 };
        return this with { Record = record, Revision = text is null ? 0 : revision };
    }

    public DatabaseState With(CopyReport report) => this with
    {
        Reports = [.. Reports.Where(each => each.Node != report.Node).Append(report).OrderBy(each => each.Node.Index)],
    };

    public CopyReport? ReportOf(NodeId node) => Reports.FirstOrDefault(each => each.Node == node);

    public IEnumerable<CopyReport> ReportsOf(NodeSet nodes) => Reports.Where(each => nodes.Contains(each.Node));

    /// <summary>Returns the last position that was reported for the copy; zero if it is not known.</summary>
    public WalPosition GetReportedPosition(CopyName copy) =>
        ReportOf(copy.Node)?.Positions.FirstOrDefault(each => each.Id == copy.Id).Position ?? default;

    /// <summary>
    /// Whether the copy's node last reported that exact copy, with whole data of the cluster's own database.
    /// </summary>
    public bool HasCopy(CopyName copy) => ReportOf(copy.Node) is { Copy.Data: CopyData.Whole } report
        && report.Name == copy && !Record.IsForeign(report.Copy);

    /// <summary>Whether the node's server was running when it last reported.</summary>
    public bool IsServerRunning(NodeId node) => ReportOf(node) is { Copy.Server: not ServerState.Down };

    /// <summary>Whether both ends report a stream from the primary to that node.</summary>
    public bool IsStreamingTo(NodeId node) => ReportOf(node) is { Copy.IsStreaming: true } standby
        && ServingPrimary?.Copy.Streams.Any(each => each.Copy == standby.Name) == true;

    /// <summary>The logical slots of the primary that a failover to that node would lose.</summary>
    public string[] GetMissingSlots(NodeId node)
    {
        if (ServingPrimary is not { } primary) return [];
        var standbySlots = ReportOf(node)?.Copy.Slots ?? [];
        return [.. primary.Copy.Slots.Except(standbySlots)];
    }

    /// <summary>
    /// Whether a node has reported, during the current election, a frozen copy: one whose WAL cannot grow any more. A
    /// report from before the election does not count, because the copy may have acknowledged writes since.
    /// </summary>
    public bool HasAnswered(NodeId node) =>
        ReportOf(node) is { } report && report.Election == Record.Election && StandbyRules.IsFrozen(report.Copy);

    /// <summary>By how many bytes that node is behind the primary's last report; null if that is not known.</summary>
    public ulong? GetLagBytes(NodeId node)
    {
        if (ServingPrimary is not { Copy: var primary } || ReportOf(node) is not { } standby || !HasCopy(standby.Name))
            return null;

        // Prefer the position that the primary reports for the standby's stream. Replayed is zero if it is unknown.
        // Without a stream, Max returns null, and the standby's own report is used.
        var streamLsn = primary.Streams.Where(each => each.Copy == standby.Name)
            .Max(each => (ulong?)(each.Replayed == 0 ? each.Flushed : each.Replayed));
        var standbyLsn = streamLsn ?? standby.Copy.Position.Lsn;

        // The primary's report may be older than the standby's. The lag is then zero.
        return primary.Position.Lsn - Math.Min(primary.Position.Lsn, standbyLsn);
    }
}
