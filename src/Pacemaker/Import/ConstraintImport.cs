using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Translates the constraints between imported resources. Sets, tags and templates are expanded into single resources
/// or pairs, and a constraint that Ocf cannot express is reported.
/// </summary>
/// <remarks>
/// <para>
/// An "id" is a resource's id in the CIB, and a "name" is what it is called in Ocf. A constraint is translated in three
/// steps. Its sets become pairs of ids, with each tag replaced by its resources. Each id is then mapped to its name.
/// Last, the name of a globally unique clone or bundle is replaced by its instances, which are separate groups in Ocf.
/// </para>
/// <para>
/// A location's "discovery" is Pacemaker's <c>resource-discovery</c>. It says whether the selected nodes probe the
/// resource: always, never, or exclusively (no other node does). In a symmetric cluster a resource may run anywhere by
/// default. In an opt-in cluster it may run only where a location allows it.
/// </para>
/// </remarks>
internal sealed class ConstraintImport(
    ResourceImport resources, NodeImport nodes, FencingImport fencing, SchedulerInput input, bool isSymmetric,
    ImportLedger ledger)
{
    private readonly List<LocationConstraint> _locations = [];
    private readonly List<TicketConstraint> _tickets = [];
    private readonly List<ColocationConstraint> _colocations = [];
    private readonly List<OrderConstraint> _orders = [];

    public IReadOnlyList<LocationConstraint> Locations => _locations;

    public IReadOnlyList<TicketConstraint> Tickets => _tickets;

    public IReadOnlyList<ColocationConstraint> Colocations => _colocations;

    public IReadOnlyList<OrderConstraint> Orders => _orders;

    /// <summary>Imports a location, once for each resource that it names.</summary>
    public void Add(LocationConstraint location)
    {
        // A location without resources gets the empty id, so that it is reported as naming a missing resource.
        foreach (var id in ExpandTags(location.Resources).DefaultIfEmpty(""))
        {
            // Only the id of a fence device has targets.
            if (fencing.FindTargets(id) is { } targets) ReportDeviceLocation(location, targets);
            else if (FindImportedGroup(id) is { } group) Add(location with { Resources = [id] }, group);
            else ReportMissingResource(location.Id, id);
        }

        // Pacemaker's tools give these ids to the constraints that they create for a move or ban.
        var isFromMoveOrBan = Leftovers.Matches("cli-ban-* cli-prefer-* cli-standby-*", location.Id);
        if (isFromMoveOrBan) ReportLeftoverMove(location);
    }

    /// <summary>
    /// Reports a constraint that is left over from a move or ban. It is kept, because without it the resource might
    /// move at once.
    /// </summary>
    private void ReportLeftoverMove(LocationConstraint location)
    {
        // A constraint whose resource or node was not imported is left out, and has been reported already.
        if (location.Resources is not [var id] || FindImportedGroup(id) is null) return;
        if (location.Node is not null && nodes.Find(location.Node) is null) return;
        var expires = location.Rules.SelectMany(rule => rule.Conditions).Any(each => each is DateCondition);
        ledger.AddInherited(
            location.Id, ImportImpact.Placement,
            $"{location.Id} is left over from a move or ban of {id}, and holds here "
            + $"{(expires ? "until its date" : "permanently")}, even after 'ocf resource clear': delete it from the "
            + $"file, or run 'crm_resource --clear --resource {id}' and import again");
    }

    /// <summary>Imports a location that names one resource, which belongs to <paramref name="group"/>.</summary>
    private void Add(LocationConstraint location, ResourceGroup group)
    {
        if (location.Discovery != LocationConstraint.Always && !CanKeepDiscovery(location))
        {
            ledger.AddRemark(
                location.Id, ImportImpact.Operation,
                $"resource-discovery of {location.Id} is left out: Ocf probes every node that may run the resource");
            if (location.Discovery == LocationConstraint.Exclusive) BanOtherNodes(location);
            location = location with { Discovery = LocationConstraint.Always };
        }

        var usesRules = location.Node is null && location.Rules.Count > 0;
        if (usesRules)
        {
            foreach (var rule in location.Rules) AddRuleLocation(location, rule);
            return;
        }

        if (nodes.Find(location.Node) is { } node) AddNodeLocation(location, group, node.Index);
        else ReportOmitted(location.Id, $"there is no node '{location.Node}'");
    }

    /// <summary>
    /// Emulates exclusive discovery with a ban. In Pacemaker, exclusive discovery also keeps a resource off all nodes
    /// that no exclusive location selects, and the ban preserves that effect.
    /// </summary>
    private void BanOtherNodes(LocationConstraint location)
    {
        var exclusiveLocations = input.Locations.Where(each => each.Discovery == LocationConstraint.Exclusive
            && ExpandTags(each.Resources).Contains(location.Resources[0])).ToList();
        // The ban is one rule that matches the nodes which no exclusive location selects. It can be built only if all
        // exclusive locations select their nodes by rules. It is right only if all of them lose their exclusive
        // discovery in the import.
        var areAllEmulatedRules = exclusiveLocations.TrueForAll(each => each.Node is null && !CanKeepDiscovery(each));
        if (areAllEmulatedRules
            && RuleImport.BanWhereNoneHolds(exclusiveLocations.SelectMany(each => each.Rules)) is { } ban)
        {
            // The ban covers all exclusive locations of the resource, so only the first one adds it.
            if (exclusiveLocations[0].Id == location.Id)
                AddRuleLocation(location with { Role = Role.Unknown, Discovery = LocationConstraint.Always }, ban);
        }
        else ledger.AddRemark(
            location.Id, ImportImpact.Placement, $"{location.Id} is not exclusive here: ban other nodes");
    }

    /// <summary>
    /// Reports that a fence device's location is left out. No node fences itself, so this matters only for a ban, and
    /// only if the device has a target other than the banned node.
    /// </summary>
    private void ReportDeviceLocation(LocationConstraint location, NodeSet targets)
    {
        var isBan = location.Rules.Select(rule => rule.Score).Append(location.Score).Min() <= Score.MinusInfinity;
        // The node is named either directly, or by a single rule of the form "#uname eq NODE".
        var node = location.Rules is [{ Conditions: [AttributeCondition("#uname", "eq", var name, _, _)] }]
            ? name
            : location.Node;
        var isBanLost = isBan && !(targets - nodes.FindAll([node])).IsEmpty;
        ReportOmitted(
            location.Id, "every node but the target may use a fence device",
            isBanLost ? ImportImpact.Fencing : ImportImpact.Cosmetic);
    }

    /// <summary>
    /// Whether the location's <c>resource-discovery</c> can be kept. A node probes all members of a group or none, so a
    /// rule must name the whole group.
    /// </summary>
    private bool CanKeepDiscovery(LocationConstraint location)
    {
        if (IsCloneRole(location.Role)) return false;
        // A rule must not depend on a role, nor on anything but fixed facts about a node: its name and its kind.
        if (!location.Rules.All(rule => !IsCloneRole(rule.Role) && FixedFacts.Decide(rule))) return false;
        var namesNodeOrWholeGroups = location.Node is not null
            || location.Resources.All(id => FindImportedGroup(id)?.Id == resources.NameOf(id));
        if (!namesNodeOrWholeGroups) return false;
        if (location.Discovery == LocationConstraint.Exclusive) return true;
        // Otherwise the location must be a ban, so that the resource never runs where it is not probed.
        var highestScore = location.Rules.Select(rule => rule.Score).DefaultIfEmpty(location.Score).Max();
        return highestScore <= Score.MinusInfinity;
    }

    /// <summary>
    /// Imports a location for one node. If the location has no role and no special discovery, its score is just added
    /// to the group's score for that node. Otherwise it becomes a constraint. It also becomes a constraint if the sum
    /// is zero in an opt-in cluster, where a score of zero allows the node, and a missing score does not.
    /// </summary>
    private void AddNodeLocation(LocationConstraint location, ResourceGroup group, int node)
    {
        var nodeName = nodes.All[node].Name;
        var sum = Score.Add(group.Scores[node], location.Score);
        var role = IsCloneRole(location.Role) ? location.Role : Role.Unknown;
        var isPlainScore = role == Role.Unknown && location.Discovery == LocationConstraint.Always
            && (isSymmetric || sum != 0);
        // The resource import creates the scores as an array, so they can be updated in place.
        if (isPlainScore && group.Scores is int[] scores) scores[node] = sum;
        else if (ExpandInstances(group.Id, IsCloneRole(role)) is not { } instanceNames)
            ReportMissingResource(location.Id, location.Resources);
        else
            _locations.AddRange(instanceNames.Select(instanceName => location with
            {
                Id = $"{FormatRolePrefix(role)}{instanceName} on {nodeName}", Resources = [instanceName],
                Node = nodeName, Role = role,
            }));
    }

    private void AddRuleLocation(LocationConstraint location, Rule rule)
    {
        // Both the rule and the location may name a role. The higher one counts, and Unknown (none) is the lowest.
        var role = rule.Role > location.Role ? rule.Role : location.Role;
        rule = RuleImport.WithOcfNodeNames(rule, nodes);
        foreach (var name in RuleImport.FindUnknownAttributes(rule))
            ledger.AddRemark(
                location.Id, ImportImpact.Placement, $"{location.Id} asks for {name}, which no node has here");
        // Only a rule that can be written to a cluster file and read back is supported.
        if (RuleText.Write(rule) is not { } text || RuleText.Read([text]) is null)
            ReportOmitted(location.Id, "a rule can only test the date, or compare a node attribute with one word");
        else if (ExpandInstances(resources.NameOf(location.Resources[0]), IsCloneRole(role)) is not { } instanceNames)
            ReportMissingResource(location.Id, location.Resources);
        else
            _locations.AddRange(instanceNames.Select(name => location with
            {
                Id = $"{FormatRolePrefix(role)}{name} if {text}",
                Resources = [name],
                Role = role,
                Rules = [rule with { Id = "", Role = Role.Unknown }],
            }));
    }

    /// <summary>
    /// Imports a colocation. In a sequential set each resource depends on the one before it, and each set depends on
    /// the next set.
    /// </summary>
    public void Add(ColocationConstraint colocation)
    {
        // A colocation without sets, which serves as the template for each resulting pair of resources.
        var pair = colocation with { Sets = [] };
        if (colocation.Sets.Count == 0) AddPairs(pair, ExpandTags([pair.Dependent]), ExpandTags([pair.Primary]));
        foreach (var set in colocation.Sets.Where(each => each.Sequential))
        {
            var ids = ExpandTags(set.Resources);
            var withinSet =
                pair with { DependentRole = set.Role, PrimaryRole = set.Role, Score = set.Score ?? pair.Score };
            // With a negative score, a resource avoids all earlier ones, and not only its predecessor.
            for (var i = 1; i < ids.Length; i++)
                AddPairs(withinSet, [ids[i]], withinSet.Score < 0 ? ids[..i] : [ids[i - 1]]);
        }

        foreach (var (set, next) in colocation.Sets.Zip(colocation.Sets.Skip(1)))
            AddPairs(pair with { DependentRole = set.Role, PrimaryRole = next.Role }, GetFirstResources(set),
                GetLastResources(next));
    }

    public void Add(TicketConstraint ticket)
    {
        // A constraint without sets is treated as a set of one resource.
        var singleResourceSet = new ResourceSet(
            [ticket.Resource], Sequential: false, RequireAll: true, Action: null, ticket.Role, Score: null);
        foreach (var set in ticket.Sets.DefaultIfEmpty(singleResourceSet))
        foreach (var id in ExpandTags(set.Resources))
            if (ExpandInstances(resources.NameOf(id), IsCloneRole(set.Role)) is not { } instanceNames)
                ReportMissingResource(ticket.Id, id);
            else
                _tickets.AddRange(instanceNames.Select(name => ticket with
                {
                    Id = $"{FormatRolePrefix(set.Role)}{name} needs {ticket.Ticket}", Resource = name, Role = set.Role,
                    Sets = [],
                }));
    }

    /// <summary>
    /// Imports an order. In a sequential set each resource follows the one before it, and each set follows the
    /// previous set.
    /// </summary>
    public void Add(OrderConstraint order)
    {
        if (order.Sets.Count == 0) AddPairs(order, ExpandTags([order.First]), ExpandTags([order.Then]));
        foreach (var set in order.Sets.Where(each => each.Sequential))
        foreach (var (first, then) in ExpandTags(set.Resources).Zip(ExpandTags(set.Resources).Skip(1)))
            AddPairs(CreateOrderBetween(set, set), [first], [then]);
        foreach (var (set, next) in order.Sets.Zip(order.Sets.Skip(1)))
        {
            // With require-all=false, the next set waits for any one resource of this set, so all are candidates.
            var earlier = set.RequireAll ? GetLastResources(set) : ExpandTags(set.Resources);
            var between = CreateOrderBetween(set, next) with { RequireAll = set.RequireAll };
            AddPairs(between, earlier, GetFirstResources(next));
        }

        OrderConstraint CreateOrderBetween(ResourceSet first, ResourceSet then) => order with
        {
            FirstAction = first.Action ?? "start", ThenAction = then.Action ?? "start", RequireAll = true, Sets = [],
        };
    }

    /// <summary>Replaces each tag or template with its resources.</summary>
    private string[] ExpandTags(IEnumerable<string> ids) =>
        [.. ids.SelectMany(id => input.Tags.FirstOrDefault(tag => tag.Key == id).Value ?? [id])];

    /// <summary>Returns the first resource of a sequential set, or all resources of any other set.</summary>
    private string[] GetFirstResources(ResourceSet set) =>
        [.. ExpandTags(set.Resources).Take(set.Sequential ? 1 : int.MaxValue)];

    /// <summary>Returns the last resource of a sequential set, or all resources of any other set.</summary>
    private string[] GetLastResources(ResourceSet set) =>
        [.. ExpandTags(set.Resources).TakeLast(set.Sequential ? 1 : int.MaxValue)];

    private void AddPairs(ColocationConstraint pair, string[] dependents, string[] primaries)
    {
        foreach (var dependent in dependents)
        foreach (var primary in primaries)
            AddPair(pair with { Dependent = dependent, Primary = primary });
    }

    private void AddPairs(OrderConstraint pair, string[] earlier, string[] later)
    {
        if (!pair.RequireAll)
        {
            foreach (var then in later) AddOrderAfterAny(pair, earlier, then);
            return;
        }

        foreach (var first in earlier)
        foreach (var then in later)
            AddPair(pair with { First = first, Then = then });
    }

    /// <summary>Adds an order in which <paramref name="later"/> waits for any one of the earlier resources.</summary>
    private void AddOrderAfterAny(OrderConstraint order, string[] earlier, string later)
    {
        var earlierSides = Array.ConvertAll(earlier, id => ResolveSide(id, IsRoleAction(order.FirstAction)));
        if (order.Kind != OrderKind.Mandatory)
        {
            ReportOmitted(order.Id, "require-all=false needs a mandatory order");
            return;
        }

        var areEarlierSidesResolved = earlierSides.Length > 0 && !earlierSides.Contains(null);
        if (!areEarlierSidesResolved || ResolveSide(later, IsRoleAction(order.ThenAction)) is not { } thenResources)
        {
            ReportMissingResource(order.Id, [.. earlier, later]);
            return;
        }

        var alternatives = earlierSides.SelectMany(each => each ?? []).Distinct().ToList();
        // The new constraint's id is its text, such as "a or b then promote c". Word returns the prefix for an action.
        var alternativesText =
            string.Join(" or ", alternatives.Select(first => OrderConstraint.Word(order.FirstAction) + first.Name));
        foreach (var then in thenResources)
            _orders.Add(OrderConstraint.AfterAny(
                [.. alternatives.Select(first => first.Id)], order.FirstAction, then.Id, order.ThenAction,
                order.Symmetrical)
                with { Id = $"{alternativesText} then {OrderConstraint.Word(order.ThenAction)}{then.Name}" });
    }

    private void AddPair(ColocationConstraint pair)
    {
        if (ResolveSide(pair.Dependent, IsCloneRole(pair.DependentRole)) is not { } dependents
            || ResolveSide(pair.Primary, IsCloneRole(pair.PrimaryRole)) is not { } primaries)
        {
            ReportMissingResource(pair.Id, pair.Dependent, pair.Primary);
            return;
        }

        if (dependents.Intersect(primaries).Any())
        {
            ReportOmitted(pair.Id, "both sides are the same resource here");
            return;
        }

        // If the primary side has several instances, Pacemaker would place the dependent with any one of them, whereas
        // the expanded pairs would demand all of them.
        if (pair.Score > 0 && primaries.Length > 1)
        {
            var firstInstance = primaries[0].Id;
            ReportOmitted(pair.Id, $"write it for one instance here, such as {firstInstance}");
            return;
        }

        _colocations.AddRange(
            from dependent in dependents
            from primary in primaries
            select pair with
            {
                Id = $"{FormatRolePrefix(pair.DependentRole)}{dependent.Name} with "
                    + $"{FormatRolePrefix(pair.PrimaryRole)}{primary.Name}",
                Dependent = dependent.Id,
                Primary = primary.Id,
            });
    }

    private void AddPair(OrderConstraint pair)
    {
        if (ResolveSide(pair.First, IsRoleAction(pair.FirstAction)) is not { } firsts
            || ResolveSide(pair.Then, IsRoleAction(pair.ThenAction)) is not { } thenResources)
        {
            ReportMissingResource(pair.Id, pair.First, pair.Then);
            return;
        }

        if (firsts.Intersect(thenResources).Any())
        {
            ReportOmitted(pair.Id, "both sides are the same resource here");
            return;
        }

        // In Pacemaker, a resource that is ordered after a clone needs only one running instance.
        if (pair is { Kind: OrderKind.Mandatory, FirstAction: "start" }
            && resources.FindUniqueClone(resources.NameOf(pair.First) ?? "") is { } clone
            && !resources.RequiresAllInstances(clone))
        {
            AddOrderAfterAny(pair, [pair.First], pair.Then);
            return;
        }

        _orders.AddRange(
            from first in firsts
            from then in thenResources
            select pair with
            {
                Id = $"{OrderConstraint.Word(pair.FirstAction)}{first.Name} then "
                    + $"{OrderConstraint.Word(pair.ThenAction)}{then.Name}",
                First = first.Id,
                Then = then.Id,
            });
    }

    /// <summary>
    /// Returns the instances of a globally unique clone or bundle, or else the resource itself. Returns null if the
    /// resource was left out or lacks the needed roles.
    /// </summary>
    private string[]? ExpandInstances(string? name, bool needsRoles)
    {
        if (name is null) return null;
        if (resources.FindUniqueClone(name) is not { } clone)
        {
            var isPromotable = resources.FindGroup(name) is { IsPromotable: true };
            if (needsRoles && !isPromotable) return null;
            return [name];
        }

        if (needsRoles && clone.PromotedMax == 0) return null;
        return [.. resources.Groups.Where(group => group.Instance?.Owner == clone).Select(group => group.Id)];
    }

    /// <summary>
    /// Maps the CIB id on one side of a colocation or order to its resources in Ocf. Returns null if the resource was
    /// left out, or if <paramref name="needsRoles"/> is set and the resource cannot be promoted.
    /// </summary>
    /// <remarks>
    /// In each result, <c>Id</c> is the Ocf resource that the new constraint refers to, and <c>Name</c> is the word for
    /// it in the constraint's text. They differ only for a constraint on a role of a unique clone. Such a constraint
    /// applies to whichever instance has the role, so the result is just the first instance, with the clone's name.
    /// </remarks>
    private (string Id, string Name)[]? ResolveSide(string id, bool needsRoles)
    {
        if (resources.NameOf(id) is not { } name || ExpandInstances(name, needsRoles) is not { } instanceNames)
            return null;
        if (needsRoles) return [(instanceNames[0], name)];
        return Array.ConvertAll(instanceNames, instanceName => (instanceName, instanceName));
    }

    /// <summary>Whether a role is Promoted or Unpromoted, which only a promotable clone has.</summary>
    private static bool IsCloneRole(Role role) => role > Role.Started;

    private static bool IsRoleAction(string action) => action is "promote" or "demote";

    /// <summary>Returns "promoted " or "unpromoted " for a constraint's name, and nothing for other roles.</summary>
    public static string FormatRolePrefix(Role role) =>
        role is Role.Promoted or Role.Unpromoted ? role.ToString().ToLowerInvariant() + " " : "";

    /// <summary>
    /// Reports a constraint that is left out because one of its resources is missing or lacks the role.
    /// </summary>
    private void ReportMissingResource(string id, params IReadOnlyList<string> resourceIds) => ReportOmitted(
        id, resourceIds.FirstOrDefault(each => resources.NameOf(each) is null) switch
        {
            null => "it names a role that the resource does not have here",
            var device when fencing.FindTargets(device) is not null => $"the fence device {device} is no resource here",
            var missing => $"no resource '{missing}' was imported",
        });

    private void ReportOmitted(string id, string reason, ImportImpact impact = ImportImpact.Placement) =>
        ledger.AddRemark(id, impact, $"the constraint {id} is left out: {reason}");

    /// <summary>
    /// Returns the group that a CIB id was imported into, or null. For a unique clone this is the pattern from which
    /// its instances are copied.
    /// </summary>
    private ResourceGroup? FindImportedGroup(string id) =>
        resources.NameOf(id) is { } name
            ? resources.FindUniqueClone(name)?.Pattern ?? resources.FindGroup(name)
            : null;
}
