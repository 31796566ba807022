using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>The replicated state of one database: its record, and the last report of each copy (paper 4.4.5).</summary>
/// <param name="Revision">The revision of the record's entry, used for compare-and-set.</param>
/// <param name="Reports">The reports in node order. Some of their nodes may have been removed from the cluster.</param>
internal sealed record DatabaseState(DatabaseRecord Record, ulong Revision, IReadOnlyList<CopyReport> Reports)
{
    /// <summary>Returns the initial state, before any entry is read.</summary>
    /// <param name="generation">See <see cref="AttributesListed.Generation"/>.</param>
    public static DatabaseState CreateEmpty(ulong generation) =>
        new(DatabaseRecord.None with { Generation = generation }, Revision: 0, Reports: []);

    /// <summary>The report of the elected primary, if it says that the copy serves.</summary>
    public CopyReport? ServingPrimary => Record is { IsElecting: false, Primary: { } primary }
        && ReportOf(primary.Node) is { Copy.Server: ServerState.Primary } report && report.Election == Record.Election
            ? report
            : null;

    /// <summary>Returns the state after a change of one entry: the record or a copy's report.</summary>
    /// <param name="value">Null if the entry was deleted.</param>
    public DatabaseState With(string key, string? value, ulong revision)
    {
        // The entry's name is the last segment of its key.
        var name = key[(key.LastIndexOf(StateLimits.Below) + 1)..];
        if (name != DatabaseKeys.RecordName)
        {
            var report = DatabaseKeys.Parse<CopyReport>(value);
            if (report is not null && DatabaseKeys.GetReportName(report.Node) == name) return With(report);
            // A deleted or invalid entry removes the report.
            return this with { Reports = [.. Reports.Where(each => DatabaseKeys.GetReportName(each.Node) != name)] };
        }

        // Discard a record of another generation. A backup or a recovered minority may lack later elections, so its
        // record would vouch for an outdated copy.
        var record = DatabaseKeys.Parse<DatabaseRecord>(value);
        if (record is null || record.Generation != Record.Generation)
            record = CreateEmpty(Record.Generation).Record with { Timeline = record?.Timeline ?? 0 };
        return this with { Record = record, Revision = value is null ? 0 : revision };
    }

    public DatabaseState With(CopyReport report) => this with
    {
        Reports = [.. Reports.Where(each => each.Node != report.Node).Append(report).OrderBy(each => each.Node.Index)],
    };

    public CopyReport? ReportOf(NodeId node) => Reports.FirstOrDefault(each => each.Node == node);

    public IEnumerable<CopyReport> ReportsOf(NodeSet nodes) => Reports.Where(each => nodes.Contains(each.Node));

    /// <summary>Whether the copy's node still had that exact copy when it last reported.</summary>
    public bool HasCopy(CopyName copy) => ReportOf(copy.Node) is { Copy.Data: CopyData.Whole } report
        && report.Name == copy && !Record.IsForeign(report.Copy);

    /// <summary>Whether the node's server was running when it last reported.</summary>
    public bool IsServerRunning(NodeId node) => ReportOf(node) is { Copy.Server: not ServerState.Down };

    /// <summary>Whether both ends report a stream from the primary to that node.</summary>
    public bool IsStreamingTo(NodeId node) => ReportOf(node) is { Copy.IsStreaming: true } standby
        && ServingPrimary?.Copy.Streams.Any(each => each.Copy == standby.Name) == true;

    /// <summary>The logical slots of the primary that a failover to that node would lose.</summary>
    public string[] GetMissingSlots(NodeId node) =>
        [.. ServingPrimary?.Copy.Slots.Except(ReportOf(node)?.Copy.Slots ?? []) ?? []];

    /// <summary>
    /// Whether a node has reported a frozen copy in the current election. A position from before the election may have
    /// grown since, by acknowledged writes.
    /// </summary>
    public bool HasAnswered(NodeId node) =>
        ReportOf(node) is { } report && report.Election == Record.Election && StandbyRules.IsFrozen(report.Copy);

    /// <summary>By how many bytes that node is behind the primary's last report; null if that is not known.</summary>
    public ulong? GetLagBytes(NodeId node)
    {
        if (ServingPrimary is not { Copy: var primary } || ReportOf(node) is not { } standby || !HasCopy(standby.Name))
            return null;

        // Prefer the primary's own figure for the stream. A replayed position of zero is unknown.
        var standbyLsn = primary.Streams.Where(each => each.Copy == standby.Name)
            .Max(each => (ulong?)(each.Replayed == 0 ? each.Flushed : each.Replayed));
        return primary.Position.Lsn - Math.Min(primary.Position.Lsn, standbyLsn ?? standby.Copy.Position.Lsn);
    }
}
