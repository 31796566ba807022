using System.Xml.Linq;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Without <c>interleave</c> an instance waits for all instances of the clone before it. When one node leaves or comes
/// back, the instances on all others restart.
/// </summary>
internal static class CloneRestart
{
    public static Check Check { get; } = new("clone-restart", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from order in files.Constraints
        where order.Name.LocalName == "rsc_order" && ClusterFiles.Text(order, "kind") is "" or "Mandatory"
        where ClusterFiles.Text(order, "score") != "0"
            && CibValue.Flag(ClusterFiles.Text(order, "symmetrical")) != false
        where ClusterFiles.Text(order, "first-action") is "" or "start"
        where ClusterFiles.Text(order, "then-action") is "" or "start"
        let then = files.Find(ClusterFiles.Text(order, "then"))
        where IsClone(files.Find(ClusterFiles.Text(order, "first"))) && IsClone(then)
        where files.Meta(then, "interleave") is not { } value || !Written.IsTrue(value)
        select Finding.Warning(
            then,
            $"all instances of '{ClusterFiles.IdOf(then)}' restart when one instance of '{
                ClusterFiles.Text(order, "first")}' starts or stops",
            "set the meta attribute interleave=true");

    private static bool IsClone(XElement? resource) => resource is { Name.LocalName: "clone" or "master" };
}
