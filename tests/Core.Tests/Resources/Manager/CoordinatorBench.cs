using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>The manager by itself on node 0, which is told of views, of fencing and of what the members run.</summary>
public abstract class CoordinatorBench
{
    protected static readonly NodeId Self = new(0);
    protected static readonly View First = View(5, 0, 1, 2);

    protected static readonly ResourceStatus Stopped = new(ResourceState.Stopped, 0, ResourceBan.None, 0, "");

    protected ResourceManager Manager { get; }

    protected ComponentBench Bench { get; }

    protected CoordinatorBench()
    {
        Manager = new ResourceManager(TestResources.Cluster(3, 1), Self);
        Bench = new ComponentBench(Manager, Self).Deliver(new Started(1, []));
    }

    protected static FencingChanged Off(View view, params int[] nodes) => new(view.Id, Set(nodes), NodeSet.Empty);

    protected static MemberReport Own(View view) => new(view.Id, view.Nodes, false, OperatorState.Initial);

    protected void Enter(View view) => Bench.Deliver(new QuorumDecided(view, true));

    protected void Report(View view, params int[] nodes)
    {
        foreach (var node in nodes)
        {
            Bench.Deliver(new NodeId((byte)node), Own(view));
            Bench.Deliver(new NodeId((byte)node), TestResources.Report(view.Id, 0, Stopped));
        }
    }
}
