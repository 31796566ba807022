using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A client on a simulated node that watches the membership while the daemon runs, and checks each notification against
/// the node's view.
/// </summary>
internal sealed class MembershipWatcher(World world, NodeId id) : IClient
{
    private MembershipTold? _lastNotification;

    /// <summary>
    /// Connects to a daemon that has just started. It connects within the simulator's event for that start, because a
    /// separate event would add to the number of possible event orders.
    /// </summary>
    public void Connect(NodeHost host, SimClients clients) =>
        host.OnCommand(new WatchMembership { Call = clients.Connect(this) });

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        if (answer is not MembershipTold response) return;
        var name = world.Configuration.NameOf(id);
        if (response.Node != name)
            world.ReportWrongAnswer($"a client on {name} is told what it did not ask");
        else if (response.View < _lastNotification?.View)
            world.ReportWrongAnswer($"a client on {name} is told of an earlier view after a later one");
        else if (world.Truth.Beliefs.ViewOf(id) is { } view && view.Id.Packed == response.View
            && !MatchesView(response, view))
            world.ReportWrongAnswer($"a client on {name} is told other members than those of {view}");
        _lastNotification = response;
    }

    public void OnEnded()
    {
    }

    /// <summary>Whether the notification matches the view. A node that has left reports no members.</summary>
    private bool MatchesView(MembershipTold response, View view)
    {
        if (response.Members.Count == 0) return !response.IsQuorate;
        if (response.Members.Count != view.Members.Count) return false;
        for (var i = 0; i < response.Members.Count; i++)
            if (response.Members[i].Name != world.Configuration.NameOf(view.Members[i].Node))
                return false;
        return true;
    }
}
