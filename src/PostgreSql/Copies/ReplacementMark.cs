using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// A marker file which records that a restore or an upgrade is replacing the data of a copy. While it exists, the copy
/// counts as partial. Each method can be repeated after a power loss.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item><see cref="Begin"/> writes the mark, and sets the previous data aside.</item>
/// <item>The restore or upgrade creates the new data, and <see cref="Complete"/> adds its identity to the mark.</item>
/// <item>Either <see cref="Adopt"/> keeps the new data, or <see cref="RollBack"/> returns to the previous data.</item>
/// </list>
/// <see cref="RebuildMark"/> is a second marker file. It is written when the previous data is moved away, and means
/// that the data directory does not hold that data any more.
/// </remarks>
/// <param name="Data">The id of the restore or upgrade and, once the new data is complete, its identity.</param>
/// <param name="SetAsidePath">The path at which the previous data is set aside.</param>
/// <param name="IsRollingBack">
/// The new data has been deleted, so whatever is in the data directory is the previous data.
/// </param>
internal sealed record ReplacementMark(Replacement Data, string SetAsidePath, bool IsRollingBack = false)
{
    /// <summary>Returns the mark, or null if there is none.</summary>
    public static ReplacementMark? Read(ServerPaths paths)
    {
        var lines = ServerFiles.Read(GetFilePath(paths)).Split('\n');
        if (lines is [""]) return null;

        // The file has one field on each line, as Write produces them. Only a completed restore adds a result line.
        if (lines
            is not [var procedure, var id, var system, var timeline, var aside, var direction, .. var optionalLines])
            throw new IOException($"{GetFilePath(paths)} is damaged: move it and {paths.Data} away");
        var replacement = new Replacement(
            WalText.ParseHex(procedure), WalText.ParseHex(id), WalText.ParseHex(system),
            (int)WalText.ParseHex(timeline))
        {
            OldDataFolder = aside, Result = DatabaseKeys.Parse<RestoreResult>(optionalLines.FirstOrDefault()),
        };
        return new ReplacementMark(replacement, aside, IsRollingBack: direction == "back");
    }

    /// <summary>
    /// Writes the mark and sets the previous data aside. If an earlier attempt has done that, deletes its partial data.
    /// <paramref name="procedure"/> is the id of the restore or upgrade.
    /// </summary>
    public static ReplacementMark Begin(ServerPaths paths, DataJobSteps jobSteps, ulong procedure)
    {
        var mark = Read(paths) ?? new ReplacementMark(new(procedure), jobSteps.PreviousData.NewSetAsidePath);
        mark.Write(paths);
        var isFirstAttempt = RebuildMark.Read(paths) is null;
        jobSteps.PreviousData
            .MoveDataAway(isMerelyOutdated: false, setAsidePath: isFirstAttempt ? mark.SetAsidePath : null);
        return mark;
    }

    /// <summary>Records that the new data is complete. The server must have stopped cleanly on it.</summary>
    /// <param name="result">Null for an upgrade.</param>
    public void Complete(ServerPaths paths, RestoreResult? result = null)
    {
        var data = new DataFolder(paths);
        var control = ControlFile.Read(paths);
        if (control.State != "shut down") throw new IOException($"the server does not stop cleanly; see {paths.Log}");
        // This file makes PostgreSQL start as a standby next time.
        ServerFiles.WriteIfChanged(paths.InData("standby.signal"), text: "");
        data.RenewId();
        var completed =
            new Replacement(Data.Procedure, data.Id, control.System, control.Checkpoint.Timeline) { Result = result };
        (this with { Data = completed }).Write(paths);
    }

    /// <summary>Ends the replacement and keeps the new data, which the cluster has adopted.</summary>
    public static void Adopt(ServerPaths paths)
    {
        // Discard the configuration files that an upgrade was holding for the new major version.
        new CarriedFiles(paths).Discard();
        RebuildMark.Remove(paths);
        DurableFile.Delete(GetFilePath(paths));
    }

    /// <summary>Ends the replacement by deleting the new data and moving the previous data back.</summary>
    public void RollBack(ServerPaths paths)
    {
        var previous = new PreviousDataMover(paths, new ServerPrograms(paths));
        // Clear the new data's identity in the mark first. Otherwise a repeated restore or upgrade would believe that
        // the data which is deleted here is still complete.
        var resetMark = this with { Data = new(Procedure: 0) };
        if (!IsRollingBack)
        {
            resetMark.Write(paths);
            // With a rebuild mark, the data directory holds the new data, which is now removed.
            if (RebuildMark.Read(paths) is not null) previous.MoveDataAway(isMerelyOutdated: false);
            (resetMark with { IsRollingBack = true }).Write(paths);
        }

        previous.PutBack(SetAsidePath);
        // DataParts recognises the data's folders by their inodes, and must forget them: a folder that also held the
        // operator's files was recreated instead of moved, so it has a new inode.
        new DataParts(paths).Forget();

        // If there was no previous data, leave a rebuild mark which says that the database has yet to be created.
        if (paths.HasData) RebuildMark.Remove(paths);
        else new RebuildMark(RebuildStage.Creating, Aside: "", previous.WalLink, Tablespaces: []).Write(paths);
        DurableFile.Delete(GetFilePath(paths));
    }

    private static string GetFilePath(ServerPaths paths) => paths.InAgentFolder("replacement");

    private void Write(ServerPaths paths)
    {
        var fields = $"{Data.Procedure:x}\n{Data.Id:x}\n{Data.System:x}\n{Data.Timeline:x}\n{SetAsidePath}\n";
        var direction = IsRollingBack ? "back" : "on";
        var resultLine = Data.Result is { } result ? $"\n{DatabaseKeys.Encode(result)}" : "";
        ServerFiles.WriteIfChanged(GetFilePath(paths), fields + direction + resultLine);
    }
}
