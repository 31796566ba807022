using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// The last schedule, which holds as long as nothing changes that the scheduler is told (paper 4.4.5). Most reports
/// change nothing of it: of the plans of a cluster under faults two thirds are the last one again.
/// </summary>
internal sealed class LastSchedule
{
    private List<ulong> _facts = [];
    private List<ulong> _lastFacts = [];
    private (object? Facts, object Tickets, object Locks) _said;
    private Schedule? _schedule;
    private StepsAhead? _steps;

    public Schedule For(SchedulerModel model, in Situation situation, Plan plan)
    {
        Invariant.That(plan.LastSchedule == this); // The steps of a schedule belong to one plan.
        _facts.Clear();
        _facts.EnsureCapacity(_lastFacts.Count);
        AddFacts(situation, plan, _facts);
        var isSaid = _said == (situation.Facts, situation.Tickets, situation.Locks);
        if (_schedule is { } last && isSaid && _facts.SequenceEqual(_lastFacts)) return last;
        (_facts, _lastFacts) = (_lastFacts, _facts);
        _said = (situation.Facts, situation.Tickets, situation.Locks);
        _steps = null;
        return _schedule = MigrationDeadlock.Avoid(model, SchedulerStatus.Describe(model, situation, plan));
    }

    /// <summary>The steps of the last schedule, none of them done. An earlier plan must not go on with them.</summary>
    public StepsAhead StepsOf(SchedulerModel model)
    {
        Invariant.That(_schedule is not null);
        if (_steps is null) _steps = new StepsAhead(model, _schedule.Actions);
        else _steps.Reopen();
        return _steps;
    }

    /// <summary>All that <see cref="SchedulerStatus"/> reads.</summary>
    internal static void AddFacts(in Situation situation, Plan plan, List<ulong> facts)
    {
        Invariant.That(situation.Quorate && situation.Reported == situation.Members);
        facts.Add(situation.Members.Bits);
        facts.Add((situation.Standby | situation.StandbyByFailure).Bits);
        facts.Add((situation.Unsteady & situation.Members).Bits);
        facts.Add(situation.Maintenance.Bits);
        facts.Add(situation.Leaving.Bits);
        facts.Add((plan.Fence & situation.Members).Bits); // The scheduler takes every other node for down.
        facts.Add(plan.NotKnownOff.IsEmpty ? 0UL : 1);
        facts.Add(situation.MayMigrate ? 1UL : 0);
        facts.Add(situation.AreTicketsKnown ? 1UL : 0);
        facts.Add(situation.LacksAttributes ? 1UL : 0);
        facts.Add((ulong)situation.Date);
        for (var index = 0; index < situation.Configuration.Groups.Count; index++)
        {
            var group = situation.Configuration.Groups[index];
            facts.Add(situation.IsWanted[group.Index] && situation.KeptDownOn(group).IsEmpty ? 1UL : 0);
            facts.Add(situation.IsManaged[group.Index] ? 1UL : 0);
            facts.Add(Of(situation.Preferred[group.Index]));
            facts.Add(situation.Banned[group.Index].Bits);
            if (group.CloneOptions is null) facts.Add(Of(SchedulerStatus.PlaceOf(situation, group)));
            facts.Add(SchedulerStatus.NeedsPlace(situation, group) ? situation.Flapping.Bits : 0);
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
