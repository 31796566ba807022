using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// A marker file which records that a restore or an upgrade is replacing the data. It is persisted before the previous
/// data is set aside, and removed once the cluster has adopted the new data or the previous data is back. While it
/// exists, the copy counts as partial. Each method can be repeated after a power loss.
/// </summary>
/// <param name="Data">The procedure and, once the new data is complete, the identity of that data.</param>
/// <param name="Aside">The path at which the previous data is set aside.</param>
/// <param name="IsRollingBack">
/// The new data has been deleted, so whatever is in the data directory is the previous data.
/// </param>
internal sealed record ReplacementMark(Replacement Data, string Aside, bool IsRollingBack = false)
{
    /// <summary>Returns the mark, or null if there is none.</summary>
    public static ReplacementMark? Read(ServerPaths paths)
    {
        var lines = ServerFiles.Read(FileOf(paths)).Split('\n');
        if (lines is [""]) return null;
        if (lines
            is not [var procedure, var id, var system, var timeline, var aside, var direction, .. var optionalLines])
            throw new IOException($"{FileOf(paths)} is damaged: move it and {paths.Data} away");
        var replacement = new Replacement(
            WalText.ParseHex(procedure), WalText.ParseHex(id), WalText.ParseHex(system),
            (int)WalText.ParseHex(timeline))
        {
            OldDataFolder = aside, Result = DatabaseKeys.Parse<RestoreResult>(optionalLines.FirstOrDefault()),
        };
        return new ReplacementMark(replacement, aside, IsRollingBack: direction == "back");
    }

    /// <summary>Sets the data aside, or deletes what an earlier attempt has made.</summary>
    public static ReplacementMark Begin(ServerPaths paths, DataJobSteps work, ulong procedure)
    {
        var mark = Read(paths) ?? new ReplacementMark(new(procedure), work.Previous.NewSetAsidePath);
        mark.Write(paths);
        work.Previous.MoveDataAway(isMerelyOutdated: false, RebuildMark.Read(paths) is null ? mark.Aside : null);
        return mark;
    }

    /// <summary>Records that the new data is complete. The server must have stopped cleanly on it.</summary>
    /// <param name="result">Null for an upgrade.</param>
    public void Complete(ServerPaths paths, RestoreResult? result = null)
    {
        var data = new DataFolder(paths);
        var control = ControlFile.Read(paths);
        if (control.State != "shut down") throw new IOException($"the server does not stop cleanly; see {paths.Log}");
        ServerFiles.WriteIfChanged(paths.InData("standby.signal"), text: "");
        data.RenewId();
        var completed =
            new Replacement(Data.Procedure, data.Id, control.System, control.Checkpoint.Timeline) { Result = result };
        (this with { Data = completed }).Write(paths);
    }

    /// <summary>Ends the replacement and keeps the new data, which the cluster has adopted.</summary>
    public static void Adopt(ServerPaths paths)
    {
        new CarriedFiles(paths).Discard();
        RebuildMark.Remove(paths);
        DurableFile.Delete(FileOf(paths));
    }

    /// <summary>Ends the replacement by deleting the new data and moving the previous data back.</summary>
    public void PutBack(ServerPaths paths)
    {
        var previous = new PreviousData(paths, new ServerPrograms(paths));
        // Reset the result first, so that a repeated procedure does not mistake the data deleted here for complete.
        var resetMark = this with { Data = new(Procedure: 0) };
        if (!IsRollingBack)
        {
            resetMark.Write(paths);
            if (RebuildMark.Read(paths) is not null) previous.MoveDataAway(isMerelyOutdated: false);
            (resetMark with { IsRollingBack = true }).Write(paths);
        }

        previous.PutBack(Aside);
        // A folder that held files of the operator was recreated instead of moved, so its identity has changed.
        new DataParts(paths).Forget();
        if (paths.HasData) RebuildMark.Remove(paths);
        else new RebuildMark(RebuildStage.Creating, Aside: "", previous.WalLink, Tablespaces: []).Write(paths);
        DurableFile.Delete(FileOf(paths));
    }

    private static string FileOf(ServerPaths paths) => paths.InHome("replacement");

    private void Write(ServerPaths paths)
    {
        var fields = $"{Data.Procedure:x}\n{Data.Id:x}\n{Data.System:x}\n{Data.Timeline:x}\n{Aside}\n";
        var direction = IsRollingBack ? "back" : "on";
        var resultLine = Data.Result is { } result ? $"\n{DatabaseKeys.Encode(result)}" : "";
        ServerFiles.WriteIfChanged(FileOf(paths), fields + direction + resultLine);
    }
}
