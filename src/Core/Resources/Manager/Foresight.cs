using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// What the cluster would do if an operator gave a command: the planner's steps one after another, each taken for done
/// as soon as it is planned. Nothing is ordered.
/// </summary>
internal static class Foresight
{
    /// <summary>More steps than that are no plan any more: the planner would go in a circle.</summary>
    private const int MaxRounds = 1000;

    /// <param name="decisions">What operators have decided until now.</param>
    /// <param name="subject">The group or resource that the command is about, if it is about one.</param>
    public static IReadOnlyList<PlannedAction> Of(
        in Situation now, OperatorState decisions, OperatorActionKind command, NodeId node, int subject)
    {
        Invariant.That(now.Quorate && now.Reported.Contains(now.Members));
        Invariant.That(subject >= 0 || command.Subject == OperatorSubject.Node);
        var groups = now.Configuration.Groups;
        var group = command.Subject is OperatorSubject.Group or OperatorSubject.GroupAndNode ? groups[subject].Id : "";
        var decided = command.Change?.Invoke(decisions, node, group) ?? decisions;
        var table = Settled(now);
        if (command.Action is OperatorAction.Cleanup or OperatorAction.Refresh)
            ForgetFailures(table, subject, now.Members);
        if (command.Action == OperatorAction.Restart)
            foreach (var each in now.Members)
                if (table[each, subject].State.IsRunning())
                    table.Set(each, subject, table[each, subject] with { Demands = OnFail.Restart });
        return Play(now with
        {
            Standby = decided.Emptied,
            Locked = decided.Locked,
            Locks = command.Action is OperatorAction.Cleanup or OperatorAction.Refresh
                ? [.. now.Locks.Where(each => groups[each.Group].Members.All(member => member.Index != subject))]
                : now.Locks,
            Leaving = command.Action == OperatorAction.Leave ? now.Leaving + node : now.Leaving,
            Maintenance = decided.Maintenance,
            IsWanted = [.. groups.Select(decided.IsWanted)],
            IsManaged = [.. groups.Select(decided.IsManaged)],
            Preferred = [.. groups.Select(decided.PreferredNode)],
            Banned = [.. groups.Select(each => decided.WordOn(each.Id).Banned)],
        }, table);
    }

    /// <summary>The same for a ticket that is granted, put in standby or revoked.</summary>
    /// <param name="state">Null if it is revoked.</param>
    /// <returns>The members that are cut off for it, and what follows.</returns>
    public static (NodeSet CutOff, IReadOnlyList<PlannedAction> Steps) OfTicket(
        in Situation now, string ticket, TicketState? state)
    {
        Invariant.That(state is null || state.Id == ticket);
        var next = now with { Tickets = [.. now.Tickets.Where(each => each.Id != ticket)] };
        if (state is not null) next = next with { Tickets = [.. next.Tickets, state] };
        var cutOff = Planner.Make(next).Fence & now.Members;
        return (cutOff, OfLoss(next, cutOff));
    }

    /// <summary>What follows when those nodes are off, and the others keep their quorum.</summary>
    public static IReadOnlyList<PlannedAction> OfLoss(in Situation now, NodeSet cutOff)
    {
        Invariant.That(!cutOff.Contains(now.Members)); // One has to do it.
        var next = now with
        {
            Members = now.Members - cutOff,
            Reported = now.Reported - cutOff,
            Condemned = now.Condemned - cutOff,
            Leaving = now.Leaving - cutOff,
            KnownOff = now.KnownOff | cutOff,
        };
        return Play(next, Settled(next));
    }

    /// <summary>Takes step after step for done.</summary>
    /// <param name="table">What runs where, which is changed accordingly.</param>
    internal static List<PlannedAction> Play(Situation next, ResourceTable table)
    {
        Invariant.That(next.Members.Contains(next.Reported));
        var steps = new List<PlannedAction>();
        var places = next.LastTargets.ToArray();
        next = next with { Table = table, Pending = new PendingAction?[next.Pending.Count], LastTargets = places };
        next = next with { IsRegrouping = false };
        for (var round = 0; round < MaxRounds; round++)
        {
            next = next with { Locks = PlacementLock.Foresee(next) };
            var plan = Planner.Make(next);
            if (plan.Actions.Count == 0) break;
            foreach (var step in plan.Actions) Finish(table, step.Node, step.Resource, step.Action);
            steps.AddRange(plan.Actions.Where(step => step.Action != AgentAction.Expect));
            for (var i = 0; i < places.Length; i++) places[i] = plan.Targets[i] ?? places[i];
        }

        return steps;
    }

    /// <summary>The table as it is when everything that is under way has ended well.</summary>
    internal static ResourceTable Settled(in Situation now)
    {
        var table = new ResourceTable(now.Configuration);
        var resources = now.Configuration.Resources.Count;
        Invariant.That(now.Pending.Count >= resources);
        foreach (var node in now.Members)
            for (var i = 0; i < resources; i++)
                table.Set(node, i, now.Table[node, i] with { State = AfterChange(now.Table[node, i].State) });
        for (var i = 0; i < now.Pending.Count; i++)
            if (now.Pending[i] is { } ordered)
                Finish(table, ordered.Node, i / (now.Pending.Count / resources), ordered.Action);
        return table;
    }

    private static ResourceState AfterChange(ResourceState state) => state switch
    {
        ResourceState.Starting or ResourceState.Demoting => ResourceState.Started,
        ResourceState.Stopping => ResourceState.Stopped,
        ResourceState.Promoting => ResourceState.Promoted,
        ResourceState.Departing => ResourceState.Departed,
        _ => state,
    };

    private static void ForgetFailures(ResourceTable table, int resource, NodeSet nodes)
    {
        foreach (var node in nodes)
            table.Set(
                node, resource,
                table[node, resource] with { FailCount = 0, Ban = ResourceBan.None, Demands = OnFail.Ignore });
        Invariant.That(table.FailedOn(resource).IsEmpty);
    }

    private static void Finish(ResourceTable table, NodeId node, int resource, AgentAction action)
    {
        var state = action switch
        {
            AgentAction.Start or AgentAction.Demote or AgentAction.MigrateFrom => ResourceState.Started,
            AgentAction.Stop or AgentAction.Monitor => ResourceState.Stopped,
            AgentAction.Expect => ResourceState.Expected,
            AgentAction.MigrateTo => ResourceState.Departed,
            AgentAction.Promote => ResourceState.Promoted,
            _ => table[node, resource].State,
        };
        var status = table[node, resource];
        var isSettled = (action, status.Demands) is
            (AgentAction.Demote, OnFail.Demote) or (AgentAction.Stop, OnFail.Fence or OnFail.Restart);
        table.Set(
            node, resource,
            status with { State = state, Demands = isSettled ? OnFail.Ignore : status.Demands });
    }
}
