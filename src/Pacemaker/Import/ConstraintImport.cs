using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Translates constraints between resources that were imported.</summary>
internal sealed class ConstraintImport(
    ResourceImport resources, IReadOnlyList<KeyValuePair<string, IReadOnlyList<string>>> tags, bool isSymmetric,
    ImportRemarks remarks)
{
    private readonly List<LocationConstraint> _locations = [];
    private readonly List<TicketConstraint> _tickets = [];
    private readonly List<ColocationConstraint> _colocations = [];
    private readonly List<OrderConstraint> _orders = [];

    /// <summary>With the scores of the constraints for single nodes.</summary>
    public IReadOnlyList<ResourceGroup> Groups => resources.Groups;

    public IReadOnlyList<LocationConstraint> Locations => _locations;

    public IReadOnlyList<TicketConstraint> Tickets => _tickets;

    public IReadOnlyList<ColocationConstraint> Colocations => _colocations;

    public IReadOnlyList<OrderConstraint> Orders => _orders;

    public void Add(LocationConstraint location)
    {
        location = location with { Resources = Resolve(location.Resources) };
        // Each node can use each fence device here.
        if (location.Resources.All(resources.IsFenceDevice)) return;
        if (location.Discovery != LocationConstraint.Always && !MaySkipProbes(location))
        {
            remarks.Add(
                location.Id,
                $"resource-discovery of {location.Id} is left out: Ocf probes every node that may run the resource");
            location = location with { Discovery = LocationConstraint.Always };
        }

        if (location.Node is null && location.Rules.Count > 0)
        {
            foreach (var rule in location.Rules) AddRule(location, rule);
            return;
        }

        var node = location.Node is { } name ? IndexOf(PlainName.Of(name)) : -1;
        if (node < 0 || location.Resources.Any(id => GroupOf(id) is null))
        {
            LeaveOut(location.Id);
            return;
        }

        foreach (var id in location.Resources)
            if (GroupOf(id) is { } group)
                AddNode(location, group, node);
    }

    /// <summary>A node looks for all of a group or for none, so a rule must name the group.</summary>
    private bool MaySkipProbes(LocationConstraint location) =>
        location.Role <= Role.Started
        && location.Rules.All(rule => rule.Role <= Role.Started && FixedFacts.Decide(rule))
        && (location.Node is not null || location.Resources.All(id => GroupOf(id)?.Id == resources.NameOf(id)))
        && (location.Discovery == LocationConstraint.Exclusive || location.Rules.Select(rule => rule.Score)
            .DefaultIfEmpty(location.Score).Max() <= Score.MinusInfinity);

    /// <summary>A plain score goes to its group. In an opt-in cluster a score of zero says more than none.</summary>
    private void AddNode(LocationConstraint location, ResourceGroup group, int node)
    {
        var (name, sum) = (resources.Nodes[node].Name, Score.Add(group.Scores[node], location.Score));
        var role = location.Role > Role.Started ? location.Role : Role.Unknown;
        if (role == Role.Unknown && location.Discovery == LocationConstraint.Always && (isSymmetric || sum != 0)
            && group.Scores is int[] scores)
            scores[node] = sum;
        else if (PartsOf(group.Id, role > Role.Started) is not { } parts) LeaveOut(location.Id);
        else
            _locations.AddRange(parts.Select(part => location with
            {
                Id = $"{Word(role)}{part} on {name}", Resources = [part], Node = name, Role = role,
            }));
    }

    private void AddRule(LocationConstraint location, Rule rule)
    {
        var role = rule.Role > location.Role ? rule.Role : location.Role;
        foreach (var id in location.Resources)
        {
            if (RuleText.Write(rule) is not { } text
                || PartsOf(resources.NameOf(id), role > Role.Started) is not { } parts)
            {
                LeaveOut(location.Id);
                return;
            }

            _locations.AddRange(parts.Select(name => location with
            {
                Id = $"{Word(role)}{name} if {text}",
                Resources = [name],
                Role = role,
                Rules = [rule with { Id = "", Role = Role.Unknown }],
            }));
        }
    }

    /// <summary>In a sequential set each resource depends on the one before it, and a set on the next set.</summary>
    public void Add(ColocationConstraint colocation)
    {
        var pair = colocation with { Sets = [] };
        if (colocation.Sets.Count == 0) AddPairs(pair, Resolve([pair.Dependent]), Resolve([pair.Primary]));
        foreach (var set in colocation.Sets.Where(each => each.Sequential))
        {
            var ids = Resolve(set.Resources);
            var inner = pair with { DependentRole = set.Role, PrimaryRole = set.Role, Score = set.Score ?? pair.Score };
            for (var i = 1; i < ids.Length; i++) AddPairs(inner, [ids[i]], inner.Score < 0 ? ids[..i] : [ids[i - 1]]);
        }

        foreach (var (set, next) in colocation.Sets.Zip(colocation.Sets.Skip(1)))
            AddPairs(pair with { DependentRole = set.Role, PrimaryRole = next.Role }, Head(set), Tail(next));
    }

    public void Add(TicketConstraint ticket)
    {
        foreach (var set in ticket.Sets.DefaultIfEmpty(new([ticket.Resource], false, true, null, ticket.Role, null)))
        foreach (var id in Resolve(set.Resources))
            if (PartsOf(resources.NameOf(id), set.Role > Role.Started) is not { } parts) LeaveOut(ticket.Id);
            else
                _tickets.AddRange(parts.Select(name => ticket with
                {
                    Id = $"{Word(set.Role)}{name} needs {ticket.Ticket}", Resource = name, Role = set.Role, Sets = [],
                }));
    }

    public void Add(OrderConstraint order)
    {
        if (order.Sets.Count == 0) AddPairs(order, Resolve([order.First]), Resolve([order.Then]));
        foreach (var set in order.Sets.Where(each => each.Sequential))
        foreach (var (first, then) in Resolve(set.Resources).Zip(Resolve(set.Resources).Skip(1)))
            AddPairs(Between(set, set), [first], [then]);
        foreach (var (set, next) in order.Sets.Zip(order.Sets.Skip(1)))
            AddPairs(
                Between(set, next) with { RequireAll = set.RequireAll },
                set.RequireAll ? Tail(set) : Resolve(set.Resources), Head(next));

        OrderConstraint Between(ResourceSet first, ResourceSet then) => order with
        {
            FirstAction = first.Action ?? "start", ThenAction = then.Action ?? "start", RequireAll = true, Sets = [],
        };
    }

    /// <summary>A tag or a template stands for its resources.</summary>
    private string[] Resolve(IEnumerable<string> ids) =>
        [.. ids.SelectMany(id => tags.FirstOrDefault(tag => tag.Key == id).Value ?? [id])];

    private string[] Head(ResourceSet set) => [.. Resolve(set.Resources).Take(set.Sequential ? 1 : int.MaxValue)];

    private string[] Tail(ResourceSet set) => [.. Resolve(set.Resources).TakeLast(set.Sequential ? 1 : int.MaxValue)];

    private void AddPairs(ColocationConstraint pair, string[] dependents, string[] primaries)
    {
        foreach (var dependent in dependents)
        foreach (var primary in primaries)
            AddPair(pair with { Dependent = dependent, Primary = primary });
    }

    private void AddPairs(OrderConstraint pair, string[] earlier, string[] later)
    {
        foreach (var then in pair.RequireAll ? [] : later) AddAfterAny(pair, earlier, then);
        foreach (var first in pair.RequireAll ? earlier : [])
        foreach (var then in later)
            AddPair(pair with { First = first, Then = then });
    }

    private void AddAfterAny(OrderConstraint order, string[] earlier, string later)
    {
        var firsts = Array.ConvertAll(earlier, id => SubjectsOf(id, IsOfRole(order.FirstAction)));
        if (order.Kind != OrderKind.Mandatory || firsts.Length == 0 || firsts.Contains(null)
            || SubjectsOf(later, IsOfRole(order.ThenAction)) is not { } thens)
        {
            LeaveOut(order.Id);
            return;
        }

        var any = firsts.SelectMany(each => each ?? []).Distinct().ToList();
        var sentence = string.Join(" or ", any.Select(first => OrderConstraint.Word(order.FirstAction) + first.Name));
        foreach (var then in thens)
            _orders.Add(OrderConstraint.AfterAny(
                [.. any.Select(first => first.Id)], order.FirstAction, then.Id, order.ThenAction, order.Symmetrical)
                with { Id = $"{sentence} then {OrderConstraint.Word(order.ThenAction)}{then.Name}" });
    }

    private void AddPair(ColocationConstraint pair)
    {
        if (SubjectsOf(pair.Dependent, pair.DependentRole > Role.Started) is not { } dependents
            || SubjectsOf(pair.Primary, pair.PrimaryRole > Role.Started) is not { } primaries)
            LeaveOut(pair.Id);
        else if (pair.Score > 0 && primaries is [var (one, _), _, ..])
            remarks.Add(
                pair.Id, $"the constraint {pair.Id} is left out: write it for one instance here, such as {one}");
        else
            _colocations.AddRange(
                from dependent in dependents
                from primary in primaries
                select pair with
                {
                    Id = $"{Word(pair.DependentRole)}{dependent.Name} with {Word(pair.PrimaryRole)}{primary.Name}",
                    Dependent = dependent.Id,
                    Primary = primary.Id,
                });
    }

    private void AddPair(OrderConstraint pair)
    {
        if (SubjectsOf(pair.First, IsOfRole(pair.FirstAction)) is not { } firsts
            || SubjectsOf(pair.Then, IsOfRole(pair.ThenAction)) is not { } thens)
            LeaveOut(pair.Id);
        // In Pacemaker one running instance is enough for what follows a clone.
        else if (pair is { Kind: OrderKind.Mandatory, FirstAction: "start" }
            && resources.UniqueOf(resources.NameOf(pair.First) ?? "") is { } clone && !resources.NeedsAll(clone))
            AddAfterAny(pair, [pair.First], pair.Then);
        else
            _orders.AddRange(
                from first in firsts
                from then in thens
                select pair with
                {
                    Id = $"{OrderConstraint.Word(pair.FirstAction)}{first.Name} then "
                        + $"{OrderConstraint.Word(pair.ThenAction)}{then.Name}",
                    First = first.Id,
                    Then = then.Id,
                });
    }

    /// <summary>The instances of a globally unique clone or bundle, else the resource; null if left out.</summary>
    private string[]? PartsOf(string? name, bool needsRoles) => name is null ? null : resources.UniqueOf(name) switch
    {
        null => [name],
        { PromotedMax: 0 } when needsRoles => null,
        var clone => [.. Groups.Where(group => group.Instance?.Owner == clone).Select(group => group.Id)],
    };

    /// <summary>In a colocation or an order a role is that of any instance, and the first one stands for all.</summary>
    private (string Id, string Name)[]? SubjectsOf(string id, bool needsRoles) =>
        resources.NameOf(id) is not { } name || PartsOf(name, needsRoles) is not { } parts ? null
        : needsRoles ? [(parts[0], name)]
        : Array.ConvertAll(parts, part => (part, part));

    private static bool IsOfRole(string action) => action is "promote" or "demote";

    private static string Word(Role role) =>
        role is Role.Promoted or Role.Unpromoted ? role.ToString().ToLowerInvariant() + " " : "";

    private void LeaveOut(string id) => remarks.Add(
        id, $"the constraint {id} is left out: it needs something that Ocf has not yet, or that was left out");

    private ResourceGroup? GroupOf(string id) =>
        resources.NameOf(id) is { } name
            ? resources.UniqueOf(name)?.Pattern ?? Groups.FirstOrDefault(group => group.Has(name))
            : null;

    private int IndexOf(string node)
    {
        for (var i = 0; i < resources.Nodes.Count; i++)
            if (resources.Nodes[i].Name == node)
                return i;
        return -1;
    }
}
