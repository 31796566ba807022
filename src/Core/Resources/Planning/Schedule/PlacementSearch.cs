using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The changes that let one more instance of the goal run. <paramref name="Movable"/> has the indexes of the roles that
/// may be interrupted for that.
/// </summary>
internal sealed record PlacementSolution(ResourceRole Goal, PlacementChange[] Changes, SortedSet<int> Movable);

/// <summary>
/// A bounded backtracking search for a placement in which one role, the goal, has one more instance. No other role may
/// lose an instance, except a clone that must avoid the goal. The search adds the instance, finds the first rule that
/// this breaks, and tries each change that would repair it, recursively. A role that does not run yet may go anywhere.
/// A running role may move only if the goal must share a node with it, which makes it part of the service that is down.
/// </summary>
internal sealed class PlacementSearch(PlacementRules rules, PlacementOptions options, TrialPlacement placement)
{
    /// <summary>The most changes in one solution, which limits the depth of the recursion.</summary>
    private const int MaxChanges = 256;

    /// <summary>The changes on the current search path. The first one adds the goal.</summary>
    private readonly List<PlacementChange> _changes = [];

    /// <summary>The running instances that the schedule would have stopped, and that a solution has kept.</summary>
    private readonly SortedSet<(int Role, int Node)> _kept = [];

    // The remaining fields are the state of the current call of Solve.

    /// <summary>The indexes of the roles that may be interrupted.</summary>
    private SortedSet<int> _movable = [];
    private Predicate<PlacementChange[]> _isRejected = _ => false;

    /// <summary>The worst interruption that the current pass allows.</summary>
    private Interruption _interruption;

    /// <summary>How many more rules and alternatives the current pass may examine.</summary>
    private int _budget;

    /// <summary>What a solution may interrupt. The milder kinds are tried first.</summary>
    private enum Interruption
    {
        None,
        Move,
        Demotion,
    }

    /// <summary>
    /// Searches for a way to add one instance of the goal. Applies the solution to the placement and returns it, or
    /// returns null and leaves the placement as it was.
    /// </summary>
    /// <param name="goal">The role that is to gain an instance.</param>
    /// <param name="budget">How many rules and alternatives each kind of interruption may examine.</param>
    /// <param name="isRejected">Whether the scheduler has refused these changes before.</param>
    public PlacementSolution? Solve(ResourceRole goal, int budget, Predicate<PlacementChange[]> isRejected)
    {
        if (placement[goal].Count >= options.MaxInstances(goal)) return null;
        _isRejected = isRejected;
        _movable = [];
        for (_interruption = Interruption.None; _interruption <= Interruption.Demotion; _interruption++)
        {
            _budget = budget;
            if (_interruption == Interruption.Move) _movable = FindMovable(goal);
            if (_interruption != Interruption.None && _movable.Count == 0) return null;
            if (!TryAny(Additions(goal, options.Allowed(goal)), next: 0)) continue;
            foreach (var (role, node, isAdded) in _changes)
                if (isAdded && options.Running(role).Contains(node))
                    _kept.Add((role.Index, node.Index));
            var solution = new PlacementSolution(goal, [.. _changes], _movable);
            _changes.Clear();
            return solution;
        }

        return null;
    }

    /// <summary>The roles with which the goal, or a prerequisite of it that is down too, must share a node.</summary>
    private SortedSet<int> FindMovable(ResourceRole goal)
    {
        SortedSet<int> movable = [];
        SortedSet<int> visited = [goal.Index];
        var open = new Queue<ResourceRole>([goal]);
        while (open.TryDequeue(out var role) && _budget > 0)
            foreach (var rule in rules.WithDependent(role).Where(each => !each.IsApart || each.Influences))
                foreach (var primary in rule.Primaries)
                {
                    _budget--;
                    if (rule.Influences) movable.Add(primary.Index);
                    if ((rule.Influences || placement[primary].IsEmpty) && visited.Add(primary.Index))
                        open.Enqueue(primary);
                }

        return movable;
    }

