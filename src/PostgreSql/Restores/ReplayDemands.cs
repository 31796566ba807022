namespace Ocf.PostgreSql;

/// <summary>
/// Collects what replaying a range of WAL requires of this node beyond what the current database needs: tablespace
/// folders, prepared transactions and disk space.
/// </summary>
internal sealed class ReplayDemands
{
    private readonly SortedSet<string> _tablespaces = new(StringComparer.Ordinal);
    private int _openPrepared;
    private long _walBytes;

    /// <summary>The highest number of transactions in this WAL that are prepared at the same time.</summary>
    public int MaxPrepared { get; private set; }

    public void Add(WalRecord record)
    {
        _walBytes += (long)(record.End.Lsn - record.Start);
        // Only a tablespace with an absolute path needs a folder outside the data directory.
        if (record.CreatedTablespace is ['/', ..] folder) _tablespaces.Add(folder);
        if (record.IsPrepare)
        {
            _openPrepared++;
            MaxPrepared = Math.Max(MaxPrepared, _openPrepared);
        }

        if (record.EndsPreparedTransaction) _openPrepared = Math.Max(0, _openPrepared - 1);
    }

    /// <exception cref="IOException">The replay would fail.</exception>
    public void CheckTablespaces()
    {
        if (_tablespaces.FirstOrDefault(folder => !Directory.Exists(folder)) is { } missing)
            throw new IOException(
                $"the WAL creates a tablespace in {missing}: create that folder for the server's user on each node");
    }

    /// <summary>
    /// Throws if the disk has no room for the data to grow during the replay. That growth is estimated as a share of
    /// the growth from the backup to the present, in proportion to the WAL that is replayed.
    /// </summary>
    /// <param name="laterWalBytes">The size of the WAL from the target to the present.</param>
    public void CheckRoom(ServerPaths paths, StagedData staged, long laterWalBytes)
    {
        var share = (double)_walBytes / Math.Max(1, _walBytes + laterWalBytes);
        var growth = OwnedFiles.Data(paths.Data).Bytes - OwnedFiles.Data(staged.Data).Bytes;
        if (Disks.FindShortage((paths.Data, (long)(growth * share))) is { } shortage)
            throw new IOException($"to replay the WAL, {shortage}");
    }
}
