using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Reads the location, order, colocation and ticket constraints of a CIB, and its tags, for <see cref="CibReader"/>.
/// </summary>
internal sealed class ConstraintReader
{
    private static readonly string[] Actions = ["start", "stop", "promote", "demote"];

    private readonly AttributeReader _sets;

    public ConstraintReader(AttributeReader sets, CibElement? configuration, List<ResourceDefinition> resources)
    {
        _sets = sets;
        var all = configuration?.Child("constraints");
        Locations = [.. (all?.Children("rsc_location") ?? []).SelectMany(each => LocationsOf(each, resources))];
        Orders = [.. (all?.Children("rsc_order") ?? []).Select(Order)];
        Colocations = [.. (all?.Children("rsc_colocation") ?? []).Select(Colocation)];
        Tickets = [.. (all?.Children("rsc_ticket") ?? []).Select(Ticket)];
        Tags =
        [
            .. (configuration?.Child("tags")?.Children("tag") ?? []).Select(tag => KeyValuePair.Create(
                tag.Id, (IReadOnlyList<string>)[.. tag.Children("obj_ref").Select(reference => reference.Id)])),
        ];
    }

    public IReadOnlyList<LocationConstraint> Locations { get; }

    public IReadOnlyList<OrderConstraint> Orders { get; }

    public IReadOnlyList<ColocationConstraint> Colocations { get; }

    public IReadOnlyList<TicketConstraint> Tickets { get; }

    public IReadOnlyList<KeyValuePair<string, IReadOnlyList<string>>> Tags { get; }

    /// <summary>
    /// Reads one <c>rsc_location</c>. If it selects resources by a pattern or by sets, it can yield several
    /// constraints.
    /// </summary>
    private List<LocationConstraint> LocationsOf(CibElement element, List<ResourceDefinition> resources)
    {
        var location = new LocationConstraint(
            element.Id,
            [element.Text("rsc")],
            element["node"],
            AttributeReader.Score(element),
            AttributeReader.Role(element, "role"),
            element.Word("resource-discovery", "always", "never", "exclusive") ?? "always",
            [.. element.Children("rule").Select(_sets.Rule)]);
        if (element["rsc"] is not null) return [location];
        if (element["rsc-pattern"] is not null)
            return ResourcePattern.Expand(element, location, resources.Select(each => each.Id));
        var onePerSet = Sets(element, "sequential", "require-all", "action", "score").Select(set => location with
        {
            Resources = set.Resources, Role = set.Role == Role.Unknown ? location.Role : set.Role,
        });
        return [.. onePerSet.DefaultIfEmpty(location with { Resources = [] })];
    }

    private static OrderConstraint Order(CibElement element)
    {
        var kind = element.Value("kind", CibValue.Choice<OrderKind>)
            ?? (element.Value("score", CibValue.Score) == 0 ? OrderKind.Optional : OrderKind.Mandatory);
        var firstAction = element.Word("first-action", Actions) ?? "start";
        return new OrderConstraint(
            element.Id,
            element.Text("first"),
            firstAction,
            element.Text("then"),
            element.Word("then-action", Actions) ?? firstAction,
            kind,
            element.Value("symmetrical", CibValue.Flag) ?? kind != OrderKind.Serialize,
            element.Value("require-all", CibValue.Flag) ?? true,
            Sets(element, "role", "score"));
    }

    private static ColocationConstraint Colocation(CibElement element) => new(
        element.Id,
        element.Text("rsc"),
        AttributeReader.Role(element, "rsc-role"),
        element.Text("with-rsc"),
        AttributeReader.Role(element, "with-rsc-role"),
        AttributeReader.Score(element),
        element["node-attribute"],
        element.Value("influence", CibValue.Flag),
        [.. Sets(element, "require-all", "action").Zip(element.Children("resource_set"), InOrder)]);

    /// <summary>
    /// Reverses a colocation set that has <c>ordering="listed"</c>. In such a set each resource depends on the next
    /// one, whereas normally it depends on the previous one.
    /// </summary>
    private static ResourceSet InOrder(ResourceSet set, CibElement element) =>
        element.Word("ordering", "group", "listed") == "listed"
            ? set with { Resources = [.. set.Resources.Reverse()] }
            : set;

    private static TicketConstraint Ticket(CibElement element) => new(
        element.Id,
        element.Text("ticket"),
        element.Text("rsc"),
        AttributeReader.Role(element, "rsc-role"),
        element.Word("loss-policy", "stop", "demote", "fence", "freeze") ?? "stop",
        Sets(element, "sequential", "require-all", "action", "score"));

    /// <param name="unused">The attributes of a set that an import ignores for this kind of constraint.</param>
    private static List<ResourceSet> Sets(CibElement element, params string[] unused) =>
        [.. element.Children("resource_set").Select(set => Set(set, unused))];

    private static ResourceSet Set(CibElement element, string[] unused)
    {
        var set = new ResourceSet(
            [.. element.Children("resource_ref").Select(reference => reference.Id)],
            element.Value("sequential", CibValue.Flag) ?? true,
            element.Value("require-all", CibValue.Flag) ?? true,
            element.Word("action", Actions),
            AttributeReader.Role(element, "role"),
            element.Value("score", CibValue.Score));
        element.IgnoreAttributes("id", "ordering", "kind").IgnoreAttributes(unused);
        return set;
    }
}
