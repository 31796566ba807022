using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Collects the existing locks for a new master (paper 4.5). Once a client needs this master, it fetches them from
/// every member of the view, one part at a time.
/// </summary>
internal sealed class LockIntake(View view, TimeSpan pause)
{
    /// <summary>The largest exponent by which the retry interval grows.</summary>
    private const int MaxBackoff = 4;

    // By node index: the offset at which that member's next part must begin.
    private readonly int[] _next = new int[view.Nodes.IndexLimit];
    private NodeSet _complete;

    public bool IsBegun { get; private set; }

    /// <summary>The members that have not sent all their parts yet.</summary>
    public NodeSet Missing => view.Nodes - _complete;

    public void Begin(Effects effects)
    {
        if (IsBegun) return;
        Invariant.That(_complete.IsEmpty);
        IsBegun = true;
        Ask(attempt: 0, effects);
    }

    public void OnDue(IntakeDue due, Effects effects)
    {
        Invariant.That(IsBegun && due.View == view.Id);
        if (!Missing.IsEmpty) Ask(due.Attempt, effects);
    }

    public bool Awaits(NodeId from, LocksBrought brought) =>
        !_complete.Contains(from) && brought.From == _next[from.Index];

    /// <summary>Accepts a part, and requests the next one at once.</summary>
    /// <returns>False if the part is a duplicate.</returns>
    public bool TryAccept(NodeId from, LocksBrought brought, Effects effects)
    {
        Invariant.That(IsBegun && view.Contains(from));
        if (_complete.Contains(from) || brought.From != _next[from.Index]) return false;
        Invariant.That(brought.IsLast || brought.Next > brought.From);
        _next[from.Index] = brought.Next;
        if (brought.IsLast) _complete += from;
        else effects.Send(from, new LocksWanted(view.Id, brought.Next));
        return true;
    }

    private void Ask(int attempt, Effects effects)
    {
        Invariant.That(attempt is >= 0 and <= MaxBackoff);
        foreach (var member in Missing) effects.Send(member, new LocksWanted(view.Id, _next[member.Index]));
        effects.After(pause * (1 << attempt), new IntakeDue(view.Id, Math.Min(attempt + 1, MaxBackoff)));
    }
}
