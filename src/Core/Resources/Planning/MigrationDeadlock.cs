using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Finds live migrations that could never begin (paper 4.4.5). A resource that migrates holds its node until it has
/// arrived, and its arrival may wait for a resource that must not share that node with it. The resource is then stopped
/// and started instead (two-rivals-that-migrate-swap-their-nodes).
/// </summary>
internal static class MigrationDeadlock
{
    /// <summary>A schedule for this input in which no migration waits for its own end.</summary>
    public static Schedule Avoid(SchedulerModel model, SchedulerInput input)
    {
        var schedule = Scheduler.Plan(input);
        for (var round = 0; model.HasMigratingRivals && Find(model, schedule.Actions) is { } group; round++)
        {
            Invariant.That(round < input.Resources.Count); // Each round forbids the migration of another group.
            var resources = input.Resources.ToArray();
            // The instances of a unique clone with roles share one place in that list.
            var id = model.Definitions[group.Index].Id;
            var place = Array.FindIndex(resources, each => each.Id == id);
            resources[place] = SchedulerModel.With(resources[place], "allow-migrate", "false");
            input = input with { Resources = resources };
            schedule = Scheduler.Plan(input);
        }

        return schedule;
    }

    /// <summary>Takes all steps that can be taken. A migration that is left over, and has a rival, is stuck.</summary>
    private static ResourceGroup? Find(SchedulerModel model, IReadOnlyList<Scheduling.PlannedAction> steps)
    {
        if (!steps.Any(step => MigratesWithRival(model, step))) return null;
        var open = Enumerable.Range(0, steps.Count).ToList();
        while (open.FindIndex(CanBeTaken) is >= 0 and var next) open.RemoveAt(next);
        // The scheduler leaves out steps that wait for each other, so only a rival can hold up the first one.
        Invariant.That(open.Count == 0 || open.Exists(other => MakesRoomFor(model, steps[other], steps[open[0]])));
        return open.Select(index => steps[index]).FirstOrDefault(step => MigratesWithRival(model, step))
            is { Resource: { } stuck }
            ? model.GroupOf(model.ResourceNamed(stuck))
            : null;

        bool CanBeTaken(int index) => !steps[index].After.Any(before => open.BinarySearch(before) >= 0)
            && !open.Exists(other => MakesRoomFor(model, steps[other], steps[index]));
    }

    private static bool MigratesWithRival(SchedulerModel model, Scheduling.PlannedAction step) =>
        step is { Task: "migrate_from", Resource: { } id }
        && model.GroupOf(model.ResourceNamed(id)).Members.Any(member => model.KeptApart[member.Index].Count > 0);

    /// <summary>The rule of <see cref="StepRules"/>, which the schedule does not contain.</summary>
    private static bool MakesRoomFor(
        SchedulerModel model, Scheduling.PlannedAction stop, Scheduling.PlannedAction arrival) =>
        arrival is { Task: "migrate_from" or "start", IsPseudo: false, Resource: { } comes }
        && stop is { Task: "stop", IsPseudo: false, Resource: { } goes } && stop.Node == arrival.Node
        && model.KeptApart[model.ResourceNamed(comes)].Contains(model.ResourceNamed(goes));
}
