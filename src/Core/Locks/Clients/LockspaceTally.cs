namespace Ocf.Locks;

/// <summary>
/// What the clients of this node have in one lockspace. It is kept up to date, because to count 250,000 locks for each
/// scrape would delay heartbeats.
/// </summary>
internal sealed class LockspaceTally(string name)
{
    public string Name => name;

    public int Entries { get; private set; }

    public int Clients { get; private set; }

    public int Granted { get; private set; }

    public int Waiting { get; private set; }

    /// <param name="sign">1 adds the lock as it is now, and -1 takes it back.</param>
    public void Count(OwnLock own, int sign)
    {
        Entries += sign;
        if (own.IsSpace)
        {
            Clients += sign;
            return;
        }

        if (own.Mode is not null) Granted += sign;
        if (own.Wish is not null) Waiting += sign;
    }
}
