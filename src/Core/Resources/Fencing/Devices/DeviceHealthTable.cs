using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Keeps the result of each member's last check of each fence device. A member "doubts" a device if that check found a
/// problem.
/// </summary>
internal sealed class DeviceHealthTable(ClusterConfiguration configuration)
{
    public static readonly FindingKind UnreliableDeviceFinding = new(
        "fence-device-unreliable", "cannot rely on the fence device {device}: {why}",
        "fix the device, and run: ocf fence device test {device}");

    // By device: when any member last checked it successfully.
    private readonly Instant?[] _lastSuccessAt = new Instant?[configuration.Fencing.Count];

    // By device and member: the problem that the last check found. Empty if it found none, and null before any check.
    private readonly string[,] _problems = new string[configuration.Fencing.Count, configuration.Nodes.Count];

    // By device: the members whose problem was withdrawn, or dates from an earlier configuration. The next check by
    // such a member raises DeviceDoubted even if the set of doubters stays the same.
    private readonly NodeSet[] _previousDoubters = new NodeSet[configuration.Fencing.Count];

    public IReadOnlyList<DeviceHealth> Health => [.. configuration.Fencing.Select(GetHealth)];

    /// <summary>
    /// Returns an empty table for a new configuration. It remembers which members doubted each device, so that their
    /// next check is reported.
    /// </summary>
    public DeviceHealthTable CreateForConfiguration(ClusterConfiguration next)
    {
        var table = new DeviceHealthTable(next);
        foreach (var device in next.Fencing)
            if (configuration.Fencing.FirstOrDefault(each => each.Id == device.Id) is { } previousDevice)
                table._previousDoubters[device.Index] =
                    (GetDoubters(previousDevice) | _previousDoubters[previousDevice.Index]) & next.AllNodes;
        return table;
    }

    /// <summary>Records the result of a member's check of a device.</summary>
    /// <param name="problem">Empty if the device works.</param>
    public void RecordCheck(Instant now, NodeId checker, string deviceId, string problem, Effects effects)
    {
        Invariant.That(configuration.AllNodes.Contains(checker));
        foreach (var device in configuration.Fencing)
        {
            if (device.Id != deviceId) continue;
            var doubtersBefore = GetDoubters(device);
            _problems[device.Index, checker.Index] = problem;
            if (GetDoubters(device) != doubtersBefore || _previousDoubters[device.Index].Contains(checker))
                effects.Raise(new DeviceDoubted(device.Index, GetDoubters(device), checker));
            var works = problem == "";
            effects.Raise(new DeviceCheckEnded(deviceId, checker, works));
            _previousDoubters[device.Index] -= checker;
            if (works) _lastSuccessAt[device.Index] = now;
        }
    }

    /// <summary>
    /// Forgets the problems whose text begins with <paramref name="prefix"/>. For example, a check has blamed a device
    /// for reporting the member n2 as off. If n2 then drops out of the view, the device was right after all.
    /// </summary>
    public void WithdrawProblems(string prefix, Effects effects)
    {
        foreach (var device in configuration.Fencing)
        foreach (var checker in GetDoubters(device))
        {
            if (!_problems[device.Index, checker.Index].StartsWith(prefix, StringComparison.Ordinal)) continue;
            _problems[device.Index, checker.Index] = "";
            _previousDoubters[device.Index] += checker;
            effects.Raise(new DeviceCheckEnded(device.Id, checker, Works: true));
        }
    }

    public IEnumerable<Finding> GetFindings(NodeId node) =>
        from device in configuration.Fencing
        let problem = _problems[device.Index, node.Index]
        where problem is not (null or "")
        select UnreliableDeviceFinding.About(device.Id, problem);

    private DeviceHealth GetHealth(FencingDevice device) =>
        new(device, _lastSuccessAt[device.Index], string.Join("; ", DescribeProblems(device)));

    private NodeSet GetDoubters(FencingDevice device)
    {
        Invariant.That(device.Index < _lastSuccessAt.Length);
        return configuration.AllNodes.Where(node => _problems[device.Index, node.Index] is { Length: > 0 });
    }

    private IEnumerable<string> DescribeProblems(FencingDevice device)
    {
        foreach (var node in configuration.AllNodes)
            if (_problems[device.Index, node.Index] is { Length: > 0 } problem)
                yield return $"{configuration.NameOf(node)}: {problem}";
    }
}
