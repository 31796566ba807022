using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// A round of the procedure that rotates the cluster key: store the new key on all nodes, commit a revision with both
/// keys, commit one with only the new key, and delete the old key. The cluster keeps working between any two of these
/// steps.
/// </summary>
/// <param name="hasWaited">The wait for arbiters is over, so a forced rotation continues without them.</param>
internal sealed class RotationRound(ProcedureTools tools, Procedure procedure, bool isCheck, bool hasWaited)
    : ProcedureRound(tools, procedure, isCheck)
{
    private readonly NodeId[] _nodes = [.. tools.Context.Present];

    // For each action that has been sent: the result from each of the nodes, or null until that node answers.
    private readonly SortedList<KeyAction, KeyResult?[]> _results = [];

    // The id of the call that generates the new key, or zero before it is made; and its reply.
    private long _making;
    private KeyMade? _made;

    /// <summary>
    /// Returns the addresses of the cluster's arbiters, in the format of <see cref="KeyResult.Arbiters"/>.
    /// </summary>
    public static IEnumerable<string> ArbitersOf(ClusterConfiguration cluster) =>
        cluster.ArbitratedTickets.SelectMany(ticket => ticket.Arbiters).Append(cluster.Quorum.Device?.Arbiter)
            .OfType<ArbiterAddress>().Select(each => $"{each.Host}:{each.Port}");

    public override void Handle(Event @event)
    {
        base.Handle(@event);
        if (@event is KeyMade made && made.Id == _making) _made = made;
    }

    protected override RoundEnd? Run(ParsedFile running, Effects effects)
    {
        if (running.KeyFiles is not [var key, ..]) return Because(RoundEnd.Refused, "the cluster file names no key");
        // The running keys show the step: the old key alone, both keys, or the new key alone. An empty NewKey means
        // that the round generates the key.
        var isFirst = key == Goal.OldKey && key != Goal.NewKey;
        var hasBoth = running.KeyFiles.Count > 1;
        var wantsAnotherKey = isFirst || (Goal.NewKey != "" && Goal.NewKey != key);
        if (hasBoth && wantsAnotherKey)
            return Because(
                RoundEnd.Refused, $"the rotation to {key} is unfinished; first run it again without --key");
        // Once the first revision is committed the rotation must finish, so an obstacle then only delays it.
        var obstacle = isFirst || IsCheck ? RoundEnd.Blocked : RoundEnd.Again;
        if (AskAll(KeyAction.Inspect, file: "", effects) is not { } reports) return null;
        if (FailureOf(reports) is { } failure)
            return Because(IsCheck && reports.Any(each => each.IsTransient) ? RoundEnd.Again : obstacle, failure);
        Remarks.Clear();
        Remarks.AddRange(Absences());
        if (!IsCheck || isFirst) Remarks.AddRange(LaggingArbiters(reports, isFirst));
        if (HasObjection) return obstacle;
        // A check goes on only to validate the first revision, which it can do only if the new key exists already.
        var canValidateFirstRevision = isFirst && Goal.NewKey != "";
        if (IsCheck && !canValidateFirstRevision) return RoundEnd.Acceptable;
        if (isFirst) return Introduce(running, reports, effects);
        return hasBoth
            ? Change(id => new EditKeys(id, running.Content, key, PreviousKey: ""), obstacle, effects)
            : Delete(effects);
    }

    /// <summary>Objects to each absent node, because it would miss the new key.</summary>
    private IEnumerable<Objection> Absences() => (Cluster.AllNodes - Context.Present).Select(node =>
        ChangeRules.LeftWithOldKey(Cluster, node) ?? new Objection(
            $"{Cluster.NameOf(node)} is away and would miss the new key, and could return only by 'ocf cluster "
            + "destroy' and 'ocf node add'; start all nodes", CanBeForced: true));

    /// <summary>
    /// Objects to each arbiter that no node reaches. An arbiter can learn the new key only through the old one, and
    /// would otherwise refuse the cluster.
    /// </summary>
    private IEnumerable<Objection> LaggingArbiters(KeyResult[] reports, bool isFirst) =>
        ArbitersOf(Cluster).Except(reports.SelectMany(each => each.Arbiters))
            .Select(arbiter => new Objection(
                $"no node reaches the arbiter {arbiter}, which would miss the new key; start it, or afterwards run "
                + "'ocf arbiter request', and 'admit' with --force there", CanBeForced: isFirst || hasWaited));

    /// <summary>
    /// Generates the new key and stores it on all nodes, unless the goal names one. Then submits the revision with both
    /// keys.
    /// </summary>
    private RoundEnd? Introduce(ParsedFile running, KeyResult[] reports, Effects effects)
    {
        if (Goal.NewKey == "")
        {
            if (_making == 0)
            {
                _making = Context.NextId();
                effects.Ask(new MakeKey(
                    _making, Goal.OldKey, Context.Revision, [.. reports.Select(each => each.PublicKey)]));
            }
            if (_made is null) return null;
            if (_made.Error != "") return Because(RoundEnd.Refused, _made.Error);
            if (AskAll(KeyAction.Store, _made.File, effects) is not { } stored) return null;
            if (FailureOf(stored) is { } failure)
                return Because(
                    stored.Any(each => each.IsTransient) ? RoundEnd.Blocked : RoundEnd.Refused,
                    $"the new key was not stored on {failure}; try again, or copy a key yourself and give --key");
        }

        return Change(
            id => new EditKeys(id, running.Content, _made?.File ?? Goal.NewKey, Goal.OldKey), RoundEnd.Refused,
            effects);
    }

    private RoundEnd? Delete(Effects effects)
    {
        if (Tools.Tombstones.IsKeepingKey)
            return Because(RoundEnd.Again, "the old key is being kept for a removed node");
        if (AskAll(KeyAction.Delete, Goal.OldKey, effects) is not { } deleted) return null;
        if (FailureOf(deleted) is not { } failure) return RoundEnd.Reached;
        return deleted.Any(each => each.IsTransient)
            ? Because(RoundEnd.Again, failure)
            : Because(RoundEnd.Reached, $"delete the old key {Goal.OldKey} yourself on {failure}");
    }

    /// <summary>Returns the errors with the names of their nodes, or null if all nodes succeeded.</summary>
    private string? FailureOf(KeyResult[] results) => results.All(each => each.Error == "")
        ? null
        : string.Join("; ", _nodes.Zip(results).Where(each => each.Second.Error != "")
            .Select(each => $"{Cluster.NameOf(each.First)}: {each.Second.Error}"));

    /// <summary>Sends the action to every node at the first call, and returns their results.</summary>
    /// <returns>Null until every node has answered while running this revision or a later one.</returns>
    private KeyResult[]? AskAll(KeyAction action, string file, Effects effects)
    {
        if (!_results.TryGetValue(action, out var results))
        {
            results = new KeyResult?[_nodes.Length];
            _results[action] = results;
            foreach (var (i, node) in _nodes.Index())
                Tools.Keys.Send(
                    node, new KeyStep(action, Context.Revision, file, _made?.Envelopes[i] ?? default), effects,
                    (result, _) => results[i] = result);
        }

        return results.Contains(null) ? null : [.. results.OfType<KeyResult>()];
    }
}
