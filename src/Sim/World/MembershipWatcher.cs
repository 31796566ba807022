using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A client on a simulated node that watches the membership for as long as the daemon lives, and compares what it is
/// told with the view of its node.
/// </summary>
internal sealed class MembershipWatcher(World world, NodeId id) : IClient
{
    private MembershipTold? _last;

    /// <summary>Connects to a daemon that has just started, in the same event: the orders of events stay few.</summary>
    public void Begin(NodeHost host, SimClients clients) =>
        host.OnCommand(new WatchMembership { Call = clients.Connect(this) });

    public void Told(ClientAnswer answer, bool isLast)
    {
        if (answer is not MembershipTold told) return;
        var name = world.Configuration.NameOf(id);
        if (told.Node != name)
            world.BlameAnswer($"a client on {name} is told what it did not ask");
        else if (told.View < _last?.View)
            world.BlameAnswer($"a client on {name} is told of an earlier view after a later one");
        else if (world.Truth.Beliefs.ViewOf(id) is { } view && view.Id.Packed == told.View && !IsSo(told, view))
            world.BlameAnswer($"a client on {name} is told other members than those of {view}");
        _last = told;
    }

    public void Ended()
    {
    }

    /// <summary>A node that has left names no members any more.</summary>
    private bool IsSo(MembershipTold told, View view)
    {
        if (told.Members.Count == 0) return !told.IsQuorate;
        if (told.Members.Count != view.Members.Count) return false;
        for (var i = 0; i < told.Members.Count; i++)
            if (told.Members[i].Name != world.Configuration.NameOf(view.Members[i].Node))
                return false;
        return true;
    }
}
