using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Keeps the result of each member's last check of each fence device. A member "doubts" a device if that check found a
/// problem.
/// </summary>
internal sealed class DeviceTable(ClusterConfiguration configuration)
{
    public static readonly FindingKind Unreliable = new(
        "fence-device-unreliable", "cannot rely on the fence device {device}: {why}",
        "fix the device, and run: ocf fence device test {device}");

    // By device: when any member last checked it successfully.
    private readonly Instant?[] _answered = new Instant?[configuration.Fencing.Count];

    // By device and member: the problem that the last check found. Empty if it found none, and null before any check.
    private readonly string[,] _problems = new string[configuration.Fencing.Count, configuration.Nodes.Count];

    // By device: the members whose reported problem was withdrawn or dates from an earlier configuration, until they
    // check the device again.
    private readonly NodeSet[] _earlier = new NodeSet[configuration.Fencing.Count];

    public IReadOnlyList<DeviceHealth> Health => [.. configuration.Fencing.Select(GetHealth)];

    /// <summary>
    /// Returns an empty table for a new configuration. It remembers which members doubted each device, so that their
    /// next check is reported.
    /// </summary>
    public DeviceTable Under(ClusterConfiguration next)
    {
        var table = new DeviceTable(next);
        foreach (var device in next.Fencing)
            if (configuration.Fencing.FirstOrDefault(each => each.Id == device.Id) is { } known)
                table._earlier[device.Index] = (DoubtersOf(known) | _earlier[known.Index]) & next.AllNodes;
        return table;
    }

    /// <summary>Records the result of a member's check of a device.</summary>
    /// <param name="problem">Empty if the device works.</param>
    public void Note(Instant now, NodeId by, string id, string problem, Effects effects)
    {
        Invariant.That(configuration.AllNodes.Contains(by));
        foreach (var device in configuration.Fencing)
        {
            if (device.Id != id) continue;
            var before = DoubtersOf(device);
            _problems[device.Index, by.Index] = problem;
            if (DoubtersOf(device) != before || _earlier[device.Index].Contains(by))
                effects.Raise(new DeviceDoubted(device.Index, DoubtersOf(device), by));
            effects.Raise(new DeviceCheckEnded(id, by, problem == ""));
            _earlier[device.Index] -= by;
            if (problem == "") _answered[device.Index] = now;
        }
    }

    /// <summary>Forgets the problems whose text begins with <paramref name="start"/>.</summary>
    public void Withdraw(string start, Effects effects)
    {
        foreach (var device in configuration.Fencing)
        foreach (var by in DoubtersOf(device))
        {
            if (!_problems[device.Index, by.Index].StartsWith(start, StringComparison.Ordinal)) continue;
            _problems[device.Index, by.Index] = "";
            _earlier[device.Index] += by;
            effects.Raise(new DeviceCheckEnded(device.Id, by, Works: true));
        }
    }

    public IEnumerable<Finding> FindingsOf(NodeId node) =>
        from device in configuration.Fencing
        let problem = _problems[device.Index, node.Index]
        where problem is not (null or "")
        select Unreliable.About(device.Id, problem);

    private DeviceHealth GetHealth(FencingDevice device) =>
        new(device, _answered[device.Index], string.Join("; ", ProblemsOf(device)));

    private NodeSet DoubtersOf(FencingDevice device)
    {
        Invariant.That(device.Index < _answered.Length);
        return configuration.AllNodes.Where(node => _problems[device.Index, node.Index] is { Length: > 0 });
    }

    private IEnumerable<string> ProblemsOf(FencingDevice device)
    {
        foreach (var node in configuration.AllNodes)
            if (_problems[device.Index, node.Index] is { Length: > 0 } problem)
                yield return $"{configuration.NameOf(node)}: {problem}";
    }
}