    /// <summary>Applies one alternative after the other, until one leads to a placement without a conflict.</summary>
    /// <param name="next">The first change that may still have a conflict.</param>
    private bool TryAny(IEnumerable<PlacementChange> alternatives, int next)
    {
        foreach (var change in alternatives)
        {
            if (!TrySpendBudget() || _changes.Count == MaxChanges) return false;
            if (!IsPermitted(change)) continue;
            placement.Apply(change);
            _changes.Add(change);
            if (TryRepair(next)) return true;
            _changes.RemoveAt(_changes.Count - 1);
            placement.Undo(change);
        }

        return false;
    }

    /// <summary>Counts one unit of work. Returns false once the budget is used up.</summary>
    private bool TrySpendBudget()
    {
        _budget--;
        return _budget >= 0;
    }

    /// <summary>
    /// Resolves the conflicts of the changes from index <c>next</c> on. Returns whether that gives a solution that has
    /// not been refused before.
    /// </summary>
    private bool TryRepair(int next)
    {
        for (; next < _changes.Count; next++)
        {
            var (role, node, isAdded) = _changes[next];
            var alternatives = isAdded ? FindConflictOfAddition(role, node) : FindConflictOfRemoval(role);
            if (alternatives is not null) return TryAny(alternatives, next);
        }

        return !_isRejected([.. _changes]);
    }

    private bool IsPermitted(PlacementChange change)
    {
        var (role, node, isAdded) = change;
        // Change each instance at most once on a path, or the search would undo its own changes.
        if (_changes.Exists(each => each.Role == role && each.Node == node)) return false;
        if (isAdded) return options.Allowed(role).Contains(node);
        if (options.IsPinned(role, node)) return false;
        if (!IsHealthy(role, node)) return true;
        var required = role.IsPromoted ? Interruption.Demotion : Interruption.Move;
        return _interruption >= required && _movable.Contains(role.Index) && !RestartsOtherService(role);
    }

    private bool IsHealthy(ResourceRole role, NodeId node) =>
        options.Undisturbed(role).Contains(node) || _kept.Contains((role.Index, node.Index));

    /// <summary>
    /// Whether moving a single resource would restart a healthy user that is ordered after it. Clones are left to the
    /// scheduler to judge. If the budget runs out, it assumes a restart.
    /// </summary>
    private bool RestartsOtherService(ResourceRole role)
    {
        if (options.MaxInstances(role with { IsPromoted = false }) != 1) return false;
        return rules.WithPrimary(role).Any(rule => !TrySpendBudget() || RestartsDependent(rule));
    }

    private bool RestartsDependent(PlacementRule rule) => rule is { IsOrder: true, Primaries: [_] }
        && !_movable.Contains(rule.Dependent.Index)
        && !options.Undisturbed(rule.Dependent).IsEmpty;

    /// <summary>Checks an added instance against the instance limit, the rules and the node's capacity.</summary>
    /// <returns>
    /// The alternative changes that could resolve the first conflict. Null means that there is no conflict, and an
    /// empty list that the search must give up. The other <c>FindConflict</c> methods do the same.
    /// </returns>
    private IEnumerable<PlacementChange>? FindConflictOfAddition(ResourceRole role, NodeId node)
    {
        if (placement[role].Count > options.MaxInstances(role)) return Removals(role, placement[role]);
        foreach (var rule in rules.WithDependent(role))
            if (FindConflict(rule, node) is { } alternatives)
                return alternatives;
        foreach (var rule in rules.WithPrimary(role))
        {
            if (!TrySpendBudget()) return [];
            if (!rule.IsApart) continue;
            var rivals = placement[rule.Dependent] & options.Alike(node, rule.Attribute);
            if (!rivals.IsEmpty) return Removals(rule.Dependent, rivals);
        }

        return placement.FindShortage(role, node) is { } capacity ? Evictions(node, capacity) : null;
    }

