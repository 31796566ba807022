using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The coordinator keeps or withdraws each accepted move once the cluster has settled. A move that has failed would
/// otherwise happen at some later cleanup or reboot, when no operator expects the interruption.
/// </summary>
/// <remarks>The mark is part of the decisions, so this depends neither on the client nor on one coordinator.</remarks>
internal sealed class OpenMoves(ManagerView view, OperatorDecisions decisions, Coordinator coordinator)
{
    /// <summary>A question beyond this is dropped, and its sender repeats it.</summary>
    private const int MaxAsked = 1000;

    private readonly List<(NodeId From, MoveOutcomeWanted Move)> _asked = [];

    public void OnWanted(NodeId from, MoveOutcomeWanted wanted)
    {
        _asked.RemoveAll(each => each.Move.View != view.Id || each == (from, wanted));
        if (view.IsReportFor(from, wanted.View) && _asked.Count < MaxAsked) _asked.Add((from, wanted));
    }

    /// <summary>After each step. An outcome is reported only when no crash can change it.</summary>
    public void Advance(Effects effects)
    {
        if (!(decisions.HasOpenMoves || _asked.Count > 0) || !coordinator.IsStable) return;
        if (view.Current?.Level < FeatureLevel.CheckedMoves || decisions.IsBeingLogged) return;
        var now = coordinator.Observe(coordinator.Reports);
        if (decisions.HasOpenMoves)
        {
            if (!decisions.TryConfirm(effects)) return;
            foreach (var word in decisions.State.Overrides)
                if (word.Moving is { } node)
                    decisions.EndMove(
                        word, MoveCheck.WhyNotMoved(now, word.Group, node, word.IsMovingAway) is null, effects);
            coordinator.OnDecided(effects);
        }
        else if (decisions.TryConfirm(effects))
        {
            foreach (var (from, move) in _asked.Where(each => each.Move.View == view.Id))
                effects.Send(from, new MoveOutcome(view.Id, move.Id, FailureOf(move, now)));
            _asked.Clear();
        }
    }

    /// <summary>A move that is still in force has succeeded, whatever has happened to the group since.</summary>
    private string FailureOf(MoveOutcomeWanted move, Situation now)
    {
        var word = decisions.State.WordOn(move.Group);
        if (move.IsAway ? word.Banned.Contains(move.Node) : word.Preferred == move.Node) return "";
        return MoveCheck.WhyNotMoved(now, move.Group, move.Node, move.IsAway) is { } why
            ? $"{MoveOutcome.Withdrawn}: {why}"
            : "";
    }
}
