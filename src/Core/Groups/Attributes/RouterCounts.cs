using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Holds back changes of the attribute <c>routers</c> (paper 4.2.1). The nodes miss a dead router one after the other,
/// and the resource manager must hear that as one change (a-dead-router-moves-no-resource).
/// </summary>
internal sealed class RouterCounts
{
    public const string Name = "routers";

    // After a short outage some nodes may take the router for dead, and need three seconds to count it again.
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(4);

    // A count that never comes to rest must not hide the others.
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(12);

    private readonly List<AttributeName> _held = [];
    private Instant _heldSince;
    private long _lastChange;

    public void Hold(Instant now, AttributeName name, Effects effects)
    {
        Invariant.That(name.Name == Name);
        if (_held.Count == 0) _heldSince = now;
        if (!_held.Contains(name)) _held.Add(name);
        if (now - _heldSince + Calm <= Longest) effects.After(Calm, new RouterCountsDue(++_lastChange));
    }

    public void OnDue(RouterCountsDue due, Func<AttributeName, string?> valueOf, Effects effects)
    {
        if (due.Change != _lastChange) return;
        Invariant.That(_held.Count > 0);
        effects.Raise(new AttributesChanged(_held.ConvertAll(name => new AttributeValue(name, valueOf(name))), false));
        _held.Clear();
    }
}

/// <summary>The counts of routers have come to rest, if that is still their last change.</summary>
public sealed record RouterCountsDue(long Change) : Alarm;
