using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Maintains the entries of removed nodes (tombstones) in the replicated state, and assigns numbers to new nodes. A
/// removed node that does not know of its removal could be mistaken for a new node with its number. So the number is
/// not reused until the removed node has stood down.
/// </summary>
/// <remarks>
/// A tombstone is <c>Open</c> while the node may not know of its removal, <c>Acknowledged</c> once the node has stored
/// the removal and runs nothing, and <c>Wiped</c> once an operator has confirmed that its key and data are deleted.
/// <para>
/// A tombstone names the files of the cluster keys that the node may have. When a rotation replaces ("retires") such a
/// key, the tombstone gets its digest, so that the cluster never returns to it. An open tombstone also gets a copy.
/// Without the copy, the members could neither report the removal to the node nor notice that it is still active. The
/// entry of a voter that has missed a rotation keeps its keys in the same way, because that node may be removed later.
/// </para>
/// </remarks>
internal sealed class Tombstones(ChangeContext context, RevisionFollower revisionFollower, NodeStageTracker stages)
{
    // The members rewrite a tombstone only a few times, so further attempts would not help.
    private const int MaxWipeAttempts = 5;

    private static readonly FindingKind RemovedNodeHasKeyFinding = new(
        "removed-node-has-key", "the removed node {peer} still has the cluster key",
        "run 'ocf cluster destroy' there and then 'ocf node remove --wiped {peer}', or run 'ocf cluster rotate-key'")
    { Level = HealthLevel.Ok, Form = FindingForm.OfCluster };

    private static readonly FindingKind SameNameMachineHasKeyFinding = new(
        "former-node-has-key", "the machine that was {peer} before its removal may still have the cluster key",
        "if that is not the present {peer}, wipe it; then run 'ocf node remove --wiped {peer}'")
    { Level = HealthLevel.Ok, Form = FindingForm.OfCluster };

    // By key file: a replaced key as read on this machine. It has no digest if it could not be read.
    private readonly SortedList<string, HeldKey> _retiredKeys = new(StringComparer.Ordinal);

    // The read of a retired key that is in progress, or null.
    private ReadRetiredKey? _pendingKeyRead;

    // The removed nodes that have reported that they run nothing, and whose tombstones are to be acknowledged.
    private NodeSet _nodesToAcknowledge;

    // Whether a write by Advance is in progress.
    private bool _isWriting;

    /// <summary>
    /// Whether this class needs the cluster file that is in force. The file lists the keys in use, and so tells whether
    /// a removed node still has one of them.
    /// </summary>
    public bool NeedsClusterFile => UnwipedEntries.Any() || RecordedKeys.Any();

    /// <summary>A notice for each removed node that may have a key in use.</summary>
    public IEnumerable<Finding> Notices =>
        from entry in UnwipedEntries
        where revisionFollower.RunningFile is { } running && MayHaveKeyInUse(entry, running)
        let isNameInUseAgain = context.Configuration.FindNode(entry.Node.Name) is not null
        select (isNameInUseAgain ? SameNameMachineHasKeyFinding : RemovedNodeHasKeyFinding).About(entry.Node.Name);

    /// <summary>
    /// Whether a rotation must not delete the old key yet, because this node still has to store it in an entry. The
    /// rotation does not wait for a key that this machine could not read.
    /// </summary>
    public bool MustKeepOldKey => RecordedKeys.Any(key => MustRetire(key) && !IsUnreadable(key.File));

    private IEnumerable<HeldKey> RecordedKeys => stages.Entries.SelectMany(each => each.Entry.Keys);

    private IEnumerable<StageEntry> UnwipedEntries => context.Level < FeatureLevel.Tombstones
        ? []
        : stages.Tombstones.Select(each => each.Entry).Where(entry => entry.Tombstone != TombstoneState.Wiped);

