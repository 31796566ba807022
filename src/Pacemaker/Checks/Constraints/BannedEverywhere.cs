using System.Xml.Linq;
using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>Bans add up, often over years, until no node is left.</summary>
internal static class BannedEverywhere
{
    public static Check Check { get; } = new("banned-everywhere", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from bans in files.Constraints.Where(IsBan).GroupBy(each => ClusterFiles.Text(each, "rsc"))
        where files.Nodes.Count > 0 && files.Nodes.All(node => bans.Any(
            ban => ClusterFiles.Text(ban, "node") == ClusterFiles.Text(node, "uname")))
        select Finding.Error(
            bans.Last(),
            $"'{bans.Key}' is banned from every node, so it never runs",
            $"delete one of {string.Join(", ", bans.Select(ClusterFiles.IdOf))}");

    private static bool IsBan(XElement constraint) => constraint.Name.LocalName == "rsc_location"
        && ClusterFiles.ScoreOf(constraint) == Score.MinusInfinity
        && ClusterFiles.Text(constraint, "role") is "" or "Started";
}
