using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// The last schedule, which holds as long as nothing changes that the scheduler is told (paper 4.4.5). Most reports
/// change nothing of it: of the plans of a cluster under faults two thirds are the last one again.
/// </summary>
internal sealed class LastSchedule(SchedulerModel model)
{
    private readonly NodeSet[] _active = new NodeSet[model.Related.Length];
    private List<ulong> _facts = [];
    private List<ulong> _lastFacts = [];
    private (object? Facts, object Tickets, object Locks, object Detached) _said;

    public StepsAhead Steps { get; } = new(model);

    /// <summary>How many schedules have been made.</summary>
    public long Count { get; private set; }

    /// <summary>Where the scheduler wants the resource active.</summary>
    public NodeSet ActiveOn(int resource) => _active[resource];

    /// <summary>Takes the schedule for the situation, with none of its steps done.</summary>
    public void Take(in Situation situation, Plan plan)
    {
        _facts.Clear();
        _facts.EnsureCapacity(_lastFacts.Count);
        AddFacts(situation, plan, _facts);
        var said = (situation.Facts, situation.Tickets, situation.Locks, situation.Detached);
        if (_said != said || !_facts.SequenceEqual(_lastFacts))
        {
            (_facts, _lastFacts) = (_lastFacts, _facts);
            _said = said;
            Take(MigrationDeadlock.Avoid(model, SchedulerStatus.Describe(model, situation, plan)));
        }

        Steps.Reopen();
        foreach (var nodes in _active) Invariant.That((situation.Members | plan.Spared).Contains(nodes));
    }

    private void Take(Schedule schedule)
    {
        Invariant.That(schedule.Resources.Count >= _active.Length);
        Count++;
        Array.Clear(_active);
        for (var i = 0; i < schedule.Resources.Count; i++)
        {
            var placed = schedule.Resources[i];
            for (var node = 0; node < placed.Nodes.Count; node++)
                _active[model.ResourceNamed(placed.Definition)] += model.NodeNamed(placed.Nodes[node]);
        }

        Steps.Take(schedule.Actions);
    }

    /// <summary>All that <see cref="SchedulerStatus"/> reads.</summary>
    private void AddFacts(in Situation situation, Plan plan, List<ulong> facts)
    {
        Invariant.That(situation.Quorate && situation.Reported == situation.Members);
        facts.Add(situation.Members.Bits);
        facts.Add((situation.Standby | situation.StandbyByFailure).Bits);
        facts.Add((situation.Unsteady & situation.Members).Bits);
        facts.Add(situation.Flapping.Bits);
        facts.Add(situation.Maintenance.Bits);
        facts.Add(situation.Leaving.Bits);
        facts.Add((plan.Fence & situation.Members).Bits); // The scheduler takes every other node for down.
        facts.Add((plan.NotKnownOff - plan.Spared).IsEmpty ? 0UL : 1);
        facts.Add(plan.Spared.Bits);
        facts.Add(situation.MayMigrate ? 1UL : 0);
        facts.Add(situation.AreTicketsKnown ? 1UL : 0);
        facts.Add((ulong)situation.Currency);
        facts.Add(situation.CatchingUp.Bits);
        facts.Add(situation.LacksAttributes ? 1UL : 0);
        facts.Add((ulong)situation.Date);
        foreach (var group in model.Groups)
        {
            facts.Add(situation.IsWanted[group.Index] && situation.KeptDownOn(group).IsEmpty ? 1UL : 0);
            facts.Add((ulong)situation.EnabledMembersOf(group));
            facts.Add(situation.IsManaged[group.Index] ? 1UL : 0);
            facts.Add(Of(situation.Preferred[group.Index]));
            facts.Add(situation.Banned[group.Index].Bits);
            if (group.IsScoped) facts.Add(ScopeRules.IsLost(group, situation) ? 1UL : 0);
            if (group.CloneOptions is null) facts.Add(Of(SchedulerStatus.PlaceOf(situation, group)));
            if (group.Instance is not null) facts.Add(InstanceLimits.FullFor(group, situation).Bits);
            for (var i = 0; i < group.Members.Count; i++) AddFacts(situation, group.Members[i].Index, facts);
            if (group.IsPromotable && situation.PromotionScores is { } scores)
                foreach (var member in group.Members)
                foreach (var node in situation.Members)
                    facts.Add(scores[member.Index, node.Index] is { } score ? unchecked((uint)score) : ulong.MaxValue);
        }
    }

    private static void AddFacts(in Situation situation, int resource, List<ulong> facts)
    {
        var table = situation.Table;
        var isMoving = !table.In(resource, ResourceState.Departed).IsEmpty;
        facts.Add(isMoving ? table.In(resource, ResourceState.Starting).Bits : 0);
        // To the scheduler what starts is stopped still.
        facts.Add((table.In(resource, ResourceState.Stopped) | table.In(resource, ResourceState.Starting)).Bits);
        for (var state = ResourceState.Started; state <= ResourceState.Departed; state++)
            facts.Add(table.In(resource, state).Bits);
        facts.Add((table.BannedOn(resource) | (situation.FailedBefore?[resource] ?? NodeSet.Empty)).Bits);
        facts.Add(table.InvalidSays(resource).Bits);
        facts.Add(table.Demanding(resource, OnFail.Restart).Bits);
        facts.Add(table.Demanding(resource, OnFail.Block).Bits);
        facts.Add(table.Demanding(resource, OnFail.Demote).Bits);
    }

    private static ulong Of(NodeId? node) => node is { } known ? known.Index : ulong.MaxValue;
}
