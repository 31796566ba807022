using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Collects the existing locks for a node that has become a master in a new view (paper 4.5). A master is the node that
/// grants the locks on a set of names, so it must first learn which locks are already held.
/// </summary>
/// <remarks>
/// The collection starts when a client first needs this master. The master sends each member a
/// <see cref="LocksWanted"/> with an offset into that member's list of locks. The member answers with one part of the
/// list (<see cref="LocksBrought"/>), and the master requests the next part. Unanswered requests are repeated at
/// growing intervals.
/// </remarks>
internal sealed class LockCollector(View view, TimeSpan retryInterval)
{
    /// <summary>The largest exponent by which the retry interval grows.</summary>
    private const int MaxBackoffExponent = 4;

    // By node index: the offset at which that member's next part must begin.
    private readonly int[] _nextOffsets = new int[view.Nodes.IndexLimit];
    private NodeSet _finishedMembers;

    public bool HasStarted { get; private set; }

    /// <summary>The members that have not sent all their parts yet.</summary>
    public NodeSet AwaitedMembers => view.Nodes - _finishedMembers;

    public void Start(Effects effects)
    {
        if (HasStarted) return;
        Invariant.That(_finishedMembers.IsEmpty);
        HasStarted = true;
        RequestMissingParts(attempt: 0, effects);
    }

    public void OnRetryTimer(IntakeDue timer, Effects effects)
    {
        Invariant.That(HasStarted && timer.View == view.Id);
        if (!AwaitedMembers.IsEmpty) RequestMissingParts(timer.Attempt, effects);
    }

    /// <summary>Whether the part begins at the offset (<c>part.From</c>) that is awaited from its sender.</summary>
    public bool IsExpectedPart(NodeId sender, LocksBrought part) =>
        !_finishedMembers.Contains(sender) && part.From == _nextOffsets[sender.Index];

    /// <summary>Accepts a part, and requests the next one at once.</summary>
    /// <returns>False if the part is a duplicate.</returns>
    public bool TryAccept(NodeId sender, LocksBrought part, Effects effects)
    {
        Invariant.That(HasStarted && view.Contains(sender));
        if (!IsExpectedPart(sender, part)) return false;
        Invariant.That(part.IsLast || part.Next > part.From);
        _nextOffsets[sender.Index] = part.Next;
        if (part.IsLast) _finishedMembers += sender;
        else effects.Send(sender, new LocksWanted(view.Id, part.Next));
        return true;
    }

    private void RequestMissingParts(int attempt, Effects effects)
    {
        Invariant.That(attempt is >= 0 and <= MaxBackoffExponent);
        foreach (var member in AwaitedMembers)
            effects.Send(member, new LocksWanted(view.Id, _nextOffsets[member.Index]));
        effects.After(
            retryInterval * (1 << attempt), new IntakeDue(view.Id, Math.Min(attempt + 1, MaxBackoffExponent)));
    }
}
