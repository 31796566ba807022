using System.Globalization;
using System.Text;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Queries the remote PostgreSQL server that data is fetched from, the "source". That is the primary for a repair (a
/// rewind or a new copy), or any other copy for a restore. Every query has a timeout. The source's "archive queue" is
/// where its agent keeps the WAL files that have yet to be archived.
/// </summary>
internal sealed class RepairSource(ServerPaths paths, UpstreamServer upstream, CancellationToken cancellation)
{
    /// <summary>The timeout of queries whose duration grows with the size of the database.</summary>
    private static readonly TimeSpan LongTimeout = TimeSpan.FromMinutes(10);

    /// <summary>The folders of the source's archive queue, relative to its data directory.</summary>
    private string[] QueueFolders
    {
        get
        {
            var queue = new ArchiveQueue(paths);
            return [Path.GetRelativePath(paths.Data, queue.OwnFolder),
                Path.GetRelativePath(paths.Data, queue.InheritedFolder)];
        }
    }

    /// <summary>The tablespace folders on the source, by OID.</summary>
    /// <remarks>The result is cached. It omits tablespaces without an absolute path, such as built-in ones.</remarks>
    public Dictionary<string, string> Tablespaces => field ??=
        ParsePairs(Query("select oid, pg_tablespace_location(oid) from pg_tablespace"))
            .Where(each => each.Value.StartsWith('/')).ToDictionary();

    /// <summary>The source's timeline history, up to the current end of its WAL.</summary>
    public TimelineHistory History
    {
        get
        {
            UpstreamWal? wal = null;

            // Only the history is needed, so the other arguments are placeholders.
            RunWithTimeout(ManagedServer.Timeout, programs => wal = upstream.ReadWal(programs, end: 0, segmentSize: 1));
            return wal?.History ?? new(Ends: []);
        }
    }

    /// <summary>Returns the text of the source's history file for that timeline; null if it has none.</summary>
    public string? ReadHistoryFile(int timeline)
    {
        var lines =
            Query($"select encode(pg_read_binary_file('pg_wal/{timeline:X8}.history', 0, 1e7::int, true), 'hex')");
        if (lines is not [.., var hex] || hex == "") return null;
        return Encoding.UTF8.GetString(Convert.FromHexString(hex));
    }

    /// <summary>Fetches a segment that the primary has removed from its WAL, and has not archived yet.</summary>
    /// <returns>False if the source's archive queue has no file of that name.</returns>
    public bool TryFetchUnarchived(string name, ulong expectedLength, string localFile) =>
        TryFetch([.. QueueFolders.Select(folder => $"{folder}/{name}")], expectedLength, localFile);

    /// <summary>Fetches a segment from the source's archive queue or WAL. The segment may be incomplete.</summary>
    public bool TryFetchSegment(string name, ulong expectedLength, string localFile)
    {
        string[] suffixes = ["", ".partial"];
        var candidates =
            from suffix in suffixes
            from folder in QueueFolders.Append("pg_wal")
            select $"{folder}/{name}{suffix}";
        return TryFetch([.. candidates], expectedLength, localFile);
    }

    /// <summary>Lists the segments and history files that wait to be archived on the source.</summary>
    public string[] ListUnarchivedNames() => Query($$"""
        select string_agg(distinct replace(name, '.ready', ''), '/')
        from unnest(array['{{string.Join("', '", QueueFolders)}}', 'pg_wal/archive_status']) folder,
            pg_ls_dir(folder, true, false) name
        where name ~ '^([0-9A-F]{24}([.]partial)?|[0-9A-F]{8}[.]history)([.]ready)?$'
        """)[^1].Split('/', StringSplitOptions.RemoveEmptyEntries);

    public bool HasSameDatabase() =>
        Query("select system_identifier from pg_control_system()").Contains($"{unchecked((long)upstream.System)}");

    public void CheckIsPrimary() => RunWithTimeout(ManagedServer.Timeout, upstream.CheckIsPrimary);

    /// <summary>
    /// Throws if the source runs another major version. The server could not start on such a copy, so it would be
    /// fetched again and again.
    /// </summary>
    public void CheckVersion()
    {
        var version = Query("select current_setting('server_version_num')::int / 10000")[^1];
        if (version != $"{ServerPaths.ReadVersionFile(paths.AgentFolder)}")
            throw new IOException($"the primary runs PostgreSQL {version}: install that here, and set 'version'");
    }

    public void Checkpoint() => Query("checkpoint", LongTimeout);

    /// <summary>Makes the source write a WAL record, by committing a transaction that has an id.</summary>
    public void WriteWalRecord() => Query("select pg_current_xact_id()");

    /// <summary>Makes the source switch to a new WAL segment.</summary>
    public void CompleteSegment() => Query("select pg_switch_wal()");

    /// <summary>Lists the segments and history files in the source's WAL folder.</summary>
    public string[] ListWalNames() =>
        Query("select string_agg(name, '/') from pg_ls_dir('pg_wal', false, false) name where name ~ '^[0-9A-F]{8}'")
            [^1].Split('/');

    /// <summary>
    /// Returns why the source refuses the ordinary connection that <c>pg_rewind</c> needs, or null if it accepts it.
    /// </summary>
    public string? FindRefusal()
    {
        try
        {
            RunWithTimeout(
                ManagedServer.Timeout, programs => programs.Run("psql", "-Xqw", "-d", upstream.Connection, "-c;"));
            return null;
        }
        catch (IOException fault)
        {
            return fault.Message;
        }
    }

    /// <summary>
    /// Returns the source's size in bytes for each part: <c>data</c>, <c>pg_wal</c>, or the OID of a tablespace.
    /// </summary>
    /// <param name="isForRewind">
    /// If true, all links are followed and all files count, as in a rewind. The query then fails at a file that the
    /// server cannot read, before a rewind would fail halfway. If false, only logged relations count.
    /// </param>
    /// <remarks>
    /// The query has three steps. First it lists the files of the data directory recursively. Then it marks the files
    /// of unlogged relations, which it recognises by a sibling whose name ends in <c>_init</c>. Last it sums the sizes
    /// by part. The call of <c>pg_read_binary_file</c> reads zero bytes, and only serves to fail at an unreadable file.
    /// </remarks>
    public Dictionary<string, long> MeasureSizes(bool isForRewind) => ParsePairs(Query($"""
        set jit = off;
        with recursive files(path, size, isdir) as (
            select '.', 0::bigint, true
            union all
            select child, stat.size, stat.isdir
            from files, pg_ls_dir(case when files.isdir then path end, true, false) name,
                concat(path, '/', name) child, pg_stat_file(child, true) stat
            where (name !~ '^pgsql_tmp' or ({isForRewind} and path = '.')) and ({isForRewind} or child ~
                '^[.]/(base|global|pg_tblspc)(/(PG_{ServerPaths.ReadVersionFile(paths.AgentFolder)}_)?[0-9][^/]*)*$'))
        select coalesce(substring(path from '^[.]/pg_tblspc/([0-9]+)/'), substring(path from '^[.]/(pg_wal)/'), 'data'),
            sum(size) + coalesce(sum(length(
                case when size > 0 and path !~ '/[0-9]+/[0-9]' then pg_read_binary_file(path, 0, 0, true) end)), 0)
        from (select *, bool_or(path ~ '_init$') over (partition by substring(path from '^.*/[0-9]+')) unlogged
            from files where not isdir) file
        where {isForRewind} or not unlogged group by 1
        """, LongTimeout)).ToDictionary(each => each.Key, each => long.Parse(each.Value, CultureInfo.InvariantCulture));

    /// <summary>Parses the rows of a query with two columns, which <c>psql</c> separates by a vertical bar.</summary>
    private static IEnumerable<(string Key, string Value)> ParsePairs(List<string> lines) =>
        lines.Select(each => each.Split('|', 2)).Where(each => each.Length == 2).Select(each => (each[0], each[1]));

    /// <summary>Downloads a file in chunks. Returns false if it does not exist or is shorter than expected.</summary>
    /// <remarks>Each chunk travels as one line of hexadecimal text, which is empty if there is no more data.</remarks>
    /// <param name="remotePaths">Paths on the source. The first of them that exists is fetched.</param>
    private bool TryFetch(string[] remotePaths, ulong expectedLength, string localFile)
    {
        const int chunkBytes = 4 << 20;
        using var copy = File.Create(localFile);
        while ((ulong)copy.Length < expectedLength)
        {
            var reads = remotePaths.Select(each => $"pg_read_binary_file('{each}', {copy.Length}, {chunkBytes}, true)");
            var lines = Query($"select encode(coalesce({string.Join(", ", reads)}), 'hex')");
            if (lines is not [.., var chunk] || chunk == "") return false;
            copy.Write(Convert.FromHexString(chunk));
        }

        return true;
    }

    private List<string> Query(string statement, TimeSpan? timeout = null)
    {
        List<string> lines = [];
        RunWithTimeout(timeout ?? ManagedServer.Timeout, programs => lines = upstream.Query(programs, statement));
        return lines;
    }

    private void RunWithTimeout(TimeSpan timeout, Action<ServerPrograms> action)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        deadline.CancelAfter(timeout);
        try
        {
            action(new ServerPrograms(paths, deadline.Token));
        }
        catch (IOException) when (deadline.IsCancellationRequested)
        {
            throw new IOException($"the primary has not answered for {timeout.TotalSeconds} s: look for locks there");
        }
    }
}
