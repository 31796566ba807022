using System.Numerics;

namespace Ocf.Sim.Tests;

/// <summary>
/// Enumerates the placements of a <see cref="SmallLayout"/>, and shares no code with the planner. A placement has one
/// bit for each node, for each member of a service and for each promoted role.
/// </summary>
internal sealed class PlacementJudge
{
    private readonly SmallLayout _layout;
    private readonly int[] _settled;

    /// <param name="nodesOf">Gives the nodes of a resource at rest, or those on which it is promoted.</param>
    public PlacementJudge(SmallLayout layout, Func<string, bool, int> nodesOf)
    {
        _layout = layout;
        Slots =
        [
            .. from service in layout.Services
               from id in service.Members
               from isPromoted in service.Kind == ServiceKind.Promotable ? (bool[])[false, true] : [false]
               select new Slot(service, id, isPromoted),
        ];
        _settled = [.. Slots.Select(slot => nodesOf(slot.Id, slot.IsPromoted))];
    }

    private Slot[] Slots { get; }

    /// <returns>Null if the settled placement keeps all constraints, and no permitted one runs more.</returns>
    public string? FindFault()
    {
        if (!IsValid(_settled)) return $"it breaks a constraint: {Describe(_settled)}";
        for (var goal = 0; goal < Slots.Length; goal++)
        {
            var movable = PartnersOf(goal);
            if (Enumerate([], goal, movable).FirstOrDefault(each => IsPermitted(each, movable)) is { } better)
                return $"it has settled at {Describe(_settled)}, and {Describe(better)} runs more";
        }

        return null;
    }

    private static int Count(int nodes) => BitOperations.PopCount((uint)nodes);

    private int FirstOf(ServiceRole role) =>
        Array.FindIndex(Slots, slot => slot.Service == role.Service && slot.IsPromoted == role.IsPromoted);

    private int LastOf(ServiceRole role) =>
        Array.FindLastIndex(Slots, slot => slot.Service == role.Service && slot.IsPromoted == role.IsPromoted);

    private bool FollowsMember(int slot) =>
        slot > 0 && Slots[slot].Service.Kind == ServiceKind.Group && Slots[slot - 1].Service == Slots[slot].Service;

    /// <summary>The slots with which that one must share a node. Only those may be interrupted for its sake.</summary>
    private HashSet<int> PartnersOf(int slot)
    {
        var direct = _layout.Colocations.Where(each => !each.IsApart && FirstOf(each.Dependent) == slot)
            .Select(each => LastOf(each.Primary)).ToList();
        if (FollowsMember(slot)) direct.Add(slot - 1);
        return [.. direct, .. direct.SelectMany(PartnersOf)];
    }

    /// <summary>The placements in which the goal has more instances, and only the movable slots lose a node.</summary>
    private IEnumerable<int[]> Enumerate(int[] chosen, int goal, HashSet<int> movable)
    {
        var slot = chosen.Length;
        if (slot == Slots.Length) return [chosen];
        var settled = _settled[slot];
        var most = Slots[slot] is { Service.IsClone: true, IsPromoted: false } ? _layout.Nodes : 1;
        return
            from nodes in Enumerable.Range(0, 1 << _layout.Nodes)
            where Count(nodes) <= most && Count(nodes) >= Count(settled) + (slot == goal ? 1 : 0)
            where (nodes & Slots[slot].Service.Banned) == 0 && (movable.Contains(slot) || (nodes & settled) == settled)
            from placement in Enumerate([.. chosen, nodes], goal, movable)
            select placement;
    }

    private bool IsValid(int[] nodes)
    {
        for (var slot = 0; slot < Slots.Length; slot++)
        {
            var (service, _, isPromoted) = Slots[slot];
            if ((nodes[slot] & service.Banned) != 0 || (service.IsDisabled && nodes[slot] != 0)) return false;
            if ((isPromoted || FollowsMember(slot)) && (nodes[slot] & ~nodes[slot - 1]) != 0) return false;
        }

        return _layout.Colocations.All(Holds) && _layout.Orders.All(IsKept)
            && Enumerable.Range(0, _layout.Nodes).All(node => !(LoadOf(node) > _layout.Capacity));

        bool Holds(SmallColocation each) => (nodes[FirstOf(each.Dependent)]
            & (each.IsApart ? nodes[FirstOf(each.Primary)] : ~nodes[LastOf(each.Primary)])) == 0;

        bool IsKept(SmallOrder order)
        {
            var users = nodes[FirstOf(new ServiceRole(order.Then, false))];
            var providers = order.Firsts.Aggregate(0, (all, first) => all | nodes[LastOf(first)]);
            return IsInterleaved(order) ? (users & ~providers) == 0 : users == 0 || providers != 0;
        }

        int LoadOf(int node) => Slots.Where((slot, i) => !slot.IsPromoted && (nodes[i] >> node & 1) != 0)
            .Sum(slot => slot.Service.Weight);
    }

    private static bool IsInterleaved(SmallOrder order) =>
        order is { Then.Kind: ServiceKind.InterleavedClone, Firsts: [{ Service.IsClone: true }] };

    /// <summary>No primary changes against the agent's scores, and no other healthy service restarts.</summary>
    private bool IsPermitted(int[] nodes, HashSet<int> movable)
    {
        if (!IsValid(nodes)) return false;
        for (var slot = 0; slot < Slots.Length; slot++)
        {
            if (!Slots[slot].IsPromoted || nodes[slot] == _settled[slot]) continue;
            // Only an instance that runs has a score.
            if ((nodes[slot] & ~_settled[slot - 1]) != 0) return false;
            if (_settled[slot] != 0 && !Slots[slot].Service.HasEqualScores) return false;
        }

        var ended = _settled.Select((settled, slot) => settled & ~nodes[slot]).ToArray();
        for (var round = 0; round < Slots.Length; round++) SpreadRestarts(nodes, ended);
        return Enumerable.Range(0, Slots.Length).All(slot => ended[slot] == 0 || movable.Contains(slot));
    }

    /// <param name="ended">For each slot, the nodes on which a running instance ends.</param>
    private void SpreadRestarts(int[] nodes, int[] ended)
    {
        for (var slot = 0; slot < Slots.Length; slot++)
            if (Slots[slot].IsPromoted || FollowsMember(slot))
                ended[slot] |= ended[slot - 1] & _settled[slot];
        foreach (var order in _layout.Orders.Where(each => each.Firsts is [_]))
        {
            var provider = LastOf(order.Firsts[0]);
            var user = FirstOf(new ServiceRole(order.Then, false));
            var changed = ended[provider] | (nodes[provider] & ~_settled[provider]);
            var isLocal = order.Firsts[0].Service.IsClone && (!order.Then.IsClone || IsInterleaved(order));
            if (changed != 0) ended[user] |= _settled[user] & (isLocal ? changed : ~0);
            // An order of stops also stops its second resource whenever the first one stops.
            if (order.IsWrittenAsStops && ended[user..(LastOf(new(order.Then, false)) + 1)].Any(each => each != 0))
                ended[FirstOf(order.Firsts[0])] |= _settled[FirstOf(order.Firsts[0])];
        }
    }

    private string Describe(int[] nodes) => string.Join(
        ", ", Slots.Select((slot, i) => $"{(slot.IsPromoted ? "promoted " : "")}{slot.Id} on [{Names(nodes[i])}]"));

    private string Names(int nodes) => string.Join(
        ' ', Enumerable.Range(0, _layout.Nodes).Where(node => (nodes >> node & 1) != 0).Select(node => $"n{node + 1}"));

    private sealed record Slot(SmallService Service, string Id, bool IsPromoted);
}
