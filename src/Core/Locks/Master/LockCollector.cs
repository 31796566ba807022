using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Collects the existing locks for a new master (paper 4.5). Once a client needs this master, it fetches them from
/// every member of the view, one part at a time.
/// </summary>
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

    public bool IsExpectedPart(NodeId from, LocksBrought part) =>
        !_finishedMembers.Contains(from) && part.From == _nextOffsets[from.Index];

    /// <summary>Accepts a part, and requests the next one at once.</summary>
    /// <returns>False if the part is a duplicate.</returns>
    public bool TryAccept(NodeId from, LocksBrought part, Effects effects)
    {
        Invariant.That(HasStarted && view.Contains(from));
        if (_finishedMembers.Contains(from) || part.From != _nextOffsets[from.Index]) return false;
        Invariant.That(part.IsLast || part.Next > part.From);
        _nextOffsets[from.Index] = part.Next;
        if (part.IsLast) _finishedMembers += from;
        else effects.Send(from, new LocksWanted(view.Id, part.Next));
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
