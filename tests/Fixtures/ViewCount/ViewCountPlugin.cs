using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Scenarios;

[assembly: Plugin(PluginAttribute.CurrentLevel, "Apache-2.0", typeof(Ocf.ViewCount.ViewCountPlugin))]

namespace Ocf.ViewCount;

/// <summary>The component as a plug-in, and what scenarios can say of it.</summary>
public sealed class ViewCountPlugin : ITestbedPlugin
{
    private static readonly ClientCommand Anew = new(
        "count-anew", "A client of each node has it count its views anew.", "is to count anew", new CountAnew());

    public static Probe SecondView { get; } =
        Probe.Of<ViewCounted>("view-count: a second view", counted => counted.Count == 2);

    public ComponentKind Kind => ViewTally.Kind;

    public TestbedSlice Slice { get; } = new("view-count")
    {
        Component = ViewTally.Kind,
        Observes = [typeof(ViewCounted)],
        Facts =
        [
            Fact.OfNode(
                "lives_of", "lives_of(alice): how many lives it has counted, this one included", IncarnationsOf),
            Fact.OfNode("views_of", "views_of(alice): how many views it has counted", CountOf),
            Fact.OfNode(
                "views_heard_by", "views_heard_by(alice): the most views that a member has told it of", MostHeardBy),
        ],
        Metrics =
        [
            Metric.AtEnd(
                "views_at_end",
                MetricUnit.Count,
                "how many views each node has counted at the end",
                truth => CountsOf(truth)),
        ],
        Promises =
        [
            new Promise(
                "S99", "at-most-99-views", FailureKind.Safety, "no node counts more than 99 views", "",
                truth => new AtMost99(truth)),
        ],
        Probes = [SecondView],
        Story = [new("view-count", ViewTally.Kind.Role, "views", count => $"has counted {count} views")],
        Verbs = [Anew.Verb],
        Workloads = [Anew.Workload],
    };

    private static int? IncarnationsOf(IFacts facts, NodeId node) => Told(facts, node, "lives");

    private static int? CountOf(IFacts facts, NodeId node) => Told(facts, node, "views");

    private static int? MostHeardBy(IFacts facts, NodeId node) => Told(facts, node, "most-heard");

    /// <summary>A node that is down, or has just started, has counted nothing.</summary>
    private static int? Told(IFacts facts, NodeId node, string value) =>
        (int)(facts.StatusOf(node, ViewTally.Kind.Role)?.NumberOf(value) ?? 0);

    private static List<long> CountsOf(ITruth truth)
    {
        var counts = new List<long>();
        foreach (var node in truth.Nodes) counts.Add(CountOf(truth, node) ?? 0);
        return counts;
    }

    private sealed class AtMost99(ITruth truth) : IChecker
    {
        public Aspect Judges => Aspect.Raised;

        public string? Look()
        {
            foreach (var node in truth.Nodes)
                if (CountOf(truth, node) > 99)
                    return $"{truth.Cluster.NameOf(node)} has counted {CountOf(truth, node)} views";
            return null;
        }
    }
}
