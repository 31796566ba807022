using System.Xml.Linq;
using static Ocf.Pacemaker.ClusterFiles;

namespace Ocf.Pacemaker;

/// <summary>A GFS2 that several nodes mount needs the kernel's DLM on each of them, before it is mounted.</summary>
internal static class ClusterFileSystem
{
    public static Check Check { get; } = new("cluster-file-system", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from mount in files.Primitives
        where files.TypeOf(mount) == "Filesystem" && files.Parameter(mount, "fstype") == "gfs2"
        where CloneOf(mount) is not null
        from finding in Examine(files, mount)
        select finding;

    private static IEnumerable<Finding> Examine(ClusterFiles files, XElement mount)
    {
        var id = IdOf(mount);
        if (files.Parameter(mount, "options")?.Split(',').Contains("lockproto=lock_nolock") == true)
            yield return Finding.Error(
                mount, $"several nodes mount '{id}' without locks, which destroys it",
                "remove lockproto=lock_nolock from its options");
        var dlm = files.Primitives.FirstOrDefault(each => files.TypeOf(each) is "controld" or "dlm" or "dlm.service");
        if (dlm is null || CloneOf(dlm) is null)
            yield return Finding.Error(
                mount, $"'{id}' needs the kernel's DLM on each of its nodes", "run ocf:pacemaker:controld as a clone");
        else if (CloneOf(dlm) != CloneOf(mount) && !MayFollowAnother(files, mount))
            yield return Finding.Warning(
                mount, $"no order makes '{id}' wait for '{IdOf(dlm)}', so its start and its stop can fail",
                "order its clone after that of the DLM, and colocate it with that");
        if (files.Option("no-quorum-policy") is not { } policy || Text(policy, "value") is "stop" or "demote")
            yield return Finding.Warning(
                mount, $"without quorum the stop of '{id}' hangs, because the DLM grants no lock",
                "set no-quorum-policy to freeze");
    }

    /// <summary>The order may lead through a volume or a set, so any in which it is not the first will do.</summary>
    private static bool MayFollowAnother(ClusterFiles files, XElement mount) => files.Constraints
        .Where(each => each.Name.LocalName == "rsc_order").SelectMany(References)
        .Where(each => each.Name.LocalName != "first").SelectMany(each => files.ResourcesOf(each.Value))
        .Intersect(mount.AncestorsAndSelf().Concat(mount.ElementsBeforeSelf()).Select(IdOf)).Any();
}
