using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Monitoring;

/// <summary>
/// Records changes of node attributes. The values that a node finds when it starts do not count as changes.
/// </summary>
internal sealed class AttributeRecorder(ChangeHistory history)
{
    private readonly SortedDictionary<string, AttributeValue> _attributes = new(StringComparer.Ordinal);
    private (NodeSet Standby, NodeSet Maintenance) _modes;

    // Whether the attributes have been up to date at least once. Only later differences are recorded.
    private bool _hasCaughtUp;

    /// <summary>
    /// Records standby and maintenance mode as attribute changes. They are attributes in Pacemaker, so its alert agents
    /// select them as such.
    /// </summary>
    public void OnNodeModes(NodeSet standby, NodeSet maintenance)
    {
        RecordModeChanges("standby", _modes.Standby, standby);
        RecordModeChanges("maintenance", _modes.Maintenance, maintenance);
        _modes = (standby, maintenance);
    }

    public void OnAttributesChanged(AttributesChanged changed)
    {
        if (changed.IsWhole)
        {
            // This is a full snapshot, so every known attribute that it lacks has been removed.
            var presentKeys =
                new SortedSet<string>(changed.Changes.Select(each => each.Name.Key), StringComparer.Ordinal);
            foreach (var (_, removed) in _attributes.Where(each => !presentKeys.Contains(each.Key)).ToArray())
                UpdateAttribute(removed.Name, null);
        }

        foreach (var (name, value) in changed.Changes)
        {
            // Only node attributes are recorded, and not those among them in which Ocf stores a resource's failures.
            var isNodeAttribute = name.Scope is AttributeName.Transient or AttributeName.Permanent;
            if (isNodeAttribute && FailureMemory.FindResourceId(name) is null) UpdateAttribute(name, value);
        }

        _hasCaughtUp |= changed.IsCurrent;
    }

    private void RecordModeChanges(string mode, NodeSet previous, NodeSet current)
    {
        if (!_hasCaughtUp) return;

        // Each node that is in exactly one of the two sets has entered or left the mode.
        foreach (var node in ((previous - current) | (current - previous)) & history.Configuration.AllNodes)
        {
            var name = history.Configuration.NameOf(node);
            var value = current.Contains(node) ? "on" : "off";
            history.Add(new(
                ChangeKind.AttributeChanged, name, mode, "set", $"{mode} of {name} is {value}", Value: value));
        }
    }

    private void UpdateAttribute(AttributeName name, string? value)
    {
        var key = name.Key;
        if (_attributes.GetValueOrDefault(key).Value == value) return;
        if (value is null) _attributes.Remove(key);
        else _attributes[key] = new AttributeValue(name, value);
        if (!_hasCaughtUp) return;
        var state = value is null ? "removed" : "set";
        history.Add(new(
            ChangeKind.AttributeChanged, name.Owner, name.Name, state,
            $"attribute {name.Name} of {name.Owner} was {state}", Value: value));
    }
}
