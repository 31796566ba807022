namespace Ocf.Scenarios;

/// <summary>
/// Generates the fence devices: power switches for all nodes, a management board for each node, or both. Every node can
/// be fenced, because losing a node that cannot would rightly keep its resources stopped indefinitely.
/// </summary>
internal sealed class FencingDrawer(IChoices choices, string[] nodes, bool isTwoNode)
{
    private static readonly TimeSpan LongestOff = TimeSpan.FromSeconds(3);

    private readonly RandomSource _random = new(choices, "cluster", "fencing");

    public YamlSequence Draw()
    {
        var devices = new List<YamlNode>();
        var delays = Delays();
        var shape = _random.OneOf(Shape.Switch, Shape.Switch, Shape.TwoSwitches, Shape.Boards, Shape.BoardsAndSwitch);
        if (shape is Shape.Boards or Shape.BoardsAndSwitch)
            foreach (var node in nodes)
                devices.Add(Device($"board-{node}", delays, node));
        if (shape != Shape.Boards) devices.Add(Device("pdu", delays));
        if (shape == Shape.TwoSwitches) devices.Add(Device("pdu2", delays));
        return new YamlSequence(Place: default, devices);
    }

    private YamlMapping Device(string id, MappingBuilder delays, string? target = null)
    {
        var device = new MappingBuilder().Add("id", id).Add("agent", "sim:power-switch");
        if (target is not null) device.Add("targets", MappingBuilder.Words([target]));
        var least = TimeSpan.FromMilliseconds(_random.OneOf(200, 500, 1000));
        return device
            .AddSpan("off-takes", SpanDistribution.Uniform(least, _random.OneOf(least * 2, LongestOff)))
            .AddUnlessEmpty("delay", delays)
            .Mapping;
    }

    /// <summary>
    /// Generates the fencing delays. In a two-node cluster either node may act alone, so one must wait longer than the
    /// other needs to win the fencing race.
    /// </summary>
    private MappingBuilder Delays()
    {
        var delays = new MappingBuilder();
        if (isTwoNode) return delays.AddTime(nodes[1], LongestOff);
        var isDelayed = _random.OneOf(false, false, true);
        foreach (var node in nodes)
            if (isDelayed)
                delays.AddTime(node, TimeSpan.FromMilliseconds(_random.OneOf(0, 500, 2000)));
        return delays;
    }

    private enum Shape
    {
        Switch,
        TwoSwitches,
        Boards,
        BoardsAndSwitch,
    }
}
