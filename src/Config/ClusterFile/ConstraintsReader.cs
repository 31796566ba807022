using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Reads <c>constraints</c>. A constraint is a sentence in the words of <c>pcs constraint</c>: <c>colocation: vip with
/// promoted db</c> or <c>order: promote db then start vip</c>.
/// </summary>
/// <remarks>
/// A <see cref="Subject"/> is a resource with the optional role or action (its <c>Word</c>) before it, such as
/// <c>promoted db</c>. One name in a sentence may stand for several subjects. A tag or a template (a "set") stands for
/// all its resources. A globally unique clone, whose instances differ from each other, stands for all its instances.
/// </remarks>
/// <param name="implicitLocations">The location constraints that come from the resources' own definitions.</param>
internal sealed class ConstraintsReader(
    ValueReader values, GroupIndex groups, ResourceSets sets, NodeNames nodes,
    IReadOnlyList<LocationConstraint> implicitLocations)
{
    private static readonly string[] Actions = ["start", "stop", "promote", "demote"];

    private readonly SubjectReader _subjects = new(values, groups, sets);
    private readonly List<LocationConstraint> _locations = [.. implicitLocations];
    private readonly List<TicketConstraint> _tickets = [];
    private readonly List<ColocationConstraint> _colocations = [];
    private readonly List<OrderConstraint> _orders = [];

    // The position in the file of each order and each colocation, at the same index as in the lists above.
    private readonly List<Place> _orderPlaces = [];
    private readonly List<Place> _colocationPlaces = [];

    public IReadOnlyList<LocationConstraint> Locations => _locations;

    public IReadOnlyList<TicketConstraint> Tickets => _tickets;

    public IReadOnlyList<ColocationConstraint> Colocations => _colocations;

    public IReadOnlyList<OrderConstraint> Orders => _orders;

    public void Read(YamlNode? node)
    {
        var locations = new LocationReader(values, groups, _subjects, nodes);
        foreach (var item in values.List(node, "'constraints'"))
        {
            if (values.Mapping(item, "a constraint") is not { } constraint) continue;
            var location = constraint.Get("location");
            var ticket = constraint.Get("ticket");
            var colocation = constraint.Get("colocation");
            var order = constraint.Get("order");
            if (new[] { location, ticket, colocation, order }.Count(each => each is not null) != 1)
                values.Diagnostics.Error(
                    item.Place, Codes.NotOneVerb,
                    "a constraint has one of the keys 'location', 'ticket', 'colocation' and 'order'");
            else if (location is not null) _locations.AddRange(locations.Read(constraint, location));
            else if (ticket is not null) ReadTicket(constraint, ticket);
            else if (colocation is not null) ReadColocation(constraint, colocation);
            else ReadOrder(constraint, order);
            constraint.Finish();
        }

        ReportCycle();
    }

    /// <summary>
    /// Reports constraints that conflict. They are only warnings, because a cluster that already runs with such a file
    /// must keep running.
    /// </summary>
    public void ReportConflicts(ClusterConfiguration cluster)
    {
        if (values.Diagnostics.HasErrors || ConstraintConflict.FindAll(cluster) is not { Count: > 0 } conflicts) return;
        // A conflict names its constraint by a description, so map each description to its place in the file.
        var descriptions =
            _orders.Select(ConstraintConflict.Describe).Concat(_colocations.Select(ConstraintConflict.Describe));
        var placesByDescription =
            descriptions.Zip(_orderPlaces.Concat(_colocationPlaces)).ToLookup(each => each.First, each => each.Second);
        foreach (var each in conflicts.Take(Diagnostics.MaxReported))
            values.Diagnostics.Warning(
                placesByDescription[each.Constraint].First(), each.IsCertain ? Codes.Unsatisfiable : Codes.Conflicting,
                each.Explain());
    }

    private void ReadTicket(MappingReader constraint, YamlNode node)
    {
        var lossPolicy = values.Word(
            constraint.Get("loss-policy"), "'loss-policy'", "stop", ("stop", "stop"), ("demote", "demote"),
            ("freeze", "freeze"), ("fence", TicketConstraint.Fences));
        if (values.Scalar(node, "'ticket'") is not { } text) return;
        var phrases = SplitAtKeyword(text, "needs");
        if (phrases is not [_, [var ticket]])
        {
            _subjects.ReportInvalid(text, "write 'A needs TICKET', such as 'promoted db needs site-a'");
            return;
        }

        foreach (var subject in _subjects.Read(text, phrases[0], Subject.RoleWords))
            _tickets.Add(new TicketConstraint(
                $"{subject} needs {ticket}", ticket, subject.Id, subject.Role, lossPolicy, Sets: []));
    }

    private void ReadColocation(MappingReader constraint, YamlNode node)
    {
        var score = ScoreText.Read(values, constraint.Get("score"), "'score'", Score.Infinity);
        var attribute = values.Scalar(constraint.Get("node-attribute"), "'node-attribute'")?.Value;
        bool? influence = constraint.Get("influence") is { } flag
            ? values.Flag(flag, "'influence'", otherwise: true)
            : null;
        if (values.Scalar(node, "'colocation'") is not { } text) return;
        var phrases = SplitAtKeyword(text, "with");
        if (phrases.Length != 2)
        {
            _subjects.ReportInvalid(text, "write 'A with B', such as 'vip with promoted db'");
            return;
        }

        // In "A with B", A is the dependent, which is placed according to B, the primary.
        var dependents = _subjects.ReadForRelation(text, phrases[0], Subject.RoleWords);
        var primaries = _subjects.ReadForRelation(text, phrases[1], Subject.RoleWords);
        // A positive colocation with every instance of a globally unique clone would pull them all onto one node, so it
        // is an error. It is allowed with a role, as in "vip with promoted db": a single subject then stands for the
        // whole clone, and has RepresentedClone set.
        var attractsToEachPrimary = score > 0 && primaries.Exists(each => each.RepresentedClone is null);
        // The last word of a phrase is the resource's name. A role may come before it.
        var primaryWords = phrases[1];
        if (attractsToEachPrimary && _subjects.FindUniqueClone(primaryWords[^1]) is { } clone)
            _subjects.ReportInvalid(text, $"the instances of '{clone}' differ, so name one, such as '{clone}-0'");
        foreach (var (index, dependent) in dependents.Index())
        {
            // If both sides name the same set, each resource is colocated with those listed before it.
            var partners = IsSameSet(phrases[0], phrases[1]) ? primaries.Take(index) : primaries;
            foreach (var primary in partners)
            {
                if (dependent.Id == primary.Id)
                    values.Diagnostics.Error(
                        text.Place,
                        Codes.Contradiction,
                        $"'{primary.Id}' cannot depend on its own place; name another resource");
                // 'influence' lets the dependent affect where the primary runs. It defaults to true if the dependent is
                // marked as critical. An explicit 'true' is then stored as null, like an omitted key.
                var isDefaultInfluence = influence == true && groups.IsCritical(dependent.Id);
                _colocationPlaces.Add(text.Place);
                _colocations.Add(new ColocationConstraint(
                    $"{dependent} with {primary}", dependent.Id, dependent.Role, primary.Id, primary.Role, score,
                    attribute, isDefaultInfluence ? null : influence, Sets: []));
            }
        }
    }

    private void ReadOrder(MappingReader constraint, YamlNode? node)
    {
        var kind = values.Word(
            constraint.Get("kind"), "'kind'", OrderKind.Mandatory,
            ("Mandatory", OrderKind.Mandatory), ("Optional", OrderKind.Optional), ("Serialize", OrderKind.Serialize));
        var isSymmetrical = values.Flag(
            constraint.Get("symmetrical"), "'symmetrical'", kind != OrderKind.Serialize);
        var requiresAllPredecessors = values.Flag(constraint.Get("require-all"), "'require-all'", otherwise: true);
        if (values.Scalar(node, "'order'") is not { } text) return;
        var phrases = SplitAtKeyword(text, "then");
        if (phrases.Length < 2)
        {
            _subjects.ReportInvalid(text, "write 'A then B', such as 'promote db then start vip'");
            return;
        }

        // The first step may be "a or b", or with an action, "promote a or promote b".
        var hasAlternatives = phrases[0] is [_, "or", _, ..] or [_, _, "or", _, ..];
        if (!requiresAllPredecessors || hasAlternatives)
        {
            ReadOrderWithAlternatives(text, phrases, kind, isSymmetrical);
            return;
        }

        // In "a then b then c", each of the three phrases is a step, which may stand for several resources.
        var steps = phrases.Select(part => _subjects.ReadForRelation(text, part, Actions)).Where(set => set.Count > 0)
            .ToList();
        // Order every resource of a step before every resource of the next step.
        foreach (var (earlier, later) in steps.Zip(steps.Skip(1)))
        foreach (var first in earlier)
        foreach (var then in later)
        {
            _orderPlaces.Add(text.Place);
            _orders.Add(new OrderConstraint(
                $"{first} then {then}",
                first.Id,
                ActionOf(first),
                then.Id,
                ActionOf(then),
                kind,
                isSymmetrical,
                RequireAll: true,
                Sets: []));
        }
    }

    /// <summary>
    /// Reads an order in which any one predecessor is enough: one of <c>a or b</c>, of a tag, or of the instances of a
    /// clone.
    /// </summary>
    private void ReadOrderWithAlternatives(YamlScalar text, string[][] phrases, OrderKind kind, bool isSymmetrical)
    {
        var alternatives = SplitAtKeyword(phrases[0], "or")
            .SelectMany(words => _subjects.ReadForRelation(text, words, Actions)).ToList();
        var alternativeIds = alternatives.Select(first => first.Id).Distinct().ToList();
        if (alternatives.DistinctBy(ActionOf).Count() > 1)
            _subjects.ReportInvalid(text, "write the same action on each side of 'or', as in 'promote a or promote b'");
        if (phrases.Length > 2 || kind != OrderKind.Mandatory)
            _subjects.ReportInvalid(text, "an order with 'or' or 'require-all: false' is Mandatory and has two steps");
        if (alternativeIds.Count == 0) return;
        foreach (var then in _subjects.ReadForRelation(text, phrases[1], Actions))
        {
            // A resource waits for itself if it is one of the alternatives, or is the group of one.
            var group = groups.Find(then.Id);
            if (alternativeIds.Exists(first => first == then.Id || groups.FindContaining(first).Contains(group)))
            {
                _subjects.ReportInvalid(text, $"'{then.Id}' cannot wait for itself");
                continue;
            }

            _orderPlaces.Add(text.Place);
            var order = OrderConstraint.AfterAny(
                alternativeIds, ActionOf(alternatives[0]), then.Id, ActionOf(then), isSymmetrical);
            var alternativesText = string.Join(" or ", alternatives.Select(WithoutDefaultAction).Distinct());
            _orders.Add(order with { Id = $"{alternativesText} then {WithoutDefaultAction(then)}" });
        }
    }

    private static Subject WithoutDefaultAction(Subject subject) =>
        subject.Word == "start" ? subject with { Word = "" } : subject;

    private static string ActionOf(Subject subject) => subject.Word == "" ? "start" : subject.Word;

    private static string[][] SplitAtKeyword(YamlScalar text, string keyword) =>
        SplitAtKeyword(text.Value.Split(' ', StringSplitOptions.RemoveEmptyEntries), keyword);

    /// <summary>Splits the words at each occurrence of a keyword, such as "then", and drops the keyword.</summary>
    private static string[][] SplitAtKeyword(string[] words, string keyword)
    {
        var phrases = new List<List<string>> { new() };
        foreach (var each in words)
            if (each == keyword) phrases.Add([]);
            else phrases[^1].Add(each);
        return [.. phrases.Select(part => part.ToArray())];
    }

    /// <summary>Whether both sides have the same words, and name a tag or a template.</summary>
    private bool IsSameSet(string[] left, string[] right) => left.SequenceEqual(right) && sets.Contains(left[^1]);

    /// <summary>
    /// Reports an error if the orders form a cycle, because its resources would never start. An order with 'or' counts
    /// too.
    /// </summary>
    private void ReportCycle()
    {
        var index = OrderCycles.FindFirst(_orders);
        if (index < 0) return;
        values.Diagnostics.Error(
            _orderPlaces[index],
            Codes.Contradiction,
            $"the order '{_orders[index].Id}' is part of a cycle, so none of its resources could start; "
            + $"remove one order");
    }
}