    /// <summary>
    /// Returns an objection to each new node that would get the number of a removed node with another name, while that
    /// removed node may not know of its removal.
    /// </summary>
    public static IEnumerable<Objection> FindObjections(NodeStageTracker stages, ClusterConfiguration next) =>
        from entry in stages.Tombstones.Select(each => each.Entry)
        where entry is { Stage: NodeStage.Removed, Tombstone: TombstoneState.Open }
        where next.AllNodes.Contains(entry.Node.Id) && next.FindNode(entry.Node.Name) != entry.Node.Id
        select new Objection(
            $"'{next.NameOf(entry.Node.Id)}' would get the number {entry.Node.Id.Index} of the removed node "
            + $"'{entry.Node.Name}', which may not know of its removal; give it another number, or wipe that machine "
            + $"and run: ocf node remove --wiped {entry.Node.Name}");

    /// <summary>
    /// Returns an objection for each removed node that may have the key which a file introduces. That node could
    /// otherwise pose as a member, although the rotation was meant to lock it out.
    /// </summary>
    /// <param name="trial">What this machine has found in the key file of <paramref name="next"/>.</param>
    public static IEnumerable<Objection> FindKeyObjections(
        NodeStageTracker stages, ParsedFile running, ParsedFile next, FileTried? trial)
    {
        if (trial is not { Error: "" } || next.KeyFiles is not [var file, ..]) return [];
        if (running.KeyFiles.Contains(file)) return [];
        return
            from entry in stages.Tombstones.Select(each => each.Entry)
            where entry.Tombstone != TombstoneState.Wiped
            let isRetiredKey = entry.Keys.Any(key => key.IsRetired && key.Digest == trial.Key)
            where isRetiredKey || (trial.IsKeyInUse && MayHaveKeyInUse(entry, running))
            select new Objection(
                $"the removed node '{entry.Node.Name}' may have the key in {file}; make a new key with 'ocf node "
                + $"keygen', or wipe that machine and run: ocf node remove --wiped {entry.Node.Name}");
    }

