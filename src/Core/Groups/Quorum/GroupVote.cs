using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Dynamic voting for one group (Yeger-Lotem, Keidar and Dolev, "Dynamic Voting for Consistent Primary Components"):
/// the nodes that have its members may act if they are most of the last ones that could. Each node writes down that it
/// tries to form a primary before any of them acts. So an attempt that was interrupted counts as formed until it is
/// known that it was not.
/// </summary>
/// <param name="doubted">See <see cref="PrimaryKnown.Doubted"/>.</param>
internal sealed class GroupVote(NodeId self, PrimaryRecord known, ulong doubted = 0)
{
    public const int MaxTried = 64;

    // An incarnation has at most 40 bits and a node 6, which leaves these to count the primaries from a disk on.
    private const int NumberBits = 18;

    private readonly SortedDictionary<NodeId, PrimaryKnown> _known = [];
    private readonly SortedDictionary<NodeId, GroupNodes> _tried = [];
    private GroupNodes _now;
    private GroupPrimary? _attempt;
    private NodeSet _guarding;

    /// <summary>Other nodes have members now. Those of this node may not act until a new primary is formed.</summary>
    /// <param name="voters">Before its first primary the group needs most of them.</param>
    /// <param name="guarding">The view, if its protocol level guards first primaries against lost disks.</param>
    /// <returns>The primary, if this node now knows that it is formed.</returns>
    public GroupPrimary? Begin(
        GroupNodes now, NodeSet voters, Forgetting forgetting, Effects effects, NodeSet guarding = default)
    {
        Invariant.That(now.IsAfter(_now), now, _now);
        (_now, _attempt, _guarding) = (now, null, guarding);
        if (known.Last.Number == 0 && !voters.IsEmpty) known = known with { Last = new GroupPrimary(0, voters) };
        Send(forgetting, effects);
        return GoOn(effects);
    }

    /// <summary>The cluster has other members, so no attempt begins with what was said by the old ones.</summary>
    public void Suspend()
    {
        Invariant.That(_attempt is null || _attempt.Value.Nodes == _now.Nodes, _attempt, _now.Nodes);
        if (_attempt is null) _now = _now with { Nodes = NodeSet.Empty };
    }

    /// <summary>Tells the nodes with members what this node knows, unless it has tried a primary with them.</summary>
    public void Send(Forgetting forgetting, Effects effects)
    {
        if (_attempt is not null || !_now.Nodes.Contains(self)) return;
        Invariant.That(
            known.Last.Nodes.IsEmpty || known.Tried.All(each => each.Number > known.Last.Number),
            known.Last, known.Tried.Count);
        var (_, group, last, tried, disks, isForgotten) = known;
        var (mayBeAny, hadEmptyDisk, disk) = forgetting;
        effects.Send(
            _now.Nodes,
            new PrimaryKnown(
                group, self, _now, last, tried, disks, mayBeAny || isForgotten, doubted, hadEmptyDisk, disk));
    }

    /// <summary>Writes that a primary was formed, or each restart would leave one more attempt open.</summary>
    public void KeepFormed(Effects effects)
    {
        Invariant.That(known.Last == _attempt && known.Tried.Count == 0, known.Last, _attempt, known.Tried.Count);
        effects.Write(known);
    }

    /// <summary>Sends the last primary to nodes that may not know of any.</summary>
    public void Announce(NodeSet to, Effects effects)
    {
        if (known.Last.Number > 0) effects.Send(to, new FirstPrimaryFormed(known.Group, known.Last));
    }

    /// <summary>
    /// A primary has been formed. A node with members learns that in its attempt, and one that was in it and knows
    /// nothing has lost its disk.
    /// </summary>
    public void Witness(GroupPrimary first, Effects effects)
    {
        if (known is not { Last.Number: 0, Tried.Count: 0 }) return;
        if (first.Nodes.Contains(self)) MarkForgotten(effects);
        else if (!_now.Nodes.Contains(self)) effects.Write(known = known with { Last = first });
    }

    /// <summary>Whether a primary may have been formed, or may yet be with that node in an earlier view.</summary>
    public bool MayConcern(NodeId node, ulong view) =>
        known.Last.Number > 0 || known.Tried.Count > 0 || _now.View < view && _now.Nodes.Contains(node);

    /// <summary>Another node knows the group from before the disk of this one, or its list of nodes.</summary>
    public void MarkForgotten(Effects effects)
    {
        if (known is { IsForgotten: false, Last.Number: 0 }) effects.Write(known = known with { IsForgotten = true });
    }

    /// <returns>The primary, if this node now knows that it is formed.</returns>
    public GroupPrimary? Receive(NodeId from, PrimaryKnown said, Effects effects)
    {
        Invariant.That(said.From == from && said.Group == known.Group, said.From, from, said.Group, known.Group);
        // One that is ahead waits here until this node has come to the same place.
        if (!_known.TryGetValue(from, out var last) || !last.Nodes.IsAfter(said.Nodes)) _known[from] = said;
        return GoOn(effects);
    }

    /// <returns>The primary, if this node now knows that it is formed.</returns>
    public GroupPrimary? Receive(NodeId from, PrimaryTried tried, Effects effects)
    {
        Invariant.That(
            tried.Nodes.Nodes.Contains(from) && tried.Group == known.Group,
            tried.Nodes.Nodes, from, tried.Group, known.Group);
        if (tried.Nodes.IsAfter(_tried.GetValueOrDefault(from))) _tried[from] = tried.Nodes;
        return GoOn(effects);
    }

