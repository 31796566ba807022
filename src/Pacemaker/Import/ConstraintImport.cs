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
        else
            _locations.Add(location with
            {
                Id = $"{Word(role)}{group.Id} on {name}", Resources = [group.Id], Node = name, Role = role,
            });
    }

    private void AddRule(LocationConstraint location, Rule rule)
    {
        var role = rule.Role > location.Role ? rule.Role : location.Role;
        foreach (var id in location.Resources)
        {
            if (RuleText.Write(rule) is not { } text || resources.NameOf(id) is not { } name)
            {
                LeaveOut(location.Id);
                return;
            }

            _locations.Add(location with
            {
                Id = $"{Word(role)}{name} if {text}",
                Resources = [name],
                Role = role,
                Rules = [rule with { Id = "", Role = Role.Unknown }],
            });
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
            if (resources.NameOf(id) is not { } name) LeaveOut(ticket.Id);
            else
                _tickets.Add(ticket with
                {
                    Id = $"{Word(set.Role)}{name} needs {ticket.Ticket}", Resource = name, Role = set.Role, Sets = [],
                });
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
        string[] firsts = [.. earlier.Select(resources.NameOf).OfType<string>()];
        if (order.Kind == OrderKind.Mandatory
            && firsts.Length == earlier.Length && firsts.Length > 0 && resources.NameOf(later) is { } then)
            _orders.Add(OrderConstraint.AfterAny(
                [.. firsts.Distinct()], order.FirstAction, then, order.ThenAction, order.Symmetrical));
        else LeaveOut(order.Id);
    }

    private void AddPair(ColocationConstraint pair)
    {
        if (resources.NameOf(pair.Dependent) is not { } dependent || resources.NameOf(pair.Primary) is not { } primary)
        {
            LeaveOut(pair.Id);
            return;
        }

        _colocations.Add(pair with
        {
            Id = $"{Word(pair.DependentRole)}{dependent} with {Word(pair.PrimaryRole)}{primary}",
            Dependent = dependent,
            Primary = primary,
        });
    }

    private void AddPair(OrderConstraint pair)
    {
        if (resources.NameOf(pair.First) is not { } first || resources.NameOf(pair.Then) is not { } then)
        {
            LeaveOut(pair.Id);
            return;
        }

        _orders.Add(pair with
        {
            Id = $"{OrderConstraint.Word(pair.FirstAction)}{first} then {OrderConstraint.Word(pair.ThenAction)}{then}",
            First = first,
            Then = then,
        });
    }

    private static string Word(Role role) =>
        role is Role.Promoted or Role.Unpromoted ? role.ToString().ToLowerInvariant() + " " : "";

    private void LeaveOut(string id) => remarks.Add(
        id, $"the constraint {id} is left out: it needs something that Ocf has not yet, or that was left out");

    private ResourceGroup? GroupOf(string id) =>
        resources.NameOf(id) is { } name
            ? resources.Groups.FirstOrDefault(group => group.Id == name || group.Members.Any(each => each.Id == name))
            : null;

    private int IndexOf(string node)
    {
        for (var i = 0; i < resources.Nodes.Count; i++)
            if (resources.Nodes[i].Name == node)
                return i;
        return -1;
    }
}
