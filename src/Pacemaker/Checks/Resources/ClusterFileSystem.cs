namespace Ocf.Pacemaker;

/// <summary>
/// Checks the locking, ordering and quorum policy of cloned GFS2 mounts. A GFS2 that several nodes mount needs the
/// kernel's DLM to run on each of them before the mount.
/// </summary>
internal static class ClusterFileSystem
{
    public static Check Check { get; } = new("cluster-file-system", FindMistakes);

    private static IEnumerable<Mistake> FindMistakes(ClusterModel model)
    {
        var mounts = model.Primitives
            .Where(each => each is { Type: "Filesystem", IsCloned: true } && each.Parameter("fstype") == "gfs2")
            .ToList();
        if (mounts.Count == 0) yield break;
        var dlms = model.Primitives
            .Where(each => each is { Type: "controld" or "dlm" or "dlm.service", IsCloned: true }).ToList();
        // Pair each mount with whether the order constraints make its start wait for the start of any DLM.
        var mountsWithWaits = model.PlannedOrder.CheckWaits(mounts, each => new(dlms, "start", each, "start"));
        foreach (var (mount, waitsForDlm) in mountsWithWaits)
        {
            var site = new MistakeSite(mount);
            if (mount.Parameter("options")?.Split(',').Contains("lockproto=lock_nolock") == true)
                yield return Mistake.Error(
                    site, $"several nodes mount '{mount.Id}' without locks, which destroys it",
                    "remove lockproto=lock_nolock from its options");
            if (dlms.Count == 0)
                yield return Mistake.Error(
                    site, $"'{mount.Id}' needs the kernel's DLM on each of its nodes",
                    "run ocf:pacemaker:controld as a clone");
            else if (!waitsForDlm)
                yield return Mistake.Warning(
                    site, $"no order makes '{mount.Id}' wait for '{dlms[0].Id}', so its start and its stop can fail",
                    "order its clone after that of the DLM, and colocate it with that");
            // These policies stop or demote resources when quorum is lost. The default (null) is "stop".
            if (model.FindOption("no-quorum-policy") is null or "stop" or "demote")
                yield return Mistake.Warning(
                    site, $"without quorum the stop of '{mount.Id}' hangs, because the DLM grants no lock",
                    "set no-quorum-policy to freeze");
        }
    }
}
