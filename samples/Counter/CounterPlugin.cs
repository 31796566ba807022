using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Scenarios;

// Lets a node load this assembly, as counter/replicated.dll. Name your own licence.
[assembly: Plugin(PluginAttribute.CurrentLevel, "Apache-2.0", typeof(Sample.Counter.CounterPlugin))]

namespace Sample.Counter;

/// <summary>The counter, with what scenarios can do to it, ask of it and must find true of it.</summary>
public sealed class CounterPlugin(bool waitsForDisk) : ITestbedPlugin
{
    private static readonly ClientCommand Users = new(
        "increment", "A user of each node adds one.", "is to add one", new Increment());

    /// <summary>A node makes its plug-ins without arguments.</summary>
    public CounterPlugin()
        : this(waitsForDisk: true)
    {
    }

    public ComponentKind Kind { get; } = ReplicatedCounter.KindOf(waitsForDisk);

    public TestbedSlice Slice { get; } = new("counter")
    {
        Observes = [typeof(ValueShown)],
        Facts = [Fact.OfNode("value", "value(n1): what users of that node see", (facts, node) => ValueOf(facts, node))],
        Promises =
        [
            new Promise(
                "COUNTER", "counter-never-sinks", FailureKind.Safety, "no node shows less than it has shown", "",
                truth => new NeverSinks(truth)),
        ],
        Verbs = [Users.Verb],
        Workloads = [Users.Workload],
    };

    private static int? ValueOf(IFacts facts, NodeId node) =>
        (int?)facts.StatusOf(node, "counter")?.NumberOf("value");

    private sealed class NeverSinks(ITruth truth) : IChecker
    {
        private readonly int[] _shown = new int[truth.Cluster.Nodes.Count];

        public Aspect Judges => Aspect.Raised;

        public string? Look()
        {
            foreach (var node in truth.Nodes)
            {
                if (ValueOf(truth, node) is not { } value) continue;
                if (value < _shown[node.Index])
                    return $"{truth.Cluster.NameOf(node)} shows {value} after {_shown[node.Index]}";
                _shown[node.Index] = value;
            }

            return null;
        }
    }
}
