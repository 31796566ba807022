namespace Ocf.Lab;

/// <summary>One line of the log of agent actions.</summary>
/// <param name="Outcome"><c>begins</c>, an exit code, or how the scenario broke the action.</param>
internal sealed record AgentActionEntry(string Node, string Resource, string Action, string Outcome);

/// <summary>
/// Reads the log to which the resource agents of all nodes append their actions. Each line is one short write, so lines
/// from different nodes do not mix, and they appear in the order of the events.
/// </summary>
internal sealed class AgentActionLog(string path)
{
    private readonly LogTail _tail = new(path);

    /// <summary>Returns the entries that were appended since the last call.</summary>
    public IReadOnlyList<AgentActionEntry> ReadNew()
    {
        var entries = new List<AgentActionEntry>();
        foreach (var line in _tail.ReadNew())
            if (line.Split(' ', 4) is [var node, var resource, var action, var outcome])
                entries.Add(new AgentActionEntry(node, resource, action, outcome));
        return entries;
    }
}
