namespace Ocf.Scenarios;

/// <summary>The faults that the <c>fail-database</c> step can inject into one copy of a simulated database.</summary>
internal enum DatabaseFault
{
    /// <summary>As a standby the copy admits no session. It can stream and be promoted, but sends no WAL.</summary>
    RefusesSessions,

    /// <summary>The server ignores changes of its upstream server and of its synchronous standbys.</summary>
    IgnoresReload,

    /// <summary>A standby replays nothing until it is restarted.</summary>
    ReplayHangs,

    /// <summary>A standby replays nothing, and after a restart admits no session either.</summary>
    ReplayStalls,

    /// <summary>No WAL can be written to the disk.</summary>
    CannotFlush,

    /// <summary>A tablespace is missing. A standby that runs meanwhile has useless data afterwards.</summary>
    LosesTablespace,

    /// <summary>The server dies, and an older backup is restored in place.</summary>
    RolledBack,

    /// <summary>The data disk is full. A primary accepts no writes, and a standby replays nothing.</summary>
    DiskFull,

    /// <summary>As the primary the copy archives nothing, so only the copies have the newest WAL.</summary>
    ArchiveFails,
}
