using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// A round of the procedure that rotates the cluster key: store the new key on all nodes, commit a revision with both
/// keys, commit one with only the new key, and delete the old key. The cluster keeps working between any two of these
/// steps.
/// </summary>
/// <remarks>
/// A round is one attempt at the next step, or only a check that changes nothing. It derives the step from the keys
/// that the running cluster file names:
/// 1. Only the old key: store the new key on all nodes, and commit a revision with both keys.
/// 2. Both keys: commit a revision with only the new key.
/// 3. Only the new key: delete the old key's file on all nodes.
/// <para>
/// A round returns null while it waits for replies, and is then run again. After the result <c>Again</c> another round
/// follows. After <c>Blocked</c> one follows only until the procedure's timeout, and after <c>Refused</c> none does.
/// </para>
/// </remarks>
/// <param name="isArbiterWaitOver">The wait for arbiters is over, so a forced rotation continues without them.</param>
internal sealed class KeyRotationRound(
    ProcedureDependencies dependencies, Procedure procedure, bool isCheck, bool isArbiterWaitOver)
    : ProcedureRound(dependencies, procedure, isCheck)
{
    private readonly NodeId[] _nodes = [.. dependencies.Context.PresentNodes];

    // For each action that has been sent: the results in the order of _nodes, each null until its node answers.
    private readonly SortedList<KeyAction, KeyResult?[]> _results = [];

    // The id of the call that generates the new key, or zero before it is made; and its reply.
    private long _keyGenerationCallId;
    private KeyMade? _generatedKey;

    /// <summary>
    /// Returns the addresses of the cluster's arbiters, in the format of <see cref="KeyResult.Arbiters"/>.
    /// </summary>
    public static IEnumerable<string> GetArbiterAddresses(ClusterConfiguration cluster) =>
        cluster.ArbitratedTickets.SelectMany(ticket => ticket.Arbiters).Append(cluster.Quorum.Device?.Arbiter)
            .OfType<ArbiterAddress>().Select(each => $"{each.Host}:{each.Port}");

    public override void Handle(Event @event)
    {
        base.Handle(@event);
        if (@event is KeyMade reply && reply.Id == _keyGenerationCallId) _generatedKey = reply;
    }

    protected override RoundResult? Run(ParsedFile runningFile, Effects effects)
    {
        if (runningFile.KeyFiles is not [var currentKey, ..])
            return EndWithReason(RoundResult.Refused, "the cluster file names no key");

        // Keys are identified by the paths of their files. The first file holds the current key, and a second one the
        // previous key. Goal.NewKey is the key that the operator has supplied. If it is empty, the round generates one.
        var isFirstStep = currentKey == Goal.OldKey && currentKey != Goal.NewKey;
        var hasBothKeys = runningFile.KeyFiles.Count > 1;
        var isNewKeySupplied = Goal.NewKey != "";
        var wantsAnotherKey = isFirstStep || (isNewKeySupplied && Goal.NewKey != currentKey);
        if (hasBothKeys && wantsAnotherKey)
            return EndWithReason(
                RoundResult.Refused, $"the rotation to {currentKey} is unfinished; first run it again without --key");

        // Inspect the keys on all nodes.
        // Once the first revision is committed the rotation must finish, so an obstacle then only delays it.
        var resultOnObstacle = isFirstStep || IsCheck ? RoundResult.Blocked : RoundResult.Again;
        if (RunOnAllNodes(KeyAction.Inspect, file: "", effects) is not { } inspections) return null;
        if (DescribeFailures(inspections) is { } failure)
        {
            var shouldRepeatCheck = IsCheck && inspections.Any(each => each.IsTransient);
            return EndWithReason(shouldRepeatCheck ? RoundResult.Again : resultOnObstacle, failure);
        }

        // Collect the objections. A check of a rotation that is already in progress ignores the arbiters.
        Remarks.Clear();
        Remarks.AddRange(FindAbsentNodeObjections());
        var checksRotationInProgress = IsCheck && !isFirstStep;
        if (!checksRotationInProgress) Remarks.AddRange(FindUnreachedArbiterObjections(inspections, isFirstStep));
        if (HasBlockingObjection) return resultOnObstacle;

        // A check goes on only to validate the first revision, which it can do only if the new key exists already.
        var canValidateFirstRevision = isFirstStep && isNewKeySupplied;
        if (IsCheck && !canValidateFirstRevision) return RoundResult.Acceptable;

        if (isFirstStep) return IntroduceNewKey(runningFile, inspections, effects);
        return hasBothKeys
            ? EditAndSubmit(
                id => new EditKeys(id, runningFile.Content, currentKey, PreviousKey: ""), resultOnObstacle, effects)
            : DeleteOldKey(effects);
    }

    /// <summary>Objects to each absent node, because it would miss the new key.</summary>
    private IEnumerable<Objection> FindAbsentNodeObjections() =>
        (Cluster.AllNodes - Context.PresentNodes).Select(node =>
            ChangeRules.FindOldKeyObjection(Cluster, node) ?? new Objection(
                $"{Cluster.NameOf(node)} is away and would miss the new key, and could return only by 'ocf cluster "
                + "destroy' and 'ocf node add'; start all nodes", CanBeForced: true));

    /// <summary>
    /// Objects to each arbiter that no node reaches. An arbiter can learn the new key only through the old one, and
    /// would otherwise refuse the cluster.
    /// </summary>
    private IEnumerable<Objection> FindUnreachedArbiterObjections(KeyResult[] inspections, bool isFirstStep) =>
        GetArbiterAddresses(Cluster).Except(inspections.SelectMany(each => each.Arbiters))
            // After the first step, --force overrides the objection only once the wait for the arbiters is over.
            .Select(arbiter => new Objection(
                $"no node reaches the arbiter {arbiter}, which would miss the new key; start it, or afterwards run "
                + "'ocf arbiter request', and 'admit' with --force there",
                CanBeForced: isFirstStep || isArbiterWaitOver));

    /// <summary>
    /// Generates the new key and stores it on all nodes, unless the goal names one. Then submits the revision with both
    /// keys.
    /// </summary>
    private RoundResult? IntroduceNewKey(ParsedFile running, KeyResult[] inspections, Effects effects)
    {
        if (Goal.NewKey == "")
        {
            if (_keyGenerationCallId == 0)
            {
                _keyGenerationCallId = Context.NextId();
                // The new key is encrypted separately for each node, to the public key that the node has reported.
                effects.Ask(new MakeKey(
                    _keyGenerationCallId, Goal.OldKey, Context.Revision, Procedure.Number,
                    [.. inspections.Select(each => each.PublicKey)]));
            }
            if (_generatedKey is null) return null;
            if (_generatedKey.Error != "") return EndWithReason(RoundResult.Refused, _generatedKey.Error);
            if (RunOnAllNodes(KeyAction.Store, _generatedKey.File, effects) is not { } stored) return null;
            if (DescribeFailures(stored) is { } failure)
                return EndWithReason(
                    stored.Any(each => each.IsTransient) ? RoundResult.Blocked : RoundResult.Refused,
                    $"the new key was not stored on {failure}; try again, or copy a key yourself and give --key");
        }

        return EditAndSubmit(
            id => new EditKeys(id, running.Content, _generatedKey?.File ?? Goal.NewKey, Goal.OldKey),
            RoundResult.Refused,
            effects);
    }

    private RoundResult? DeleteOldKey(Effects effects)
    {
        if (Dependencies.Tombstones.MustKeepOldKey)
            return EndWithReason(RoundResult.Again, "the old key is being kept for a removed node");
        if (RunOnAllNodes(KeyAction.Delete, Goal.OldKey, effects) is not { } deleted) return null;
        // The rotation has succeeded even if a node can never delete the file. The operator is then asked to do it.
        if (DescribeFailures(deleted) is not { } failure) return RoundResult.Reached;
        return deleted.Any(each => each.IsTransient)
            ? EndWithReason(RoundResult.Again, failure)
            : EndWithReason(RoundResult.Reached, $"delete the old key {Goal.OldKey} yourself on {failure}");
    }

    /// <summary>Returns the errors with the names of their nodes, or null if all nodes succeeded.</summary>
    private string? DescribeFailures(KeyResult[] results)
    {
        if (results.All(each => each.Error == "")) return null;
        var failures = _nodes.Zip(results, (node, result) => (Node: node, result.Error))
            .Where(each => each.Error != "")
            .Select(each => $"{Cluster.NameOf(each.Node)}: {each.Error}");
        return string.Join("; ", failures);
    }

    /// <summary>Sends the action to every node at the first call, and returns their results.</summary>
    /// <returns>Null until every node has answered while running this revision or a later one.</returns>
    private KeyResult[]? RunOnAllNodes(KeyAction action, string file, Effects effects)
    {
        if (!_results.TryGetValue(action, out var results))
        {
            results = new KeyResult?[_nodes.Length];
            _results[action] = results;
            foreach (var (i, node) in _nodes.Index())
            {
                // The new key as encrypted for this node; empty unless this round has generated a key.
                var encryptedKey = _generatedKey?.Envelopes[i] ?? default;
                var step = new KeyStep(action, Context.Revision, file, encryptedKey);
                Dependencies.KeyRelay.Send(node, step, effects, (result, _) => results[i] = result);
            }
        }

        return results.Contains(null) ? null : [.. results.OfType<KeyResult>()];
    }
}
