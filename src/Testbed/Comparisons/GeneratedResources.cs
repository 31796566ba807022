using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Generates random resources and constraints for three nodes, as YAML for a scenario that compares Ocf with Pacemaker.
/// The two may break ties differently, so the location scores are distinct powers of two, whose sums never tie.
/// </summary>
internal sealed class GeneratedResources
{
    private const string Timeouts = "start-timeout: 6s, stop-timeout: 6s, monitor-timeout: 6s";

    private readonly RandomSource _random;
    // The lower of the next item's two location scores. The higher one is twice as much.
    private int _nextScore = 1;

    public GeneratedResources(RandomSource random)
    {
        _random = random;
        var count = random.Between(2, 4);
        for (var i = 0; i < count; i++)
        {
            // A shape that is listed twice is twice as likely.
            var shape = i == 0
                ? random.OneOf(Shape.Promotable, Shape.Promotable, Shape.Clone, Shape.Group, Shape.Primitive)
                : random.OneOf(Shape.Primitive, Shape.Primitive, Shape.Group, Shape.Clone, Shape.Migrating);
            var id = $"{(char)('a' + i)}";
            var item = new Item(id, shape, shape == Shape.Group ? [$"{id}1", $"{id}2"] : [id]);
            AddResource(item);
            if (i > 0) AddConstraints(item, random.OneOf<Item>([.. Items]));
            Items.Add(item);
        }
    }

    public enum Shape
    {
        Primitive,
        Migrating,
        Group,
        Clone,
        Promotable,
    }

    public List<Item> Items { get; } = [];

    /// <summary>The entries of <c>resources</c>, as YAML.</summary>
    public List<string> Resources { get; } = [];

    public List<string> Constraints { get; } = [];

    /// <summary>Adds the item to <see cref="Resources"/>, with random clone options or two preferred nodes.</summary>
    private void AddResource(Item item)
    {
        var firstNode = _random.Below(3);
        // Adding 1 or 2 gives one of the other two nodes.
        var secondNode = (firstNode + _random.Between(1, 2)) % 3;
        var placement = item.IsClone
            ? ChooseCloneOptions(item.Shape)
            // The text of a preference is, for example: prefer: {n1: 8, n3: 4}
            : $"prefer: {{n{firstNode + 1}: {2 * _nextScore}, n{secondNode + 1}: {_nextScore}}}";
        // Skip both powers of two that belong to this item.
        _nextScore *= 4;
        var members = item.Members.Select(id => GeneratePrimitive(id, item.Shape)).ToList();
        Resources.Add(item.Shape == Shape.Group
            ? $"{{id: {item.Id}, {placement}, group: [{{{string.Join("}, {", members)}}}]}}"
            : $"{{{members[0]}, {placement}}}");
    }

    private string ChooseCloneOptions(Shape shape)
    {
        var interleave = _random.OneOf("true", "true", "false");
        var notify = _random.OneOf("true", "false");
        var ending = shape == Shape.Promotable ? ", promotable: true}" : "}";
        return $"clone: {{interleave: {interleave}, notify: {notify}" + ending;
    }

    /// <summary>Returns the YAML fields of a primitive resource, without the enclosing braces.</summary>
    private string GeneratePrimitive(string id, Shape shape)
    {
        var agent = shape == Shape.Promotable
            ? "agent: \"ocf:heartbeat:Stateful\", monitor: 1s"
            : "agent: \"ocf:heartbeat:Dummy\", monitor: 2s";
        var meta = shape == Shape.Migrating
            ? ", meta: {allow-migrate: true}"
            : _random.OneOf("", "", "", ", meta: {migration-threshold: 1}");
        return $"id: {id}, {Timeouts}, " + agent + meta;
    }

    /// <summary>Adds an order constraint, a colocation, or both, between the item and an earlier one.</summary>
    private void AddConstraints(Item item, Item earlier)
    {
        // An item that is no clone follows the promoted instance of a promotable clone.
        var followsRole = earlier.Shape == Shape.Promotable && !item.IsClone;
        var order = $"order: {(followsRole ? "promote" : "start")} {earlier.Id} then start {item.Id}";
        var colocation = $"colocation: {item.Id} with {(followsRole ? "promoted " : "")}{earlier.Id}";
        // Choose one of six cases. A clone is never colocated with a resource that is no clone. An anti-colocation
        // (case 2) must leave the item a node, so it is not used against all instances of a clone.
        string[] chosen = _random.Below(6) switch
        {
            _ when item.IsClone && !earlier.IsClone => [order],
            0 => [order],
            1 => [colocation],
            2 when followsRole || !earlier.IsClone => [$"{colocation}, score: -INFINITY"],
            _ => [order, colocation],
        };
        Constraints.AddRange(chosen.Select(each => $"{{{each}}}"));
    }

    /// <summary>A top-level resource: a primitive, a group or a clone.</summary>
    /// <param name="Members">The ids of its primitive resources.</param>
    public sealed record Item(string Id, Shape Shape, string[] Members)
    {
        public bool IsClone => Shape is Shape.Clone or Shape.Promotable;
    }
}
