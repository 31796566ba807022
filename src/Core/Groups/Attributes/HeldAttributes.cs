using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Holds back the changes of an attribute until they have come to rest (paper 4.4.5). The nodes miss a dead router one
/// after the other, and the resource manager must hear that as one change (a-dead-router-moves-no-resource).
/// </summary>
internal sealed class HeldAttributes
{
    // The value of one node that never comes to rest must not hide those of the others.
    private const int MaxCalms = 3;

    private readonly SortedDictionary<string, Hold> _holds = new(StringComparer.Ordinal);
    private long _changes;

    /// <summary>False if the change is to be told at once.</summary>
    /// <param name="calm">How long no change must come; null if only a hold that has begun is joined.</param>
    public bool TryHold(Instant now, AttributeName name, TimeSpan? calm, Effects effects)
    {
        if (!_holds.TryGetValue(name.Name, out var hold))
        {
            if (calm is null) return false;
            _holds.Add(name.Name, hold = new Hold(now, calm.Value, []));
        }

        if (!hold.Names.Contains(name)) hold.Names.Add(name);
        if ((now - hold.Since + hold.Calm).Ticks <= MaxCalms * hold.Calm.Ticks)
            effects.After(hold.Calm, new AttributeRests(name.Name, hold.LastChange = ++_changes));
        Invariant.That(hold.LastChange > 0); // A timer ends each hold.
        return true;
    }

    public void OnDue(AttributeRests due, Func<AttributeName, string?> valueOf, Effects effects)
    {
        if (!_holds.TryGetValue(due.Name, out var hold) || hold.LastChange != due.Change) return;
        Invariant.That(hold.Names.Count > 0);
        var values = hold.Names.ConvertAll(name => new AttributeValue(name, valueOf(name)));
        effects.Raise(new AttributesChanged(values, IsWhole: false));
        _holds.Remove(due.Name);
    }

    /// <summary>The last coordinator may have acted on these changes, so a new view must know them.</summary>
    public void ReleaseAll(Func<AttributeName, string?> valueOf, Effects effects)
    {
        foreach (var (name, hold) in _holds.ToArray()) OnDue(new(name, hold.LastChange), valueOf, effects);
    }

    private sealed record Hold(Instant Since, TimeSpan Calm, List<AttributeName> Names)
    {
        public long LastChange { get; set; }
    }
}

/// <summary>The values of an attribute have come to rest, if that is still their last change.</summary>
public sealed record AttributeRests(string Name, long Change) : Alarm;