    private GroupPrimary? GoOn(Effects effects)
    {
        if (_attempt is null && _now.Nodes.Contains(self)) Try(effects);
        if (_attempt is not { } attempt || known.Last.Number >= attempt.Number) return null;
        foreach (var node in _now.Nodes)
            if (!HasTried(node))
                return null;
        Invariant.That(
            attempt.Nodes == _now.Nodes && known.Tried.Contains(attempt), attempt, _now.Nodes, known.Tried.Count);
        // A primary of one node ends with its disk, so the group may begin again then.
        if (known.Last.Number == 0 && attempt.Nodes.Count > 1)
            effects.Send((known.Last.Nodes & _guarding) - attempt.Nodes, new FirstPrimaryFormed(known.Group, attempt));
        // Members act before that is written. After a crash it counts as an attempt that cannot be refuted.
        known = known with { Last = attempt, Tried = [], Disks = [] };
        return attempt;
    }

    private bool HasTried(NodeId node) => _tried.GetValueOrDefault(node) == _now;

    private void Try(Effects effects)
    {
        Invariant.That(_attempt is null && _now.Nodes.Contains(self), _now.Nodes, self);
        var said = new List<PrimaryKnown>();
        var nodes = _now.Nodes;
        foreach (var node in nodes)
            if (_known.TryGetValue(node, out var each) && each.Nodes == _now) said.Add(each);
            else return;
        for (var i = 0; i < said.Count; i++)
            if (AttemptDisks.IsReplaced(said[i], said))
                said[i] = said[i] with { MayHaveForgotten = true, HadEmptyDisk = true };
        var own = said.Single(each => each.From == self);
        // Nodes that could not refute the attempt write it first. Else it could stay open for ever without them.
        if (WouldKnow(own) && said.Exists(each => !WouldKnow(each) && !HasTried(each.From))) return;
        Invariant.That(said.Count == nodes.Count, said.Count, nodes.Count);
        var last = said.Select(each => each.Last).MaxBy(primary => primary.Number);
        // This node is among those that have spoken.
        Invariant.That(last.Number >= known.Last.Number, last.Number, known.Last.Number);
        GroupPrimary[] open =
        [
            .. said.SelectMany(each => each.Tried).Distinct()
                .Where(tried => tried.Number > last.Number && !IsRefuted(tried, said))
                .OrderBy(tried => tried.Number),
        ];
        // Before the first primary each node names the voters, which a change of the cluster may have made others.
        var lasts = said.Select(each => each.Last).Where(primary => primary.Number == last.Number).Distinct();
        if (!open.Concat(lasts).All(primary => primary.IsContinuedBy(Knowing(primary, said)))) return;
        if (open.Length >= MaxTried) return;
        var newest = said.SelectMany(each => each.Tried).Append(last).Max(primary => primary.Number);
        if (last.Number == 0 && !_guarding.IsEmpty) newest = Math.Max(newest, said.Max(ForgottenNumbers));
        _attempt = new GroupPrimary(newest + 1, nodes);
        // The open attempts that a new disk copies may have succeeded with the old one.
        if (!WouldKnow(own) && AttemptDisks.IsReplaced(own, said)) doubted = newest;
        known = known with { Last = last, Tried = [.. open, _attempt.Value], Disks = AttemptDisks.Oldest(said) };
        Invariant.That(
            newest >= known.Last.Number && known.Tried.Count <= MaxTried, newest, known.Last.Number, known.Tried.Count);
        effects.Raise(new GroupPrimaryTried(known.Group, _attempt.Value));
        effects.Write(known);
        effects.Send(nodes, new PrimaryTried(known.Group, _now));
    }

    /// <summary>
    /// A bound for the numbers of primaries that only earlier disks of that node knew. A node that can form the first
    /// primary alone has no peer to tell it that its disk is a new one.
    /// </summary>
    private static ulong ForgottenNumbers(PrimaryKnown said) =>
        said.Disk > 0 && (said.HadEmptyDisk || said.Last.IsContinuedBy(NodeSet.Of(said.From)))
            ? (said.Disk * NodeSet.Capacity + said.From.Index) << NumberBits
            : 0;

    /// <summary>
    /// Was it never formed? One of its nodes has gone on without writing it down. Or all its nodes are here, remember
    /// it, and would know if it had succeeded.
    /// </summary>
    private static bool IsRefuted(GroupPrimary tried, List<PrimaryKnown> said)
    {
        Invariant.That(tried.Number > 0, tried.Number);
        var unknowing = tried.Nodes - Knowing(tried, said);
        return unknowing.IsEmpty
            ? !said.Exists(each => tried.Nodes.Contains(each.From) && each.Doubted >= tried.Number)
            : said.Exists(each => unknowing.Contains(each.From) && WouldKnow(each));
    }

    /// <summary>The first attempt on a new disk has a greater number than all primaries with the old disk.</summary>
    private static bool WouldKnow(PrimaryKnown said) =>
        !(said.MayHaveForgotten && said.HadEmptyDisk) || said.Last.Number > 0 || said.Tried.Count > 0;

    /// <summary>
    /// The nodes that count. Every node of a primary has written it down, so a node that does not know a formed one
    /// has lost its disk, and may have forgotten others too. Before the first primary there is nothing to know, so such
    /// a node says so itself. It counts only if no voter is missing that could know more.
    /// </summary>
    private static NodeSet Knowing(GroupPrimary primary, List<PrimaryKnown> said)
    {
        var nodes = NodeSet.Empty;
        var isVoterMissing = !said[0].Nodes.Nodes.Contains(primary.Nodes);
        foreach (var each in said)
            if (primary.Number == 0
                    ? !(each.MayHaveForgotten && isVoterMissing)
                    : each.Last.Number >= primary.Number || each.Tried.Any(tried => tried.Number >= primary.Number))
                nodes += each.From;
        return nodes;
    }
}
