namespace Ocf.Scenarios;

/// <summary>What is wrong with the server or the data of one copy of a database.</summary>
internal enum DatabaseFault
{
    RefusesSessions,
    IgnoresReload,
    ReplayHangs,
    ReplayStalls,
    CannotFlush,
    LosesTablespace,
    RolledBack,
    DiskFull,
    ArchiveFails,
}
