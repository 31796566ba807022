using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Reads the location, order, colocation and ticket constraints of a CIB, and its tags, for <see cref="CibReader"/>.
/// </summary>
/// <remarks>
/// A constraint names its resources either in attributes or in resource sets. <c>MatchWord</c> returns an attribute's
/// value if it is one of the listed words, and <c>ParseAttribute</c> parses an attribute. Both return null otherwise,
/// and the value after <c>??</c> is then Pacemaker's default.
/// </remarks>
internal sealed class ConstraintReader
{
    private static readonly string[] Actions = ["start", "stop", "promote", "demote"];

    private readonly AttributeReader _attributeReader;

    public ConstraintReader(
        AttributeReader attributeReader, CibElement? configuration, List<ResourceDefinition> resources)
    {
        _attributeReader = attributeReader;
        var section = configuration?.ReadChild("constraints");
        Locations =
            [.. (section?.ReadChildren("rsc_location") ?? []).SelectMany(each => ReadLocations(each, resources))];
        Orders = [.. (section?.ReadChildren("rsc_order") ?? []).Select(ReadOrder)];
        Colocations = [.. (section?.ReadChildren("rsc_colocation") ?? []).Select(ReadColocation)];
        Tickets = [.. (section?.ReadChildren("rsc_ticket") ?? []).Select(ReadTicket)];
        Tags =
        [
            .. (configuration?.ReadChild("tags")?.ReadChildren("tag") ?? []).Select(tag => KeyValuePair.Create(
                tag.Id, (IReadOnlyList<string>)[.. tag.ReadChildren("obj_ref").Select(reference => reference.Id)])),
        ];
    }

    public IReadOnlyList<LocationConstraint> Locations { get; }

    public IReadOnlyList<OrderConstraint> Orders { get; }

    public IReadOnlyList<ColocationConstraint> Colocations { get; }

    public IReadOnlyList<TicketConstraint> Tickets { get; }

    /// <summary>The id of each tag, with the ids of the objects that it stands for.</summary>
    public IReadOnlyList<KeyValuePair<string, IReadOnlyList<string>>> Tags { get; }

    /// <summary>
    /// Reads one <c>rsc_location</c>. If it selects resources by a pattern or by sets, it can yield several
    /// constraints.
    /// </summary>
    private List<LocationConstraint> ReadLocations(CibElement element, List<ResourceDefinition> resources)
    {
        var location = new LocationConstraint(
            element.Id,
            [element.GetText("rsc")],
            element["node"],
            AttributeReader.ReadScore(element),
            AttributeReader.ReadRole(element, "role"),
            element.MatchWord("resource-discovery", "always", "never", "exclusive") ?? "always",
            [.. element.ReadChildren("rule").Select(_attributeReader.ReadRule)]);
        if (element["rsc"] is not null) return [location];
        if (element["rsc-pattern"] is not null)
            return ResourcePattern.Expand(element, location, resources.Select(each => each.Id));

        // Each set yields one constraint. A set without a role of its own gets the role of the location.
        var sets = ReadSets(element, ignoredAttributes: ["sequential", "require-all", "action", "score"]);
        var onePerSet = sets.Select(set => location with
        {
            Resources = set.Resources, Role = set.Role == Role.Unknown ? location.Role : set.Role,
        });
        // A location that names no resource at all is kept, with an empty list.
        return [.. onePerSet.DefaultIfEmpty(location with { Resources = [] })];
    }

    private static OrderConstraint ReadOrder(CibElement element)
    {
        // Without a kind, the score decides: zero makes the order optional.
        var kind = element.ParseAttribute("kind", CibValue.ParseEnum<OrderKind>)
            ?? (element.ParseAttribute("score", CibValue.ParseScore) == 0 ? OrderKind.Optional : OrderKind.Mandatory);
        var firstAction = element.MatchWord("first-action", Actions) ?? "start";
        return new OrderConstraint(
            element.Id,
            element.GetText("first"),
            firstAction,
            element.GetText("then"),
            element.MatchWord("then-action", Actions) ?? firstAction,
            kind,
            element.ParseAttribute("symmetrical", CibValue.ParseBoolean) ?? (kind != OrderKind.Serialize),
            element.ParseAttribute("require-all", CibValue.ParseBoolean) ?? true,
            ReadSets(element, ignoredAttributes: ["role", "score"]));
    }

    private static ColocationConstraint ReadColocation(CibElement element) => new(
        element.Id,
        element.GetText("rsc"),
        AttributeReader.ReadRole(element, "rsc-role"),
        element.GetText("with-rsc"),
        AttributeReader.ReadRole(element, "with-rsc-role"),
        AttributeReader.ReadScore(element),
        element["node-attribute"],
        element.ParseAttribute("influence", CibValue.ParseBoolean),
        [
            .. ReadSets(element, ignoredAttributes: ["require-all", "action"])
                .Zip(element.ReadChildren("resource_set"), ApplyOrdering),
        ]);

    /// <summary>
    /// Reverses a colocation set that has <c>ordering="listed"</c>. In such a set each resource depends on the next
    /// one, whereas normally it depends on the previous one.
    /// </summary>
    private static ResourceSet ApplyOrdering(ResourceSet set, CibElement element) =>
        element.MatchWord("ordering", "group", "listed") == "listed"
            ? set with { Resources = [.. set.Resources.Reverse()] }
            : set;

    private static TicketConstraint ReadTicket(CibElement element) => new(
        element.Id,
        element.GetText("ticket"),
        element.GetText("rsc"),
        AttributeReader.ReadRole(element, "rsc-role"),
        element.MatchWord("loss-policy", "stop", "demote", "fence", "freeze") ?? "stop",
        ReadSets(element, ignoredAttributes: ["sequential", "require-all", "action", "score"]));

    /// <summary>Reads the resource sets of a constraint.</summary>
    /// <param name="element">The constraint.</param>
    /// <param name="ignoredAttributes">
    /// The attributes of a set that an import ignores for this kind of constraint.
    /// </param>
    private static List<ResourceSet> ReadSets(CibElement element, params string[] ignoredAttributes) =>
        [.. element.ReadChildren("resource_set").Select(set => ReadSet(set, ignoredAttributes))];

    private static ResourceSet ReadSet(CibElement element, string[] ignoredAttributes)
    {
        var set = new ResourceSet(
            [.. element.ReadChildren("resource_ref").Select(reference => reference.Id)],
            element.ParseAttribute("sequential", CibValue.ParseBoolean) ?? true,
            element.ParseAttribute("require-all", CibValue.ParseBoolean) ?? true,
            element.MatchWord("action", Actions),
            AttributeReader.ReadRole(element, "role"),
            element.ParseAttribute("score", CibValue.ParseScore));
        element.IgnoreAttributes("id", "ordering", "kind").IgnoreAttributes(ignoredAttributes);
        return set;
    }
}
