using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Makes the members release orphan locks at a client's request (paper 4.5). An orphan is a persistent lock that has
/// outlived its client.
/// </summary>
internal sealed class LockPurges(
    OwnLockTable locks, PendingLockRequests requests, PendingReleases releases, ComponentContext context)
{
    private const int MaxOpenPurges = 64;

    private readonly List<Purge> _openPurges = [];
    private ulong _lastPurgeNumber;

    /// <summary>Validates a client's request, and sends it to the member that it names, or else to all.</summary>
    public void Begin(PurgeLocks request, View? view, Effects effects)
    {
        // The request may name a parent lock or lockspace, by the number of the call that acquired it; zero for none.
        // The parent must have been granted.
        var parent = locks.FindAcquiredBy(request, request.Parent) is { Mode: not null } granted ? granted : null;
        var isParentMissing = request.Parent != 0 && parent is null;

        // The request selects the locks of one name or, if its name is empty, every lock below the parent. Without a
        // parent, it searches the default lockspace (the top-level namespace of locks), whose key is empty.
        var hasName = request.Name != "";
        var parentPrefix = parent?.ChildKeyPrefix;
        var key = hasName ? LockKey.Combine(parentPrefix, request.Name) : parentPrefix ?? "";
        var members = view?.Nodes ?? NodeSet.Empty;
        var targetMembers =
            members.Where(node => request.Node == "" || context.Configuration.FindNode(request.Node) == node);

        if (isParentMissing)
            effects.Answer(request.Call, LockTold.ForOutcome(LockOutcome.ParentNotGranted));
        else if (hasName && LockRequestValidator.Validate(request.Name, key) is { } error)
            effects.Answer(request.Call, LockTold.ForOutcome(LockOutcome.Invalid, error));
        else if (view is null || _openPurges.Count == MaxOpenPurges)
            effects.Answer(request.Call, LockTold.ForOutcome(LockOutcome.Unavailable));
        else if (targetMembers.IsEmpty)
            effects.Answer(
                request.Call, LockTold.ForOutcome(LockOutcome.Invalid, "that node is no member: see 'ocf status'"));
        else
        {
            Invariant.That(_openPurges.Count < MaxOpenPurges && (targetMembers - view.Nodes).IsEmpty);
            _lastPurgeNumber++;
            _openPurges.Add(new Purge(_lastPurgeNumber, request.Call) { PendingMembers = targetMembers });
            effects.Send(
                targetMembers, new PurgeWanted(view.Id, _lastPurgeNumber, key, IsOnlyBelow: !hasName, request.Text));
        }
    }

    /// <summary>
    /// Fails the open purges after a view change. A purge is not retried, because it would also release newer orphans.
    /// </summary>
    public void AbortAll(Effects effects)
    {
        Invariant.That(_openPurges.TrueForAll(purge => !purge.PendingMembers.IsEmpty));
        foreach (var purge in _openPurges) effects.Answer(purge.Call, LockTold.ForOutcome(LockOutcome.Unavailable));
        _openPurges.Clear();
    }

    /// <summary>
    /// Releases the orphans on this node that a member's request selects. It selects the descendants of the request's
    /// key, and also the locks with that very key unless <c>IsOnlyBelow</c> is set. If the request has a <c>Text</c>,
    /// it selects only the locks whose client described itself with that text.
    /// </summary>
    public void OnPurgeRequest(NodeId from, PurgeWanted request, Effects effects)
    {
        OwnLock[] orphans =
        [
            .. from ownLock in locks.All
               where ownLock.IsOrphan && (request.Text == "" || ownLock.AcquireRequest.Text == request.Text)
               where LockKey.IsDescendant(ownLock.Key, request.Key)
                   || (ownLock.Key == request.Key && !request.IsOnlyBelow)
               select ownLock,
        ];
        foreach (var orphan in orphans) requests.Release(orphan, isClean: false, effects);
        Invariant.That(orphans.All(orphan => orphan.IsRemoved));

        // The reply is held back until the masters (the members that grant these locks) have received the releases.
        releases.QueuePurgeReply(from, new PurgeDone(request.View, request.Number, orphans.Length));
    }

    /// <summary>Whether an open purge still waits for this member's answer.</summary>
    public bool IsExpectedAnswer(NodeId from, PurgeDone done) =>
        _openPurges.Exists(purge => purge.Number == done.Number && purge.PendingMembers.Contains(from));

    /// <summary>Records one member's answer, and answers the client once all members have replied.</summary>
    public void OnPurgeDone(NodeId from, PurgeDone done, Effects effects)
    {
        var purge = _openPurges.Find(candidate => candidate.Number == done.Number);
        Invariant.That(purge is not null && purge.PendingMembers.Contains(from));
        purge.PendingMembers -= from;
        purge.ReleasedCount += done.Count;
        if (!purge.PendingMembers.IsEmpty) return;
        _openPurges.Remove(purge);
        effects.Answer(purge.Call, new LocksPurged(purge.ReleasedCount));
    }

    /// <summary>A local client's request to purge, which waits for the members' answers.</summary>
    private sealed record Purge(ulong Number, ClientCall Call)
    {
        /// <summary>The members that have not answered yet.</summary>
        public NodeSet PendingMembers { get; set; }

        /// <summary>How many locks the members have released so far.</summary>
        public int ReleasedCount { get; set; }
    }
}
