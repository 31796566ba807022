using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Makes the members release orphan locks at a client's request (paper 4.5). An orphan is a persistent lock that has
/// outlived its client.
/// </summary>
internal sealed class LockPurges(
    OwnLocks locks, PendingLockRequests requests, PendingReleases releases, ComponentContext context)
{
    private const int MaxOpen = 64;

    private readonly List<Purge> _open = [];
    private ulong _last;

    /// <summary>Validates a client's request, and sends it to the member that it names, or else to all.</summary>
    public void Begin(PurgeLocks asked, View? view, Effects effects)
    {
        var parent = locks.TakenBy(asked, asked.Parent) is { Mode: not null } granted ? granted : null;
        var key = asked.Name == "" ? parent?.Stem ?? "" : LockKey.Below(parent?.Stem, asked.Name);
        var nodes = (view?.Nodes ?? NodeSet.Empty).Where(node =>
            asked.Node == "" || context.Configuration.FindNode(asked.Node) == node);
        if (asked.Parent != 0 && parent is null)
            effects.Answer(asked.Call, LockTold.Of(LockOutcome.ParentNotGranted));
        else if (asked.Name != "" && LockRules.FaultOf(asked.Name, key) is { } fault)
            effects.Answer(asked.Call, LockTold.Of(LockOutcome.Invalid, fault));
        else if (view is null || _open.Count == MaxOpen)
            effects.Answer(asked.Call, LockTold.Of(LockOutcome.Unavailable));
        else if (nodes.IsEmpty)
            effects.Answer(asked.Call, LockTold.Of(LockOutcome.Invalid, "that node is no member: see 'ocf status'"));
        else
        {
            Invariant.That(_open.Count < MaxOpen && (nodes - view.Nodes).IsEmpty);
            _last++;
            _open.Add(new Purge(_last, asked.Call) { Missing = nodes });
            effects.Send(nodes, new PurgeWanted(view.Id, _last, key, IsOnlyBelow: asked.Name == "", asked.Text));
        }
    }

    /// <summary>
    /// Fails the open purges after a view change. A purge is not retried, because it would also release newer orphans.
    /// </summary>
    public void Abort(Effects effects)
    {
        Invariant.That(_open.TrueForAll(purge => !purge.Missing.IsEmpty));
        foreach (var purge in _open) effects.Answer(purge.Call, LockTold.Of(LockOutcome.Unavailable));
        _open.Clear();
    }

    /// <summary>
    /// Releases the orphans of this node that a member's request selects. A text selects only the locks that were taken
    /// with that text.
    /// </summary>
    public void OnWanted(NodeId from, PurgeWanted wanted, Effects effects)
    {
        OwnLock[] orphans =
        [
            .. from own in locks.All
               where own.IsOrphan && (wanted.Text == "" || own.Taken.Text == wanted.Text)
               where LockKey.IsBelow(own.Key, wanted.Key) || (own.Key == wanted.Key && !wanted.IsOnlyBelow)
               select own,
        ];
        foreach (var orphan in orphans) requests.Drop(orphan, isClean: false, effects);
        Invariant.That(orphans.All(orphan => orphan.IsOver));
        releases.Send(from, new PurgeDone(wanted.View, wanted.Number, orphans.Length));
    }

    /// <summary>Whether an open purge still waits for this member's answer.</summary>
    public bool Expects(NodeId from, PurgeDone done) =>
        _open.Exists(purge => purge.Number == done.Number && purge.Missing.Contains(from));

    /// <summary>Records one member's answer, and answers the client once all members have replied.</summary>
    public void OnDone(NodeId from, PurgeDone done, Effects effects)
    {
        var purge = _open.Find(each => each.Number == done.Number);
        Invariant.That(purge is not null && purge.Missing.Contains(from));
        purge.Missing -= from;
        purge.Count += done.Count;
        if (!purge.Missing.IsEmpty) return;
        _open.Remove(purge);
        effects.Answer(purge.Call, new LocksPurged(purge.Count));
    }

    private sealed record Purge(ulong Number, ClientCall Call)
    {
        /// <summary>The members that have not answered yet.</summary>
        public NodeSet Missing { get; set; }

        /// <summary>How many locks the members have released so far.</summary>
        public int Count { get; set; }
    }
}
