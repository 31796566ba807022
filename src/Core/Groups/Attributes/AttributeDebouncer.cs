using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Debounces the changes of an attribute across all nodes (paper 4.4.5). Nodes notice a dead router one after another,
/// and the resource manager must see that as one change (scenario <c>a-dead-router-moves-no-resource</c>). So the first
/// change begins a hold, which collects further changes and reports them together once a quiet period has passed.
/// </summary>
internal sealed class AttributeDebouncer
{
    // A hold lasts at most this many quiet periods, so that one node's flapping value cannot hide those of the others.
    private const int MaxQuietPeriods = 3;

    // The key is the attribute's name without its owner and scope, so that the changes of all nodes share one hold.
    private readonly SortedDictionary<string, Hold> _holds = new(StringComparer.Ordinal);
    private long _changeCount;

    /// <summary>Holds back a change. Returns false if the change must be reported at once.</summary>
    /// <param name="quietPeriod">
    /// The quiet period that must pass without a change; null to only join a hold that has already begun.
    /// </param>
    public bool TryHold(Instant now, AttributeName attribute, TimeSpan? quietPeriod, Effects effects)
    {
        if (!_holds.TryGetValue(attribute.Name, out var hold))
        {
            if (quietPeriod is null) return false;
            hold = new Hold(now, quietPeriod.Value, Attributes: []);
            _holds.Add(attribute.Name, hold);
        }

        if (!hold.Attributes.Contains(attribute)) hold.Attributes.Add(attribute);
        var durationIfExtended = now - hold.StartedAt + hold.QuietPeriod;
        var mayExtend = durationIfExtended.Ticks <= MaxQuietPeriods * hold.QuietPeriod.Ticks;
        if (mayExtend)
        {
            _changeCount++;
            hold.LastChange = _changeCount;
            effects.After(hold.QuietPeriod, new AttributeRests(attribute.Name, hold.LastChange));
        }
        Invariant.That(hold.LastChange > 0); // A timer ends each hold.
        return true;
    }

    /// <summary>Reports the held changes when their quiet period ends. A superseded timer is ignored.</summary>
    public void OnQuietPeriodEnded(AttributeRests timer, Func<AttributeName, string?> valueOf, Effects effects)
    {
        if (!_holds.TryGetValue(timer.Name, out var hold) || hold.LastChange != timer.Change) return;
        Invariant.That(hold.Attributes.Count > 0);
        var values = hold.Attributes.ConvertAll(name => new AttributeValue(name, valueOf(name)));
        effects.Raise(new AttributesChanged(values, IsWhole: false));
        _holds.Remove(timer.Name);
    }

    /// <summary>
    /// Reports all held changes at once, when the view changes. The previous coordinator may already have acted on
    /// these changes, so the next coordinator must know them too.
    /// </summary>
    public void ReleaseAll(Func<AttributeName, string?> valueOf, Effects effects)
    {
        foreach (var (name, hold) in _holds.ToArray()) OnQuietPeriodEnded(new(name, hold.LastChange), valueOf, effects);
    }

    /// <summary>The held changes that share one attribute name. The names differ in their owner or scope.</summary>
    private sealed record Hold(Instant StartedAt, TimeSpan QuietPeriod, List<AttributeName> Attributes)
    {
        /// <summary>The number of the change that last extended the hold. Only its timer ends the hold.</summary>
        public long LastChange { get; set; }
    }
}

/// <summary>
/// The timer for the end of an attribute's quiet period. It is stale if there has been a later change.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AttributeRests(string Name, long Change) : Alarm;
