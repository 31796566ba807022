using System.Text;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Queries the PostgreSQL server on another node. A call may hang, so the keeper's own thread must make none.
/// </summary>
/// <param name="System">The system identifier of the database, as the keeper of that server has reported it.</param>
internal sealed record UpstreamServer(string Connection, ulong System)
{
    /// <summary>Returns the connection string with which the given copy streams from this server.</summary>
    public string StreamingConnectionFor(CopyName copy) =>
        $"{Connection} application_name={ServerSettings.GetApplicationName(copy)}";

    /// <summary>
    /// Runs statements over a replication connection, because clients may have used up the ordinary connections.
    /// </summary>
    public List<string> Query(ServerPrograms programs, params string[] statements) => programs.Run(
    [
        // The flags: no psqlrc, unaligned rows with '|' between columns, no headers, quiet, and no password prompt.
        "psql", "-XAtqw", "-vON_ERROR_STOP=1", "-d", Connection + " replication=database",
        .. statements.Select(each => $"-c{each}"),
    ]);

    /// <summary>
    /// Throws unless the server is the primary of this database. Another server may listen at that address, and nothing
    /// may be fetched from it.
    /// </summary>
    public void CheckIsPrimary(ServerPrograms programs)
    {
        var answer = Query(programs, "select system_identifier, pg_is_in_recovery() from pg_control_system()");
        // The expected row has the identifier as a signed number, and "f" because a primary is not in recovery.
        if (!answer.Contains($"{unchecked((long)System)}|f"))
            throw new IOException("the source is not the primary of this database");
    }

    /// <summary>Reads the server's timeline history, and whether it still has the WAL that a standby needs.</summary>
    /// <param name="end">Where the WAL of the standby ends.</param>
    public UpstreamWal ReadWal(ServerPrograms programs, ulong end, ulong segmentSize)
    {
        // The query lists the segment files that could hold the position 'end' on any timeline, and the history files.
        // Only a history file's name ends in 'y', and its row also has its content in hex. The current timeline is not
        // known in advance, and psql expands no variables in its arguments, so the right history file is picked below.
        var rows = Query(programs, "IDENTIFY_SYSTEM", $"""
            select name, case when name like '%y' then encode(pg_read_binary_file('pg_wal/' || name), 'hex') end
            from pg_ls_dir('pg_wal', false, false) name
            where name like '________{WalFolder.GetSegmentSuffix(end, segmentSize)}' or name like '________.history'
            order by length(name) desc, name desc limit 100
            """).ConvertAll(line => line.Split('|'));
        // The row of IDENTIFY_SYSTEM has the system identifier, the timeline, the flushed LSN and the database.
        if (rows.Find(row => row[0] == $"{System}") is not [_, var timeline, var lsn, _])
            throw new IOException("the server at that address has another database");
        var serverWalEnd = new WalPosition(ServerOptions.ParseNumber(timeline) ?? 0, WalText.ParseLsn(lsn));

        // Timeline 1 has no history file.
        var historyHex = rows.Find(row => row[0] == WalFolder.HistoryName(serverWalEnd.Timeline))?[1];
        if (historyHex is null && serverWalEnd.Timeline != 1)
            throw new IOException($"its timeline {timeline} has no history");
        var history =
            WalText.ParseHistory(Encoding.UTF8.GetString(Convert.FromHexString(historyHex ?? "")), serverWalEnd);

        // The standby needs nothing if it is not behind. Otherwise the server must still have the next segment.
        var neededSegment = GetSegmentNameToSend(history, end, segmentSize);
        var hasNeededWal = serverWalEnd.Lsn <= end || rows.Exists(row => row[0] == neededSegment);
        return new UpstreamWal(history, hasNeededWal);
    }

    /// <summary>
    /// Returns the name of the segment file from which a server sends the WAL at the position. Normally that is the
    /// file of the timeline that contains the position. But if that timeline ends within the same segment, the server
    /// reads the next timeline's file instead. If a second promotion followed within the segment, the server has
    /// renamed that file, so the name is not found there.
    /// </summary>
    public static string GetSegmentNameToSend(TimelineHistory history, ulong position, ulong segmentSize)
    {
        var timeline = history.Ends.SkipWhile(each => each.Lsn < position).ToList() switch
        {
            [var current, var next, ..] when current.Lsn / segmentSize == position / segmentSize => next.Timeline,
            [var current, ..] => current.Timeline,
            _ => 0,
        };
        return ArchivedRange.GetSegmentName(new(timeline, position), segmentSize);
    }
}
