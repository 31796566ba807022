using System.Xml.Linq;
using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>Two resources cannot be both on the same node and on different ones: one of them does not run.</summary>
internal static class TogetherAndApart
{
    public static Check Check { get; } = new("together-and-apart", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from apart in files.Constraints
        where apart.Name.LocalName == "rsc_colocation" && ClusterFiles.ScoreOf(apart) == Score.MinusInfinity
        where ClusterFiles.Text(apart, "rsc-role") == "" && ClusterFiles.Text(apart, "with-rsc-role") == ""
        let one = ClusterFiles.Text(apart, "rsc")
        let other = ClusterFiles.Text(apart, "with-rsc")
        let why = GroupOf(files, one) is { } around && around == GroupOf(files, other)
            ? $"the group '{ClusterFiles.IdOf(around)}'"
            : files.Constraints.FirstOrDefault(each => IsTogether(each, one, other)) is { } together
                ? $"the colocation '{ClusterFiles.IdOf(together)}'" : null
        where why is not null
        select Finding.Error(
            apart,
            $"'{one}' and '{other}' must not share a node, but {why} keeps them together: one of them never runs",
            "delete one of the two");

    private static XElement? GroupOf(ClusterFiles files, string id) =>
        files.Find(id)?.Parent is { Name.LocalName: "group" } group ? group : null;

    private static bool IsTogether(XElement constraint, string one, string other) =>
        constraint.Name.LocalName == "rsc_colocation" && ClusterFiles.ScoreOf(constraint) == Score.Infinity
        && (ClusterFiles.Text(constraint, "rsc"), ClusterFiles.Text(constraint, "with-rsc")) is var pair
        && (pair == (one, other) || pair == (other, one));
}
