using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// The stage of a rebuild, which replaces or repairs the data of a PostgreSQL copy. While a rebuild is under way, only
/// its own job may start a server on the data directory.
/// </summary>
internal enum RebuildStage
{
    /// <summary>The previous content is being moved away.</summary>
    Clearing,

    /// <summary><c>initdb</c> is writing the data.</summary>
    Creating,

    /// <summary><c>pg_basebackup</c> is writing the data.</summary>
    Copying,

    /// <summary>
    /// <c>pg_rewind</c> is writing the data, or the server is replaying the WAL that makes it consistent.
    /// </summary>
    Repairing,
}

/// <summary>
/// A marker file which records that a rebuild is in progress. It is persisted before the data directory changes, and
/// removed once the data is consistent.
/// </summary>
/// <param name="Aside">While clearing: where the content goes. Empty if it is deleted.</param>
/// <param name="WalLink">The target of <c>pg_wal</c>, if that was a link.</param>
/// <param name="Tablespaces">
/// The tablespace folders of this copy, including those that no link currently points to.
/// </param>
internal sealed record RebuildMark(RebuildStage Stage, string Aside, string WalLink, string[] Tablespaces)
{
    /// <summary>
    /// Returns the mark, or null if there is none. Also returns null if an operator has since replaced the data,
    /// because the mark must not invalidate that data.
    /// </summary>
    public static RebuildMark? Read(ServerPaths paths)
    {
        if (!File.Exists(GetMarkPath(paths))) return null;
        var lines = ServerFiles.Read(GetMarkPath(paths)).Split('\n');
        if (lines is not [var stageName, var creationTime, var aside, var link, .. var tablespaces]
            || !Enum.TryParse<RebuildStage>(stageName, out var stage))
            throw new IOException($"{GetMarkPath(paths)} is damaged: move it and {paths.Data} away");

        // In these stages the directory holds the data that the mark was written for. If its creation time differs, an
        // operator has replaced it. In the other stages the rebuild itself creates new data, so the time proves
        // nothing.
        var isStageWithData = stage is RebuildStage.Clearing or RebuildStage.Repairing;
        var isReplaced = isStageWithData && paths.HasData && creationTime != GetDataCreationTime(paths);
        return isReplaced ? null : new RebuildMark(stage, aside, link, tablespaces);
    }

    public static void Remove(ServerPaths paths) => DurableFile.Delete(GetMarkPath(paths));

    public void Write(ServerPaths paths) => ServerFiles.WriteIfChanged(
        GetMarkPath(paths),
        string.Join('\n', [$"{Stage}", GetDataCreationTime(paths), Aside, WalLink, .. Tablespaces]));

    private static string GetMarkPath(ServerPaths paths) => paths.InAgentFolder("unfinished");

    /// <summary>
    /// The creation time of the <c>global</c> folder, which identifies the data: a rename preserves it, and a restore
    /// does not.
    /// </summary>
    private static string GetDataCreationTime(ServerPaths paths) => $"{Libc.GetBirthTime(paths.InData("global"))}";
}
