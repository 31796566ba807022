using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What each member last found out about each fence device.</summary>
internal sealed class DeviceTable(ClusterConfiguration configuration)
{
    private readonly Instant?[] _answered = new Instant?[configuration.Fencing.Count];
    private readonly string[,] _problems = new string[configuration.Fencing.Count, configuration.Nodes.Count];

    public IReadOnlyList<DeviceHealth> Health =>
        [.. configuration.Fencing.Select(device => new DeviceHealth(
            device, _answered[device.Index], string.Join("; ", ProblemsOf(device))))];

    /// <param name="problem">Empty if it works.</param>
    public void Note(Instant now, NodeId by, string id, string problem, Effects effects)
    {
        Invariant.That(configuration.AllNodes.Contains(by));
        foreach (var device in configuration.Fencing)
        {
            if (device.Id != id) continue;
            var before = DoubtersOf(device);
            _problems[device.Index, by.Index] = problem;
            if (DoubtersOf(device) != before) effects.Raise(new DeviceDoubted(device.Index, DoubtersOf(device), by));
            if (problem == "") _answered[device.Index] = now;
        }
    }

    /// <summary>As clauses about that node.</summary>
    public IEnumerable<string> Problems(NodeId node) =>
        from device in configuration.Fencing
        let problem = _problems[device.Index, node.Index]
        where problem is not (null or "")
        select $"cannot rely on the fence device {device.Id}: {problem}";

    private NodeSet DoubtersOf(FencingDevice device)
    {
        Invariant.That(device.Index < _answered.Length);
        var nodes = NodeSet.Empty;
        foreach (var node in configuration.AllNodes)
            if (_problems[device.Index, node.Index] is { Length: > 0 })
                nodes += node;
        return nodes;
    }

    private IEnumerable<string> ProblemsOf(FencingDevice device)
    {
        foreach (var node in configuration.AllNodes)
            if (_problems[device.Index, node.Index] is { Length: > 0 } problem)
                yield return $"{configuration.NameOf(node)}: {problem}";
    }
}
