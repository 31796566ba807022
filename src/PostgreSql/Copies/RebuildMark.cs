using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>What is under way in a data directory that no server may start on.</summary>
internal enum RebuildStage
{
    /// <summary>The former content is moved away.</summary>
    Clearing,

    /// <summary><c>initdb</c> writes it.</summary>
    Creating,

    /// <summary><c>pg_basebackup</c> writes it.</summary>
    Copying,

    /// <summary><c>pg_rewind</c> writes it, or the server replays the WAL that makes it consistent.</summary>
    Repairing,
}

/// <summary>Durable before the data directory changes, and removed once that is consistent.</summary>
/// <param name="Aside">While clearing: where the content goes. Empty if it is deleted.</param>
/// <param name="WalLink">Where <c>pg_wal</c> has led, if it was a link.</param>
/// <param name="Tablespaces">Folders whose data is this copy's, also while no link leads there.</param>
internal sealed record RebuildMark(RebuildStage Stage, string Aside, string WalLink, string[] Tablespaces)
{
    /// <summary>Null also if an operator has put other data there since, which the mark must not condemn.</summary>
    public static RebuildMark? Read(ServerPaths paths)
    {
        if (!File.Exists(FileOf(paths))) return null;
        if (ServerFiles.Read(FileOf(paths)).Split('\n') is not [var word, var birth, var aside, var link, .. var rest]
            || !Enum.TryParse<RebuildStage>(word, out var stage))
            throw new IOException($"{FileOf(paths)} is damaged: move it and {paths.Data} away");
        var isReplaced = stage is RebuildStage.Clearing or RebuildStage.Repairing && paths.HasData
            && birth != BirthOf(paths);
        return isReplaced ? null : new RebuildMark(stage, aside, link, rest);
    }

    public static void Remove(ServerPaths paths) => DurableFile.Delete(FileOf(paths));

    public void Write(ServerPaths paths) => ServerFiles.Keep(
        FileOf(paths), string.Join('\n', [$"{Stage}", BirthOf(paths), Aside, WalLink, .. Tablespaces]));

    private static string FileOf(ServerPaths paths) => paths.InHome("unfinished");

    /// <summary>A rename keeps it, and a restore does not.</summary>
    private static string BirthOf(ServerPaths paths) => $"{Libc.BirthOf(paths.InData("global"))}";
}
