using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>A resource agent, or an operator, says something of its node.</summary>
public sealed record Attribute(NodeSelector Nodes, string Name, string Value, bool IsTransient, TimeSpan Dampen)
    : DirectVerb
{
    private const string UsualValue = "yes";

    internal static VerbKind Word { get; } = new(
        "attribute", VerbFamily.Operator,
        """
        description: A program on a node gives that node an attribute, which all nodes then know.
        type: object
        required: [node, name]
        additionalProperties: false
        properties:
          node:
            $ref: "#/definitions/nodes"
            description: The nodes that get it, each from a program of its own.
          name: {type: string, description: The name of the attribute.}
          value: {type: string, default: "yes", description: Its value.}
          until-boot:
            type: boolean
            default: false
            description: The attribute is forgotten when the machine boots, or the node leaves the cluster.
          dampen:
            $ref: "#/definitions/delay"
            description: The node waits so long for further changes, as with 'attrd_updater -d'.
        examples:
          - {node: n1, name: rack-4}
          - {node: n1, name: pingd, value: "0", dampen: 1s}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
    };

    public override Lasting Lasts => Lasting.UntilEnded;

    public override VerbKind Kind => Word;

    internal override IReadOnlyList<Act> Needs => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("node", steps.Nodes.Write(Nodes))
        .Add("name", Name)
        .AddUnless(Value == UsualValue, "value", Value)
        .AddFlag("until-boot", IsTransient)
        .AddTime("dampen", Dampen)
        .Mapping;

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => [this with { Nodes = choose.Up(Nodes) }];

    internal override Action Do(IStage stage)
    {
        Set(stage, Value, $"gets the attribute {Name}");
        return () => Set(stage, null, $"loses the attribute {Name}");
    }

    private void Set(IStage stage, string? value, string text)
    {
        var scope = IsTransient ? AttributeName.Transient : AttributeName.Permanent;
        foreach (var node in Nodes.Named)
        {
            var name = new AttributeName(scope, stage.Cluster.NameOf(node), Name);
            stage.Tell(Kind.Name, node, text);
            stage.Acts.Command(node, new SetAttribute(name, value, Dampen));
        }
    }

    private static Attribute? Read(VerbReading reading, YamlNode value)
    {
        if (reading.Mapping(value) is not { } given) return null;
        var nodes = reading.Nodes(given.Require("node"), "'node'");
        var name = reading.Values.Scalar(given.Require("name"), "'name'")?.Value;
        var content = reading.Values.Scalar(given.Take("value"), "'value'")?.Value ?? UsualValue;
        var isTransient = reading.Values.Flag(given.Take("until-boot"), "'until-boot'", false);
        var delay = given.Take("dampen");
        var dampen = reading.Values.Time(delay, "'dampen'", TimeSpan.Zero, zeroAllowed: true);
        if (delay is not null && dampen > SetAttribute.MaxDelay)
            reading.Values.Diagnostics.Error(delay.Place, Codes.OutOfBounds, "'dampen' must be 1h at most");
        given.Finish();
        return nodes is not null && name is not null ? new Attribute(nodes, name, content, isTransient, dampen) : null;
    }
}
