using System.Globalization;

namespace Ocf.Tests;

/// <summary>
/// A cluster as it may come about: all kinds of resources and constraints, nodes in all states, and a history with
/// failures in it.
/// </summary>
internal sealed class RandomCib
{
    private readonly Dice _dice;
    private readonly CibText _text = new();
    private readonly List<string> _nodes = [];

    private RandomCib(int seed)
    {
        _dice = new Dice(seed);
        WriteOptions();
        for (var number = _dice.Number(1, 5); number > 0; number--) WriteNode($"n{_nodes.Count + 1}");
        var resources = new RandomResources(_dice, _text, _nodes);
        resources.Write(_dice.Number(1, 7));
        new RandomConstraints(_dice, _text, _nodes, resources).Write(_dice.Number(0, 6));
    }

    public static string Write(int seed) => new RandomCib(seed)._text.ToString();

    private void WriteOptions()
    {
        _text.HasQuorum = _dice.Chance(90);
        _text.Options.Append(_dice.Pairs("o", "stonith-enabled=true|true|false:100",
            "no-quorum-policy=stop|freeze|ignore|demote|suicide:40", "symmetric-cluster=false:7",
            "maintenance-mode=true:3", "stop-all-resources=true:3", "stop-orphan-resources=false:5",
            "startup-fencing=false:5", "enable-startup-probes=false:5", "stonith-action=off:10",
            "placement-strategy=utilization|balanced|minimal:15", "node-health-strategy=migrate-on-red|only-green:4"));
        var defaults = _dice.Block("meta_attributes", "d", "resource-stickiness=0|1|100|INFINITY:40",
            "migration-threshold=1|3:15", "failure-timeout=60s|1h:5");
        _text.Defaults.Append(CultureInfo.InvariantCulture, $"<rsc_defaults>{defaults}</rsc_defaults>");
    }

    private void WriteNode(string name)
    {
        var states = new (int Weight, string State)[]
        {
            (80, CibText.Healthy),
            (8, CibText.Lost),
            (4, """in_ccm="false" crmd="offline" join="down" expected="down" """),
            (3, """in_ccm="true" crmd="offline" join="member" expected="member" """),
            (3, """in_ccm="true" crmd="online" join="pending" expected="member" """),
            (2, """in_ccm="true" crmd="online" join="member" expected="down" """),
        };
        var draw = _dice.Number(1, 100);
        var state = states.First(each => (draw -= each.Weight) <= 0).State;
        var permanent = _dice.Block("instance_attributes", name, "standby=on:6", "maintenance=true:3", "rack=a|b:40")
            + _dice.Block("utilization", name + "-u", "cpu=2|4|8:30");
        _text.Node(name, _nodes.Count == 0 ? CibText.Healthy : state, permanent);
        if (_dice.Chance(3)) _text.Attribute(name, "shutdown", "1000");
        if (_dice.Chance(5)) _text.Attribute(name, "#health-disk", _dice.Word("red yellow green"));
        _nodes.Add(name);
    }
}