    private IEnumerable<PlacementChange>? FindConflictOfRemoval(ResourceRole role)
    {
        // The goal must gain an instance, and other roles must not lose one.
        var balance = _changes.Where(each => each.Role == role).Sum(each => each.IsAdded ? 1 : -1);
        var isGoal = role == _changes[0].Role;
        if (balance < (isGoal ? 1 : 0) && !GivesWayToGoal(role)) return Additions(role, options.Allowed(role));
        foreach (var rule in rules.WithPrimary(role).Where(each => !each.IsApart))
        {
            if (!TrySpendBudget()) return [];
            foreach (var node in placement[rule.Dependent])
                if (FindConflict(rule, node) is { } alternatives)
                    return alternatives;
        }

        return null;
    }

    /// <summary>
    /// Whether a clone may do without an instance that has yet to start, because it must avoid a service that would
    /// otherwise be down. The schedule has given it that node only because the service had no place.
    /// </summary>
    private bool GivesWayToGoal(ResourceRole role)
    {
        var (goal, home, _) = _changes[0];
        if (role == goal || role.IsPromoted || placement[role].IsEmpty || placement[goal].Count > 1) return false;
        return !options.Running(role).Contains(home)
            && _changes.TrueForAll(each => each.Role != role || each.Node == home)
            && rules.WithPrimary(goal).Any(rule => rule.IsApart && rule.Dependent == role);
    }

    /// <summary>Checks the rule for the instance of its dependent on that node.</summary>
    private IEnumerable<PlacementChange>? FindConflict(PlacementRule rule, NodeId node)
    {
        if (!TrySpendBudget()) return [];
        if (rule.IsOnlyForStart && options.Running(rule.Dependent).Contains(node)) return null;
        var scope = options.Alike(node, rule.Attribute);
        var giveUp = new PlacementChange(rule.Dependent, node, IsAdded: false);
        if (rule.IsApart)
        {
            var rivals = placement[rule.Primaries[0]] & scope;
            return rivals.IsEmpty ? null : Removals(rule.Primaries[0], rivals).Append(giveUp);
        }

        var present = NodeSet.Empty;
        foreach (var primary in rule.Primaries) present |= placement[primary] - options.Unusable(primary);
        if (present.Overlaps(scope) && present.Count >= rule.MinInstances) return null;
        // If a primary is within the scope already, only the count is too low, and any node will do.
        var wanted = present.Overlaps(scope) ? options.Alike(node, attribute: null) : scope;
        return rule.Primaries.SelectMany(primary => Additions(primary, wanted)).Append(giveUp);
    }

    /// <summary>
    /// Returns the possible additions of the role. The nodes on which it runs now come first, so that a settled cluster
    /// stays as it is.
    /// </summary>
    private IEnumerable<PlacementChange> Additions(ResourceRole role, NodeSet nodes)
    {
        var free = (nodes & options.Allowed(role)) - placement[role];
        var running = free & options.Running(role);
        return running.Select(Addition).Concat((free - running).Select(Addition));

        PlacementChange Addition(NodeId node) => new(role, node, IsAdded: true);
    }

    private static PlacementChange[] Removals(ResourceRole role, NodeSet nodes) =>
        nodes.Select(node => new PlacementChange(role, node, IsAdded: false));

    /// <summary>
    /// Yields the removals that would free the given capacity on a node. The enumeration is lazy: the search changes
    /// the placement, but has restored it whenever it reads the next element.
    /// </summary>
    private IEnumerable<PlacementChange> Evictions(NodeId node, string capacity)
    {
        for (var from = 0; placement.NextConsumer(node, from) is { } resource && TrySpendBudget(); from = resource + 1)
            if (placement.Uses(resource, capacity))
                yield return new PlacementChange(new ResourceRole(resource), node, IsAdded: false);
    }
}
