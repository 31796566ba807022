using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// A snapshot of a whole cluster between two events: the actual state of the machines, and the state of every
/// component.
/// </summary>
/// <param name="Event">The number of the last event that has happened; 0 before the first.</param>
public sealed record Moment(long Event, TimeSpan Time, IReadOnlyList<NodeMoment> Nodes)
{
    /// <summary>Returns the lines that differ in a later snapshot, in the order of nodes and components.</summary>
    public IEnumerable<StateChange> ChangesTo(Moment later)
    {
        for (var i = 0; i < Nodes.Count; i++)
            foreach (var change in Nodes[i].ChangesTo(later.Nodes[i]))
                yield return change;
    }
}

/// <summary>The snapshot of one node.</summary>
/// <param name="Sections">The machine itself first, then its components, lowest layer first.</param>
public sealed record NodeMoment(NodeId Node, string Name, IReadOnlyList<StateSection> Sections)
{
    internal IEnumerable<StateChange> ChangesTo(NodeMoment later)
    {
        foreach (var before in Sections)
            foreach (var line in before.Lines)
            {
                var newValue = later.FindValue(before.Name, line.Name);
                if (newValue != line.Value)
                    yield return new StateChange(Name, before.Name, line.Name, line.Value, newValue);
            }
        foreach (var after in later.Sections)
            foreach (var line in after.Lines)
                if (FindValue(after.Name, line.Name) is null)
                    yield return new StateChange(Name, after.Name, line.Name, Before: null, line.Value);
    }

    private string? FindValue(string section, string line)
    {
        foreach (var candidate in Sections)
            if (candidate.Name == section)
                foreach (var (name, value) in candidate.Lines)
                    if (name == line)
                        return value;
        return null;
    }
}

/// <summary>The state of a machine or of one of its components.</summary>
public sealed record StateSection(string Name, IReadOnlyList<StateLine> Lines);

/// <summary>
/// A line of state that has changed. Before is null if the line is new, and After is null if it is gone.
/// </summary>
public sealed record StateChange(string Node, string Section, string Name, string? Before, string? After);
