using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Reads <c>constraints</c>. A constraint is a sentence in the words of <c>pcs constraint</c>:
/// <c>colocation: vip with promoted db</c> or <c>order: promote db then start vip</c>.
/// </summary>
internal sealed class ConstraintsReader(ValueReader values, IReadOnlyList<ResourceGroup> groups, ResourceSets sets)
{
    private static readonly (string Word, Role Role)[] Roles =
        [("started", Role.Started), ("promoted", Role.Promoted), ("unpromoted", Role.Unpromoted)];

    private static readonly string[] Actions = ["start", "stop", "promote", "demote"];

    private readonly List<LocationConstraint> _locations = [];
    private readonly List<TicketConstraint> _tickets = [];
    private readonly List<ColocationConstraint> _colocations = [];
    private readonly List<OrderConstraint> _orders = [];
    private readonly List<Place> _places = [];

    public IReadOnlyList<LocationConstraint> Locations => _locations;

    public IReadOnlyList<TicketConstraint> Tickets => _tickets;

    public IReadOnlyList<ColocationConstraint> Colocations => _colocations;

    public IReadOnlyList<OrderConstraint> Orders => _orders;

    public void Read(YamlNode? node)
    {
        foreach (var item in values.List(node, "'constraints'"))
        {
            if (values.Mapping(item, "a constraint") is not { } constraint) continue;
            var (location, ticket) = (constraint.Take("location"), constraint.Take("ticket"));
            var (colocation, order) = (constraint.Take("colocation"), constraint.Take("order"));
            if (new[] { location, ticket, colocation, order }.Count(each => each is not null) != 1)
                values.Diagnostics.Error(
                    item.Place, Codes.NotOneVerb,
                    "a constraint has one of the keys 'location', 'ticket', 'colocation' and 'order'");
            else if (location is not null) ReadLocation(constraint, location);
            else if (ticket is not null) ReadTicket(constraint, ticket);
            else if (colocation is not null) ReadColocation(constraint, colocation);
            else ReadOrder(constraint, order);
            constraint.NotYet("require-all", "resource-discovery");
            constraint.Finish();
        }

        RefuseCircles();
    }

    private void ReadLocation(MappingReader constraint, YamlNode node)
    {
        var (score, attribute) = (constraint.Take("score"), constraint.Take("score-attribute"));
        if (score is null == attribute is null)
            values.Diagnostics.Error(
                node.Place, Codes.Contradiction, "a location needs 'score' or 'score-attribute', such as -INFINITY");
        if (values.Scalar(node, "'location'") is not { } text) return;
        var words = text.Value.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var end = Array.IndexOf(words, "if");
        if (end < 0 || RuleText.Read(words.AsSpan(end + 1)) is not { } rule || RuleText.Write(rule) is not { } asked)
        {
            Misread(text, "write 'A if RULE', such as 'vip if pingd lt 1 or not_defined pingd'");
            return;
        }

        rule = rule with
        {
            Score = ScoreText.Read(values, score, "'score'", 0),
            ScoreAttribute = values.Scalar(attribute, "'score-attribute'")?.Value,
        };
        foreach (var subject in ReadSubjects(text, words[..end], WordsOfRoles))
            _locations.Add(new LocationConstraint(
                $"{subject} if {asked}", [subject.Id], null, 0, RoleOf(subject), "always", [rule]));
    }

    private void ReadTicket(MappingReader constraint, YamlNode node)
    {
        var loss = values.Word(
            constraint.Take("loss-policy"), "'loss-policy'", "stop", ("stop", "stop"), ("demote", "demote"),
            ("freeze", "freeze"), ("fence", TicketConstraint.Fences));
        if (values.Scalar(node, "'ticket'") is not { } text) return;
        var parts = Split(text, "needs");
        if (parts is not [_, [var ticket]])
        {
            Misread(text, "write 'A needs TICKET', such as 'promoted db needs site-a'");
            return;
        }

        foreach (var subject in ReadSubjects(text, parts[0], WordsOfRoles))
            _tickets.Add(new TicketConstraint(
                $"{subject} needs {ticket}", ticket, subject.Id, RoleOf(subject), loss, []));
    }

    private void ReadColocation(MappingReader constraint, YamlNode node)
    {
        var score = ScoreText.Read(values, constraint.Take("score"), "'score'", Score.Infinity);
        var attribute = values.Scalar(constraint.Take("node-attribute"), "'node-attribute'")?.Value;
        bool? influence = values.Flag(constraint.Take("influence"), "'influence'", true) ? null : false;
        if (values.Scalar(node, "'colocation'") is not { } text) return;
        var parts = Split(text, "with");
        if (parts.Length != 2)
        {
            Misread(text, "write 'A with B', such as 'vip with promoted db'");
            return;
        }

        var dependents = ReadSubjects(text, parts[0], WordsOfRoles);
        var primaries = ReadSubjects(text, parts[1], WordsOfRoles);
        foreach (var (place, dependent) in dependents.Index())
        // Within one set each resource is placed by those before it.
        foreach (var primary in IsOneSet(parts[0], parts[1]) ? primaries.Take(place) : primaries)
        {
            if (dependent.Id == primary.Id)
                values.Diagnostics.Error(
                    text.Place,
                    Codes.Contradiction,
                    $"'{primary.Id}' cannot depend on its own place; name another resource");
            _colocations.Add(new ColocationConstraint(
                $"{dependent} with {primary}", dependent.Id, RoleOf(dependent), primary.Id, RoleOf(primary), score,
                attribute, influence, []));
        }
    }

