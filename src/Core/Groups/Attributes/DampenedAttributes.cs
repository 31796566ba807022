using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The attributes that this node sets with a delay (paper 4.4.5). All nodes write their values at about the same time,
/// and the resource manager must hear these as one change (a-dead-router-moves-no-resource).
/// </summary>
internal sealed class DampenedAttributes
{
    private const int MaxNames = 100;

    private readonly SortedSet<string> _names = new(StringComparer.Ordinal);
    private readonly List<AttributeName> _held = [];

    public void Add(AttributeName name)
    {
        Invariant.That(name.IsValid);
        if (_names.Count < MaxNames) _names.Add(name.Name);
    }

    /// <summary>A program that sets a value without a delay expects to read it back at once.</summary>
    public void Remove(AttributeName name) => _names.Remove(name.Name);

    /// <summary>False if the change is to be told at once.</summary>
    public bool TryHold(AttributeName name, TimeSpan span, Effects effects)
    {
        if (!_names.Contains(name.Name) || _held.Count == MaxNames * NodeSet.Capacity) return false;
        if (_held.Count == 0) effects.After(span, new DampeningOver());
        if (!_held.Contains(name)) _held.Add(name);
        return true;
    }

    public AttributesChanged Release(Func<AttributeName, string?> valueOf)
    {
        Invariant.That(_held.Count > 0);
        var values = _held.ConvertAll(name => new AttributeValue(name, valueOf(name)));
        _held.Clear();
        return new AttributesChanged(values, IsWhole: false, IsCurrent: false);
    }
}

/// <summary>The other nodes have had their time to write the values that they had delayed.</summary>
public sealed record DampeningOver : Alarm;
