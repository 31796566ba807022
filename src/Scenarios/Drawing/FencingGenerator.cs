namespace Ocf.Scenarios;

/// <summary>
/// Generates the fence devices: power switches for all nodes, a management board for each node, or both. Every node can
/// be fenced, because losing a node that cannot would rightly keep its resources stopped indefinitely.
/// </summary>
internal sealed class FencingGenerator(IChoices choices, string[] nodes, bool isTwoNode)
{
    private static readonly TimeSpan LongestPowerOff = TimeSpan.FromSeconds(3);

    private readonly RandomSource _random = new(choices, "cluster", "fencing");

    public YamlSequence Draw()
    {
        var devices = new List<YamlNode>();
        var delays = DrawDelays();
        var layout = _random.OneOf(DeviceLayout.Switch, DeviceLayout.Switch, DeviceLayout.TwoSwitches,
            DeviceLayout.Boards, DeviceLayout.BoardsAndSwitch);
        if (layout is DeviceLayout.Boards or DeviceLayout.BoardsAndSwitch)
            foreach (var node in nodes)
                devices.Add(DrawDevice($"board-{node}", delays, node));
        if (layout != DeviceLayout.Boards) devices.Add(DrawDevice("pdu", delays));
        if (layout == DeviceLayout.TwoSwitches) devices.Add(DrawDevice("pdu2", delays));
        return new YamlSequence(Place: default, devices);
    }

    private YamlMapping DrawDevice(string id, MappingBuilder delays, string? target = null)
    {
        var device = new MappingBuilder().Add("id", id).Add("agent", "sim:power-switch");
        if (target is not null) device.Add("targets", MappingBuilder.CreateSequence([target]));
        var shortestPowerOff = TimeSpan.FromMilliseconds(_random.OneOf(200, 500, 1000));
        return device
            .AddSpan("off-takes",
                SpanDistribution.Uniform(shortestPowerOff, _random.OneOf(shortestPowerOff * 2, LongestPowerOff)))
            .AddUnlessEmpty("delay", delays)
            .Mapping;
    }

    /// <summary>
    /// Generates the fencing delays. In a two-node cluster either node may act alone, so one must wait longer than the
    /// other needs to win the fencing race.
    /// </summary>
    private MappingBuilder DrawDelays()
    {
        var delays = new MappingBuilder();
        if (isTwoNode) return delays.AddTime(nodes[1], LongestPowerOff);
        var isDelayed = _random.OneOf(false, false, true);
        foreach (var node in nodes)
            if (isDelayed)
                delays.AddTime(node, TimeSpan.FromMilliseconds(_random.OneOf(0, 500, 2000)));
        return delays;
    }

    private enum DeviceLayout
    {
        Switch,
        TwoSwitches,
        Boards,
        BoardsAndSwitch,
    }
}