    private void ReadOrder(MappingReader constraint, YamlNode? node)
    {
        var kind = values.Word(
            constraint.Take("kind"), "'kind'", OrderKind.Mandatory,
            ("Mandatory", OrderKind.Mandatory), ("Optional", OrderKind.Optional), ("Serialize", OrderKind.Serialize));
        var isSymmetrical = values.Flag(
            constraint.Take("symmetrical"), "'symmetrical'", kind != OrderKind.Serialize);
        if (values.Scalar(node, "'order'") is not { } text) return;
        var parts = Split(text, "then");
        if (parts.Length < 2)
        {
            Misread(text, "write 'A then B', such as 'promote db then start vip'");
            return;
        }

        var steps = parts.Select(part => ReadSubjects(text, part, Actions)).Where(set => set.Count > 0).ToList();
        foreach (var (earlier, later) in steps.Zip(steps.Skip(1)))
        foreach (var first in earlier)
        foreach (var then in later)
        {
            _places.Add(text.Place);
            _orders.Add(new OrderConstraint(
                $"{first} then {then}", first.Id, ActionOf(first), then.Id, ActionOf(then), kind, isSymmetrical, true,
                []));
        }
    }

    private static string[] WordsOfRoles { get; } = [.. Roles.Select(role => role.Word)];

    private static string ActionOf(Subject subject) => subject.Word == "" ? "start" : subject.Word;

    private static Role RoleOf(Subject subject) => Roles.FirstOrDefault(role => role.Word == subject.Word).Role;

    private static string[][] Split(YamlScalar text, string word)
    {
        var words = text.Value.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var parts = new List<List<string>> { new() };
        foreach (var each in words)
            if (each == word) parts.Add([]);
            else parts[^1].Add(each);
        return [.. parts.Select(part => part.ToArray())];
    }

    private bool IsOneSet(string[] one, string[] other) => one.SequenceEqual(other) && sets.Contain(one[^1]);

    /// <summary>One subject, or those of a tag or template.</summary>
    private List<Subject> ReadSubjects(YamlScalar text, string[] words, string[] known) =>
    [
        .. sets.Resolve(words.LastOrDefault("")).Distinct()
            .Select(id => ReadSubject(text, id == "" ? [] : [.. words[..^1], id], known)).OfType<Subject>(),
    ];

    /// <summary>A resource, and perhaps a word before it that says in which role or by which action.</summary>
    private Subject? ReadSubject(YamlScalar text, string[] words, string[] known)
    {
        if (words.Length is 0 or > 2)
        {
            Misread(text, $"name one resource, with or without one of the words {string.Join(", ", known)} before it");
            return null;
        }

        var word = words.Length == 2 ? words[0].ToLowerInvariant() : "";
        if (word != "" && !known.Contains(word))
        {
            Misread(text, $"'{words[0]}' is not one of {string.Join(", ", known)}");
            return null;
        }

        var group = groups.FirstOrDefault(each => each.Id == words[^1])
            ?? groups.FirstOrDefault(each => each.CloneOptions is null && each.Members.Any(one => one.Id == words[^1]));
        if (group is null)
        {
            var inside = groups.FirstOrDefault(each => each.Members.Any(one => one.Id == words[^1]));
            values.Diagnostics.Error(
                text.Place,
                Codes.UnknownResource,
                inside is null
                    ? $"unknown resource '{words[^1]}'.{Suggestion.For(words[^1], groups.Select(each => each.Id))}"
                    : $"'{words[^1]}' is a part of the clone '{inside.Id}'; name the clone");
            return null;
        }

        var needsRole = word is "promoted" or "unpromoted" or "promote" or "demote";
        if (needsRole && group.CloneOptions is not { IsPromotable: true })
        {
            Misread(text, $"'{group.Id}' has no promoted role; give it 'clone: {{promotable: true}}'");
            return null;
        }

        return new Subject(word, words[^1]);
    }

    /// <summary>Resources that wait for each other in a circle would never start.</summary>
    private void RefuseCircles()
    {
        foreach (var (order, place) in _orders.Zip(_places))
        {
            if (!IsBinding(order) || !Reaches(order.Then, order.First)) continue;
            values.Diagnostics.Error(
                place,
                Codes.Contradiction,
                $"the order '{order.Id}' is part of a circle, so none of its resources could start; remove one order");
            return;
        }
    }

    private bool Reaches(string from, string to)
    {
        var reached = new SortedSet<string>(StringComparer.Ordinal) { from };
        for (var before = 0; before < reached.Count;)
        {
            before = reached.Count;
            reached.UnionWith(
                [.. _orders.Where(each => IsBinding(each) && reached.Contains(each.First)).Select(each => each.Then)]);
        }

        return reached.Contains(to);
    }

    private static bool IsBinding(OrderConstraint order) =>
        order is { Kind: OrderKind.Mandatory, FirstAction: "start" or "promote", ThenAction: "start" or "promote" };

    private void Misread(YamlScalar text, string cure) =>
        values.Diagnostics.Error(text.Place, Codes.UnknownWord, $"'{text.Value}' is not a constraint: {cure}");

    private sealed record Subject(string Word, string Id)
    {
        public override string ToString() => Word == "" ? Id : $"{Word} {Id}";
    }
}