    /// <summary>If the tombstone names no key, the node's key is unknown, and so may be in use.</summary>
    private static bool MayHaveKeyInUse(StageEntry entry, ParsedFile running) =>
        entry.Keys.Count == 0 || entry.Keys.Any(key => key.IsAmong(running.KeyFiles));

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case OutsiderHeard { Message: StageWanted { IsStopping: false } } heard:
                // A removed node that has stood down reports that it runs nothing any more.
                _nodesToAcknowledge += heard.Node;
                break;
            case RetiredKeyRead read when read.Id == _pendingKeyRead?.Id:
                OnRetiredKeyRead(_pendingKeyRead.File, read);
                break;
            case GetNodeNumber request:
                effects.Answer(request.Call, ChooseNumber(request.AtLeast));
                break;
            case ClearTombstone request:
                MarkWiped(new WipeAttempt(request, Number: 1), effects);
                break;
            case ComponentCommandDone { Purpose: WipeAttempt attempt } done:
                OnWipeAttemptEnded(attempt, done.Result.Outcome, effects);
                break;
            case ComponentCommandDone done when done.Purpose == this:
                // The write that Advance started has ended.
                _isWriting = false;
                break;
        }
    }

    private void OnRetiredKeyRead(string file, RetiredKeyRead read)
    {
        _retiredKeys[file] = new HeldKey(file, read.Digest, read.Key);
        _pendingKeyRead = null;
    }

    /// <summary>
    /// Updates at most one entry. It may record that a removed node has stood down, store a retired key, fill in the
    /// keys of a node that an earlier release removed, or forget those of a voter that is back.
    /// </summary>
    public void Advance(Effects effects)
    {
        if (_isWriting || !context.IsStateCurrent || context.Level < FeatureLevel.Tombstones) return;
        var stoodDownNodes = _nodesToAcknowledge;
        _nodesToAcknowledge = NodeSet.Empty;
        // Forget a cached key if its file name is in use again, because the file now holds a later key.
        foreach (var file in revisionFollower.RunningFile?.KeyFiles ?? []) _retiredKeys.Remove(file);
        foreach (var (entry, position) in stages.Entries)
        {
            var updated = ComputeUpdatedEntry(entry, stoodDownNodes, effects);
            if (updated == entry) continue;
            _isWriting = true;
            effects.Raise(context.RestrictToCurrentView(CreateReplaceCommand([(updated, position)]), this));
            return;
        }
    }

    /// <summary>Returns the entry with all changes that are due, if any.</summary>
    private StageEntry ComputeUpdatedEntry(StageEntry entry, NodeSet stoodDownNodes, Effects effects)
    {
        var node = entry.Node.Id;
        // A voter that is present has a key that is in use, and will get the next one.
        if (entry is { Stage: NodeStage.Voter, Keys.Count: > 0 } && context.PresentNodes.Contains(node))
            return entry with { Keys = [] };

        // An entry is settled once its removal is known to be committed. Until then, Awaits holds the revision that the
        // removal waits for.
        var isSettledAndUnwiped = entry is { Stage: NodeStage.Removed, Awaits: 0, Tombstone: not TombstoneState.Wiped }
            && !context.Configuration.AllNodes.Contains(node);
        if (isSettledAndUnwiped && stoodDownNodes.Contains(node))
            entry = entry with { Tombstone = TombstoneState.Acknowledged };

        // The tombstone of a node that an earlier release removed names no key, so assume the current ones.
        if (isSettledAndUnwiped && entry.Keys.Count == 0 && revisionFollower.RunningFile is { } running)
            entry = entry.WithKeysInUse(running.KeyFiles);

        // The keys of an unsettled entry are retired too, because a rotation may follow a removal at once.
        if (entry.Keys.Count == 0) return entry;
        var keys = entry.Keys.Select(key => MustRetire(key) ? GetOrStartReadingRetiredKey(key, effects) : key);
        // A node that runs nothing needs no further messages, so its tombstone keeps only the digests.
        var keepsSecrets = entry.Tombstone == TombstoneState.Open;
        return entry with { Keys = [.. keys.Select(key => keepsSecrets ? key : key with { Secret = default })] };
    }

    /// <summary>
    /// Whether the cluster has dropped the key, and its entry does not show that yet. A node with an outdated file
    /// cannot tell, because it would take a key that it has yet to apply for a dropped one.
    /// </summary>
    private bool MustRetire(HeldKey key)
    {
        var runsNewestRevision = revisionFollower.RunningRevision.Number == revisionFollower.NewestRevision;
        return runsNewestRevision && !key.IsRetired
            && revisionFollower.RunningFile is { } running && !running.KeyFiles.Contains(key.File);
    }

    /// <summary>Whether this machine has tried to read the retired key, and failed.</summary>
    private bool IsUnreadable(string keyFile) => _retiredKeys.TryGetValue(keyFile, out var key) && !key.IsRetired;

    /// <summary>Returns the key with its digest and content, or starts reading it unless a read is running.</summary>
    /// <returns>The unchanged key until the machine has read it.</returns>
    private HeldKey GetOrStartReadingRetiredKey(HeldKey key, Effects effects)
    {
        if (_retiredKeys.TryGetValue(key.File, out var retired)) return retired;
        if (_pendingKeyRead is not null) return key;
        _pendingKeyRead = new ReadRetiredKey(context.NextId(), key.File);
        effects.Ask(_pendingKeyRead);
        return key;
    }

    /// <summary>
    /// Returns a command that rewrites the entries. It fails if an entry has changed since the given log position.
    /// </summary>
    private static StateCommand CreateReplaceCommand((StageEntry Entry, ulong Position)[] entries) => new(
        [.. entries.Select(each => new StateCondition(each.Entry.Key, each.Position))],
        [.. entries.Select(each => EntryCodec.CreateWriteAction(each.Entry.Key, each.Entry))]);

    /// <summary>
    /// Chooses the number of a new node. Records may still refer to a removed node, so the first choice is a number
    /// above all used ones. The second is that of a removed node whose tombstone is no longer open, and the last is a
    /// lower number that is not in use.
    /// </summary>
    private NodeNumberTold ChooseNumber(int atLeast)
    {
        if (!context.IsQuorate) return new(Number: default, "a cluster needs quorum to grow; see 'ocf status'");
        StageEntry[] removed = [.. stages.Tombstones.Select(each => each.Entry)];
        var used = removed.Aggregate(context.Configuration.AllNodes, (nodes, each) => nodes + each.Node.Id);
        var nextNumber = Math.Max(atLeast, used.IndexLimit);
        if (nextNumber < NodeSet.Capacity) return new(new NodeId((byte)nextNumber), Refusal: "");
        // Prefer a wiped node's number to an acknowledged one's (Wiped is the greater enum value), and then the oldest
        // removal.
        var reusable = removed.Where(each => each.Tombstone != TombstoneState.Open)
            .OrderByDescending(each => each.Tombstone).ThenBy(each => each.Revision).FirstOrDefault();
        if (reusable is not null) return new(reusable.Node.Id, Refusal: "");
        var unusedNumbers = NodeSet.FirstNodes(NodeSet.Capacity) - used;
        return !unusedNumbers.IsEmpty
            ? new(unusedNumbers.Lowest, Refusal: "")
            : new(
                Number: default,
                $"all {NodeSet.Capacity} node numbers have been used; wipe a removed machine, and run "
                + "'ocf node remove --wiped NODE' to free its number");
    }

    /// <summary>Marks the tombstones of the named node as wiped.</summary>
    private void MarkWiped(WipeAttempt attempt, Effects effects)
    {
        var request = attempt.Request;
        var matching = stages.Tombstones.Where(each => NodeName.Same(each.Entry.Node.Name, request.Node))
            .ToArray();
        var notWiped = Array.FindAll(matching, each => each.Entry.Tombstone != TombstoneState.Wiped);
        var answer = AnswerWithoutWriting(request, matching.Length, notWiped.Length);
        if (answer is not null)
        {
            effects.Answer(request.Call, answer);
            return;
        }

        var wiped = Array.ConvertAll(
            notWiped,
            each => (each.Entry with { Tombstone = TombstoneState.Wiped, Keys = [] }, each.Position));
        effects.Raise(context.RestrictToCurrentView(CreateReplaceCommand(wiped), attempt));
    }

    /// <summary>
    /// Answers the operator, or tries again. Right after a removal the members themselves update the tombstone, which
    /// makes the conditional write fail. Their update precedes it in the log, so the next attempt starts from it.
    /// </summary>
    private void OnWipeAttemptEnded(WipeAttempt attempt, StateOutcome outcome, Effects effects)
    {
        if (outcome == StateOutcome.Done)
            effects.Answer(attempt.Request.Call, CreateAnswer(ChangeOutcome.Committed));
        else if (attempt.Number < MaxWipeAttempts && context.IsStateCurrent)
            MarkWiped(attempt with { Number = attempt.Number + 1 }, effects);
        else
            effects.Answer(
                attempt.Request.Call,
                CreateAnswer(ChangeOutcome.Unknown, "the cluster has changed meanwhile; run the command again"));
    }

    /// <summary>Returns the answer if the request needs no write, or null if tombstones must be marked wiped.</summary>
    private ChangeDecided? AnswerWithoutWriting(ClearTombstone request, int matchCount, int notWipedCount)
    {
        if (context.IsRemote || !context.IsStateCurrent)
            return CreateAnswer(ChangeOutcome.Unavailable, "this node is no member with quorum; see 'ocf status'");
        if (context.Level < FeatureLevel.Tombstones)
            return CreateAnswer(
                ChangeOutcome.Refused, $"that needs protocol level {FeatureLevel.Tombstones}; upgrade first");
        if (matchCount == 0 && context.Configuration.FindNode(request.Node) is not null)
            return CreateAnswer(
                ChangeOutcome.Refused, $"'{request.Node}' is configured; first remove it without --wiped");
        if (matchCount == 0)
            return CreateAnswer(ChangeOutcome.Invalid, $"the cluster has removed no node '{request.Node}'");
        if (notWipedCount == 0) return CreateAnswer(ChangeOutcome.Unchanged);
        if (request.IsDryRun) return CreateAnswer(ChangeOutcome.Acceptable);
        return null;
    }

    private ChangeDecided CreateAnswer(ChangeOutcome outcome, string? reason = null) =>
        new(outcome, context.Revision, reason is null ? [] : [new Objection(reason)], RestartsFor: [], Reloadable: []);

    /// <summary>One write for an operator's request to mark a node as wiped. The first has the number 1.</summary>
    private sealed record WipeAttempt(ClearTombstone Request, int Number);
}
