using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Debounces the changes of an attribute across all nodes (paper 4.4.5). Nodes notice a dead router one after another,
/// and the resource manager must see that as one change (a-dead-router-moves-no-resource).
/// </summary>
internal sealed class HeldAttributes
{
    // A hold lasts at most this many quiet periods, so that one node's flapping value cannot hide those of the others.
    private const int MaxCalms = 3;

    // By the attribute's name alone, so that the changes of all nodes share one hold.
    private readonly SortedDictionary<string, Hold> _holds = new(StringComparer.Ordinal);
    private long _changes;

    /// <summary>Holds back a change. Returns false if the change must be reported at once.</summary>
    /// <param name="calm">
    /// The quiet period that must pass without a change; null to only join a hold that has already begun.
    /// </param>
    public bool TryHold(Instant now, AttributeName name, TimeSpan? calm, Effects effects)
    {
        if (!_holds.TryGetValue(name.Name, out var hold))
        {
            if (calm is null) return false;
            hold = new Hold(now, calm.Value, Names: []);
            _holds.Add(name.Name, hold);
        }

        if (!hold.Names.Contains(name)) hold.Names.Add(name);
        var mayExtend = (now - hold.Since + hold.Calm).Ticks <= MaxCalms * hold.Calm.Ticks;
        if (mayExtend)
        {
            _changes++;
            hold.LastChange = _changes;
            effects.After(hold.Calm, new AttributeRests(name.Name, hold.LastChange));
        }
        Invariant.That(hold.LastChange > 0); // A timer ends each hold.
        return true;
    }

    /// <summary>Reports the held changes when their quiet period ends. A superseded timer is ignored.</summary>
    public void OnDue(AttributeRests due, Func<AttributeName, string?> valueOf, Effects effects)
    {
        if (!_holds.TryGetValue(due.Name, out var hold) || hold.LastChange != due.Change) return;
        Invariant.That(hold.Names.Count > 0);
        var values = hold.Names.ConvertAll(name => new AttributeValue(name, valueOf(name)));
        effects.Raise(new AttributesChanged(values, IsWhole: false));
        _holds.Remove(due.Name);
    }

    /// <summary>
    /// Reports all held changes. The previous coordinator may have acted on them, so a new view must know them.
    /// </summary>
    public void ReleaseAll(Func<AttributeName, string?> valueOf, Effects effects)
    {
        foreach (var (name, hold) in _holds.ToArray()) OnDue(new(name, hold.LastChange), valueOf, effects);
    }

    /// <summary>The held changes that share one attribute name. The names differ in their owner or scope.</summary>
    private sealed record Hold(Instant Since, TimeSpan Calm, List<AttributeName> Names)
    {
        /// <summary>The number of the change that last extended the hold. Only its timer ends the hold.</summary>
        public long LastChange { get; set; }
    }
}

/// <summary>
/// The timer for the end of an attribute's quiet period. It is stale if there has been a later change.
/// </summary>
public sealed record AttributeRests(string Name, long Change) : Alarm;
