namespace Ocf.Scenarios;

/// <summary>The faults that the <c>fail-database</c> step can inject into one copy of a simulated database.</summary>
internal enum DatabaseFault
{
    /// <summary>As a standby it admits no session. It can stream and be promoted, but sends no WAL.</summary>
    RefusesSessions,

    /// <summary>The server loads no new upstream and no new synchronous standbys.</summary>
    IgnoresReload,

    /// <summary>A standby replays nothing until it is restarted.</summary>
    ReplayHangs,

    /// <summary>A standby replays nothing, and after a restart admits no session either.</summary>
    ReplayStalls,

    /// <summary>No WAL can be written to the disk.</summary>
    CannotFlush,
    LosesTablespace,

    /// <summary>The server dies, and an older backup is restored in place.</summary>
    RolledBack,
    DiskFull,
    ArchiveFails,
}
