using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Orders nodes by their right to lead (paper 4.2.3). Members of a view with a majority come first, then those of the
/// larger view. Within a view, older members come first and members with slow disks last. In a view that this node is
/// not in, only the founder is known to be the oldest.
/// </summary>
internal sealed class Precedence(NodeSet configured)
{
    private Place[] _places = new Place[configured.IndexLimit];

    /// <summary>The heard members of a view that has a majority of the votes; empty if there is no such view.</summary>
    public NodeSet Majority { get; private set; }

    /// <summary>Recomputes the order from a connectivity snapshot.</summary>
    /// <param name="isNew">True if the view is so recent that members that have not installed it are about to.</param>
    public void Update(NodeSet nodes, Connectivity connectivity, View? view, bool isNew, NodeSet slow, Majorities votes)
    {
        Invariant.That(nodes.Contains(connectivity.Self), nodes, connectivity.Self);
        nodes.MakeRoomIn(ref _places);
        Majority = NodeSet.Empty;
        foreach (var node in nodes)
        {
            var its = LastViewOf(node, connectivity, view, isNew);
            int age;
            if (its == view?.Id) age = view.PlaceOf(node);
            else age = its.Founder == node ? 0 : 1;
            _places[node.Index] = new Place(its, NodeSet.Empty, slow.Contains(node), age);
        }

        // Group the nodes by view, visiting each view once.
        foreach (var node in nodes)
        {
            var its = ViewOf(node);
            if (its == ViewId.None || !MembersWith(node).IsEmpty) continue;
            var members = NodeSet.Empty;
            foreach (var other in nodes)
                if (ViewOf(other) == its)
                    members += other;
            foreach (var member in members) _places[member.Index].Members = members;
            if (votes.WinsOutright(members)) Majority = members;
        }
    }

    /// <summary>The last view that a node is known to be in.</summary>
    public ViewId ViewOf(NodeId node) => _places[node.Index].View;

    /// <summary>The nodes known to be in the same view, itself included; none if it is in no view.</summary>
    public NodeSet MembersWith(NodeId node) => _places[node.Index].Members;

    /// <summary>Whether the first node has a better right to lead than the second.</summary>
    public bool IsBefore(NodeId node, NodeId other)
    {
        ref readonly var one = ref _places[node.Index];
        ref readonly var two = ref _places[other.Index];
        if (one.View == two.View)
        {
            if (one.IsSlow != two.IsSlow) return two.IsSlow;
            return one.Age != two.Age ? one.Age < two.Age : node.Index < other.Index;
        }
        if (Majority.Contains(node) != Majority.Contains(other)) return Majority.Contains(node);
        if (one.Members.Count != two.Members.Count) return one.Members.Count > two.Members.Count;
        return one.View.Founder == two.View.Founder
            ? one.View.Epoch < two.View.Epoch
            : one.View.Founder.Index < two.View.Founder.Index;
    }

    /// <summary>Returns the view that a node is assumed to be in.</summary>
    /// <remarks>
    /// Normally that is the view in its last heartbeat. A member of this node's view that reports an older one is
    /// assumed to be in this view in two cases: the view is recent, so the member is about to install it; or the member
    /// is no longer heard, so its heartbeat is out of date. Otherwise it has promised another view since. The others
    /// then do not count it as a member, so this node must not wait for it to lead.
    /// </remarks>
    private static ViewId LastViewOf(NodeId node, Connectivity connectivity, View? view, bool isNew)
    {
        var heartbeat = connectivity.Said[node.Index];
        var its = ViewId.FromPacked(heartbeat.Beacon);
        if (view is null || its.CompareTo(view.Id) > 0) return its;
        if (node == connectivity.Self) return view.Id;
        var mayHaveInstalled = isNew || !connectivity.Hears.Contains(node);
        return mayHaveInstalled && view.IncarnationOf(node) == heartbeat.Incarnation ? view.Id : its;
    }

    /// <summary>The facts by which one node is ranked.</summary>
    /// <param name="Age">How many members of its view are older, as far as known.</param>
    private record struct Place(ViewId View, NodeSet Members, bool IsSlow, int Age);
}
