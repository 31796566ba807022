namespace Ocf.Locks;

/// <summary>
/// Counts the locks of this node's clients in one lockspace. The counts are updated incrementally, because counting
/// 250,000 locks for each metrics scrape would delay heartbeats.
/// </summary>
internal sealed class LockspaceCounters(string name)
{
    public string Name => name;

    /// <summary>All counted locks, including those that stand for an open lockspace.</summary>
    public int Entries { get; private set; }

    /// <summary>How many times clients have the lockspace open.</summary>
    public int Clients { get; private set; }

    public int Granted { get; private set; }

    public int Waiting { get; private set; }

    /// <param name="sign">1 to add the lock in its current state, -1 to subtract it.</param>
    public void Adjust(OwnLock ownLock, int sign)
    {
        Entries += sign;
        if (ownLock.IsLockspace)
        {
            Clients += sign;
            return;
        }

        if (ownLock.Mode is not null) Granted += sign;
        if (ownLock.Pending is not null) Waiting += sign;
    }
}
