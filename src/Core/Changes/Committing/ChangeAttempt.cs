using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// One attempt to commit a client's cluster file: parse it, read the revision history, validate it, have the members
/// check it, and write it. An attempt is valid for one view and one newest revision. If either changes, the request
/// gets a new attempt, so that no commit is based on outdated checks.
/// </summary>
/// <remarks>
/// <see cref="Advance"/> runs after every event, and starts the first of these steps that is not done yet:
/// <list type="number">
/// <item>Copy the settings that an operator has set by command ("modes", such as <c>maintenance-mode</c>) from the
/// running file into the requested file.</item>
/// <item>Parse the committed revisions that this node does not run.</item>
/// <item>Inspect the change: check the agents' parameters and the peers' keys.</item>
/// <item>Read the node attributes, if the rules on renaming need them.</item>
/// <item>Apply the rules, and ask each member whether it can run the file (the preflight check).</item>
/// <item>Check that each new node (learner) reaches all members.</item>
/// <item>Write the revision to the replicated state, in one or more commands.</item>
/// </list>
/// <para>
/// A step that starts a call or a command returns, and a later <see cref="Advance"/> continues once the answer is in.
/// The rules produce objections, which are reasons to refuse the file. The operator can override some with
/// <c>--force</c>. The <c>follower</c> applies committed revisions on this node, and <c>stages</c> tracks the nodes
/// that are being added or removed.
/// </para>
/// </remarks>
internal sealed class ChangeAttempt(
    ChangeContext context, RevisionFollower follower, NodeStageTracker stages, ChangeConfiguration request)
{
    private readonly ViewId _view = context.View?.Id ?? ViewId.None;

    // Whether this node has quorum and a replicated state. If not, the file is still validated, so that the refusal can
    // list the other objections too.
    private readonly bool _canCommit = context is { IsQuorate: true, Level: >= FeatureLevel.ReplicatedState };

    // The committed revisions that this node does not run, but other nodes may, oldest first. The file is null until it
    // is parsed, or if it is invalid.
    private readonly List<(ulong Number, ParsedFile? File)> _unappliedRevisions = [];

    // The requested file once it is parsed, and the revision history once it is read.
    private ParsedFile? _file;
    private RevisionEntries? _history;

    // The revision of the replicated state at which the history was read.
    private ulong _historyStateRevision;

    // The result of the checks that ask the agents about parameters and the peers about keys.
    private ChangeInspected? _inspection;

    // Produces the commands that write the revision; null while no write is in progress.
    private RevisionWriter? _writer;
    private List<Objection> _objections = [];
    private IReadOnlyList<string> _settingsRequiringRestart = [];

    // The running configuration on which the checks rely. The attempt is void if it is replaced.
    private ClusterConfiguration? _checkedAgainstConfiguration;

    // The id of the call to this node's host (such as parsing a file) whose reply is outstanding, or null.
    private long? _awaitedCallId;

    // Each of these two checks is null until it has begun.
    private MemberPreflightCheck? _memberPreflightCheck;
    private LearnerConnectivityCheck? _learnerCheck;
    private bool _hasRequestedModeCopy;

    // Null until the inspection has ended.
    private RenameRules? _renameRules;
    private bool _isReadingAttributes;

    /// <summary>
    /// The configuration that fencing should use while this attempt waits for the peer to be fenced
    /// (<see cref="DeviceCorrection"/>).
    /// </summary>
    public ClusterConfiguration? DeviceCorrectedConfiguration { get; private set; }

    /// <summary>Null until the request is decided.</summary>
    public ChangeDecided? Answer { get; private set; }

    /// <summary>Whether the attempt has ended without a decision, and must be repeated.</summary>
    public bool IsInvalidated { get; private set; }

    /// <summary>
    /// Whether the command that commits the requested file has been submitted. The write of revision 0, which only
    /// saves the running file, does not count.
    /// </summary>
    public bool MayHaveCommitted => _writer is { IsAtFinalWrite: true, Revision.Number: > 0 };

    /// <summary>What the attempt is waiting for, worded for the timeout message.</summary>
    public string WaitReason
    {
        get
        {
            if (context.UnfencedPeer is { IsEmpty: false } peer)
                return DescribeUnfencedPeer(context.Configuration.NameOf(peer.Lowest));
            if (_history is null || _writer is not null) return "a quorum has not answered";
            if (_awaitedCallId is not null || _memberPreflightCheck is { IsFinished: false })
                return "the file or its agents are still being checked";
            if (_learnerCheck is { IsFinished: false }) return "a new node has not answered all members";
            return "not all members run the last change yet";
        }
    }

    /// <summary>Whether a call, a command, a check on other nodes, or the follower must finish first.</summary>
    private bool IsWaiting =>
        _awaitedCallId is not null || _writer is not null || !follower.IsIdleOrAwaitingRemoval || _isReadingAttributes
        || _learnerCheck is { IsFinished: false } || _memberPreflightCheck is { IsFinished: false };

    public void Begin(Effects effects)
    {
        StartCall(new ParseFile(context.NextId(), request.File, request.By), effects);
        if (_canCommit) ReadHistory(effects);
        else _history = new RevisionEntries();
    }

    public void StepPeerChecks(in Input input, Effects effects)
    {
        _memberPreflightCheck?.Step(input, effects);
        _learnerCheck?.Handle(input.Event);
    }

    public void OnReply(Reply reply, Effects effects)
    {
        if (reply.Id != _awaitedCallId) return;
        _awaitedCallId = null;
        switch (reply)
        {
            case ChangeInspected inspected:
                _inspection = inspected;
                break;
            case FileEdited { Error: not "" and var error }:
                Refuse(ChangeOutcome.Invalid, error);
                break;
            // Copying the modes has changed the file, so it must be parsed again.
            case FileEdited edited when edited.Content != request.File:
                _file = null;
                StartCall(new ParseFile(context.NextId(), edited.Content, request.By), effects);
                break;
            // The requested file is parsed already, so this reply is about the last unapplied revision.
            case FileParsed parsed when _file is not null:
                _unappliedRevisions[^1] = (_unappliedRevisions[^1].Number, parsed.File);
                break;
            case FileParsed parsed:
                _file = parsed.File;
                _objections = [.. parsed.Errors.Select(error => new Objection(error))];
                if (_file is null) Decide(ChangeOutcome.Invalid);
                break;
        }
    }

    /// <summary>
    /// Handles the result of reading the attributes, reading the history, or one write. After writing revision 0 (see
    /// <c>Commit</c>), the attempt reads the history again to write the requested file.
    /// </summary>
    public void OnCommandDone(ComponentCommandDone done, Effects effects)
    {
        if (_isReadingAttributes) OnAttributesRead(done);
        else if (_writer is { } writer) OnWriteDone(writer, done, effects);
        else OnHistoryRead(done, effects);
    }

    /// <summary>
    /// Takes the next step, unless the attempt has ended or waits for something. It first parses the committed
    /// revisions that this node does not run, then validates the file and commits it.
    /// </summary>
    public void Advance(Effects effects)
    {
        if (Answer is not null || IsInvalidated || MayHaveCommitted) return;
        var hasViewChanged = _canCommit && context.View?.Id != _view;
        var hasConfigurationChanged =
            _checkedAgainstConfiguration is not null
                && !ReferenceEquals(_checkedAgainstConfiguration, context.Configuration);
        IsInvalidated = hasViewChanged || hasConfigurationChanged;
        if (IsInvalidated || IsWaiting) return;
        if (_file is not { } file || follower.RunningFile is not { } running) return;
        if (MustWaitForModeCopy(running, file, effects)) return;
        if (_history is not { } history)
        {
            // The history has not arrived. In a two-node cluster it cannot arrive until the lost peer is fenced.
            OfferDeviceCorrection(running, file, effects);
            return;
        }

        // Parse the committed revisions that this node does not run, one for each call of this method.
        _checkedAgainstConfiguration = context.Configuration;
        var lastParsedRevision = _unappliedRevisions.Count > 0 ? _unappliedRevisions[^1].Number : context.Revision;
        // Zero means that the history has no later revision.
        var nextRevision = history.Numbers.FirstOrDefault(each => each > lastParsedRevision);
        var hasUnparsedRevision = nextRevision > 0;
        if (hasUnparsedRevision)
        {
            _unappliedRevisions.Add((nextRevision, null));
            StartCall(new ParseRevision(context.NextId(), history.Read(nextRevision)), effects);
            return;
        }

        // A file that equals the newest revision needs no commit.
        var (newestNumber, newestFile) = GetNewestValidRevision(running);
        if (_canCommit && newestFile?.Content == file.Content)
        {
            Decide(ChangeOutcome.Unchanged, newestNumber);
            return;
        }

        if (!CheckExpectedRevision()) return;
        if (MustWaitForVotes(file) || MustWaitForPruning(file)) return;
        if (TryPassChecks(running, file, effects)) Commit(running, file, history, effects);
    }

    /// <summary>
    /// Asks for the modes that were set by command to be copied into the file, and returns true if the attempt must
    /// wait for the copy. Otherwise a nightly run of configuration management could arm fencing in the middle of
    /// planned work.
    /// </summary>
    private bool MustWaitForModeCopy(ParsedFile running, ParsedFile file, Effects effects)
    {
        if (_hasRequestedModeCopy || !(running.HasCommandedModes || file.HasCommandedModes)) return false;
        _hasRequestedModeCopy = true;
        _checkedAgainstConfiguration = context.Configuration;
        StartCall(new KeepModes(context.NextId(), file.Content, running.Content), effects);
        return true;
    }

    private string DescribeUnfencedPeer(string peer) =>
        $"one node of a pair commits nothing until the other is off, and '{peer}' is not fenced"
        + (DeviceCorrectedConfiguration is null ? "" : " with these settings either")
        + (context.Configuration.Properties.MaintenanceMode
            ? $"; run: ocf fence {peer}; if that fails,"
            : "; see 'ocf fence history', or")
        + $" switch it off and run: ocf fence confirm {peer}";

    /// <summary>
    /// Offers the requested file's fence device settings to fencing, while this node of a two-node cluster waits for
    /// its peer to be fenced. The node commits nothing until then, so a wrong password for the device could otherwise
    /// never be corrected. Once the peer is fenced, the history can be read, and the file is validated again.
    /// </summary>
    private void OfferDeviceCorrection(ParsedFile running, ParsedFile file, Effects effects)
    {
        if (DeviceCorrectedConfiguration is not null || context.UnfencedPeer.IsEmpty) return;
        if (DeviceCorrection.ApplyCorrections(context.Configuration, file.Cluster) is not { } corrected) return;
        _checkedAgainstConfiguration = context.Configuration;
        if (CheckExpectedRevision() && TryPassChecks(running, file, effects)) DeviceCorrectedConfiguration = corrected;
    }

    /// <summary>
    /// Returns true if the node runs the revision that the request expects, and otherwise refuses the request.
    /// </summary>
    private bool CheckExpectedRevision()
    {
        if (!_canCommit || request.Expected is not { } expected || expected == context.Revision) return true;
        Refuse(
            ChangeOutcome.Outdated,
            $"the file was made from revision {expected}, and this node runs revision {context.Revision}");
        return false;
    }

    /// <summary>
    /// Runs the next outstanding check: the inspection, the reading of attributes, the rules, the preflight check on
    /// the members, and the check of new nodes. Returns true once all have passed.
    /// </summary>
    /// <returns>False if the request has been decided, or is waiting for an answer.</returns>
    private bool TryPassChecks(ParsedFile running, ParsedFile file, Effects effects)
    {
        if (GetOrStartInspection(running, file, effects) is not { } inspected) return false;
        _renameRules ??= new RenameRules(context, file.Cluster);
        _isReadingAttributes = _canCommit && _history is not null && _renameRules.NeedsAttributes;
        if (_isReadingAttributes)
        {
            // A command without actions only reads the entries under the prefix.
            effects.Raise(new ComponentCommand(StateCommand.Nothing, this, AttributeName.Prefix));
            return false;
        }

        Validate(running, file, inspected);
        // Ask the members only if no objection is final. That ensures that the file includes all members, and that it
        // fits into the messages of the preflight check.
        if (_canCommit && _memberPreflightCheck is null && _objections.TrueForAll(each => each.CanBeForced))
        {
            _memberPreflightCheck = new MemberPreflightCheck(context, file);
            _memberPreflightCheck.Begin(request.Timeout, effects);
            return false;
        }

        DecideIfRefusedOrDryRun(inspected);
        if (Answer is not null) return false;

        // If the file adds nodes, check that each of them reaches all members.
        var addsNodes = !context.Configuration.AllNodes.Contains(file.Cluster.AllNodes);
        var needsLearnerCheck = _learnerCheck is null && context.Level >= FeatureLevel.Stages && addsNodes;
        if (!needsLearnerCheck) return true;
        _learnerCheck = new LearnerConnectivityCheck(context, stages, file.Cluster);
        _learnerCheck.Begin(request.Timeout, effects);
        return false;
    }

    /// <summary>
    /// Returns the newest revision that is a valid cluster file. The file is null if that is this node's own revision,
    /// but the node has started with a different file, for example one that was edited by hand.
    /// </summary>
    private (ulong Number, ParsedFile? File) GetNewestValidRevision(ParsedFile running)
    {
        var lastUnapplied = _unappliedRevisions.FindLast(each => each.File is not null);
        if (lastUnapplied.File is not null) return lastUnapplied;
        // A revision with a number but no text means that the node runs a file other than that revision's.
        var runsOtherFile = context.Configuration.Agreed is { Number: > 0, Text: "" };
        return (context.Revision, runsOtherFile ? null : running);
    }

    /// <summary>
    /// Whether a change of votes must wait until the view uses the running configuration's votes. The safety rules
    /// compare only the old and new votes, and would miss a view that still uses a third set.
    /// </summary>
    private bool MustWaitForVotes(ParsedFile file)
    {
        if (!_canCommit || !VoteChange.IsBetween(context.Configuration, file.Cluster)) return false;
        var viewVotesHash = context.View?.Votes;
        if (viewVotesHash == VoteChange.HashOf(context.Configuration)) return false;
        // After a single node has added another, its view keeps the previous votes until the added node joins. It must
        // be able to revert the addition meanwhile.
        var revertsToSingleNode =
            file.Cluster.MemberNodes.Count <= 1 && viewVotesHash == VoteChange.HashOf(file.Cluster);
        return !revertsToSingleNode;
    }

    /// <summary>
    /// Whether the change must wait until obsolete operator commands ("decisions") are pruned. For example, a revision
    /// deletes a disabled resource. The coordinator drops the disable command only once all members run that revision.
    /// If this change created a resource or node of the same name before then, the command would apply to it
    /// (scenario `a-resource-that-is-created-again-is-not-disabled`).
    /// </summary>
    private bool MustWaitForPruning(ParsedFile file) =>
        _canCommit && !request.IsDryRun && context.Decisions is { } decisionLog
        && OperatorStateLog.ReadState(decisionLog)?.WouldReviveDecision(context.Configuration, file.Cluster) == true;

    /// <summary>
    /// Returns the result of checking the agents' parameters and the peers' keys, or starts that check and returns
    /// null.
    /// </summary>
    private ChangeInspected? GetOrStartInspection(ParsedFile running, ParsedFile file, Effects effects)
    {
        if (_inspection is not null) return _inspection;
        var resources =
            request.SkipsAgents ? [] : ChangeRules.FindRedefinedResources(context.Configuration, file.Cluster);
        var remainingKeyIndex = ChangeRules.FindRemainingKeyIndex(running, file);
        // With nothing to inspect, the result is empty and needs no call.
        if (resources.Count == 0 && remainingKeyIndex is null)
            return new ChangeInspected(Id: 0, ParameterErrors: [], NodeSet.Empty);
        StartCall(new InspectChange(context.NextId(), resources, remainingKeyIndex), effects);
        return null;
    }

    /// <summary>Collects the objections of all rules and checks in <c>_objections</c>.</summary>
    private void Validate(ParsedFile running, ParsedFile file, ChangeInspected inspected)
    {
        var rules = new ChangeRules(context, file.Cluster)
        {
            // A dry run of a removal runs while the node is still a member. The real removal makes it leave first.
            MembersLeaveFirst = request is { IsProcedureStep: true, IsDryRun: true },
        };
        _settingsRequiringRestart = context.GetSettingsRequiringRestart(file.Cluster);
        _objections =
        [
            .. rules.FindObjections(), .. rules.CheckSize(file.Text),
            .. rules.CheckKeys(running, file, inspected.WithoutKey),
            .. _unappliedRevisions.SelectMany(
                each => rules.CheckAgainstUnappliedRevision(each.Number, each.File?.Cluster)),
            .. inspected.ParameterErrors.Select(error => new Objection(error, CanBeForced: true)),
            .. _memberPreflightCheck?.Objections ?? [], .. _renameRules?.FindObjections() ?? [],
            .. _learnerCheck?.FindObjections(!request.IsProcedureStep) ?? [],
            .. context.Level >= FeatureLevel.Tombstones ? Tombstones.FindObjections(stages, file.Cluster) : [],
            .. context.Level >= FeatureLevel.Tombstones
                ? Tombstones.FindKeyObjections(stages, running, file, _memberPreflightCheck?.LocalResult)
                : [],
        ];
        var (newestNumber, newestFile) = GetNewestValidRevision(running);
        if (newestFile?.Content != running.Content)
            _objections.Add(new Objection(
                $"this node does not run change {newestNumber}, which this file would replace: "
                + (follower.LagReason ?? "its cluster file was edited, or it could not start with that change"),
                CanBeForced: !request.IsProcedureStep));

        // --force overrides all forcible objections at once. The operator may be using it for another objection, or for
        // a procedure of several steps. Then the objection "quorum would be lost" must not be overridden unnoticed.
        var mayForceSomethingElse = request.IsProcedureStep || _objections.Count(each => each.CanBeForced) > 1;
        if (!mayForceSomethingElse) return;
        _objections = _objections.ConvertAll(
            each => each == rules.QuorumLossObjection ? each with { CanBeForced = false } : each);
    }

    /// <summary>Decides the request if it must be refused or is a dry run. Otherwise it may be committed.</summary>
    private void DecideIfRefusedOrDryRun(ChangeInspected inspected)
    {
        if (!_canCommit)
            Refuse(ChangeOutcome.Unavailable, context is { IsQuorate: true, Level: < FeatureLevel.ReplicatedState }
                ? "changes need protocol level 2; upgrade all nodes"
                : "this node has no quorum, so nothing can be agreed on");
        else if (inspected.ParameterErrors.Count > 0 && !request.IsForced) Decide(ChangeOutcome.Invalid);
        else if (_objections.Exists(each => !request.IsForced || !each.CanBeForced)) Decide(ChangeOutcome.Refused);
        else if (request.IsDryRun) Decide(ChangeOutcome.Acceptable);
    }

    private void Commit(ParsedFile running, ParsedFile file, RevisionEntries history, Effects effects)
    {
        // Before the first change, the running file is saved as revision 0, so that a rollback can return to it. No
        // node applies that revision.
        var savesRunningFile =
            !history.Numbers.Any() && running.Text.Length <= RevisionEntries.GetMaxTextLength(context.Level);
        if (savesRunningFile)
        {
            _writer = new RevisionWriter(
                new AgreedText(Number: 0, running.Text), history, request.Author, preparations: null);
        }
        else
        {
            // The preparatory commands are written before the revision itself.
            var number = Math.Max(context.Revision, history.GetHighestPossibleNumber(_historyStateRevision)) + 1;
            var preparations = _renameRules?.GetPreparatoryCommands(number)
                .Concat(stages.GetPreparatoryCommands(file, number));
            _writer = new RevisionWriter(new AgreedText(number, file.Text), history, request.Author, preparations);
        }

        WriteNextCommand(_writer, effects);
    }

    private void OnWriteDone(RevisionWriter writer, ComponentCommandDone done, Effects effects)
    {
        if (done.Result.Outcome is StateOutcome.Full or StateOutcome.Held)
            Refuse(ChangeOutcome.Refused, "the replicated state has no room for it; see 'ocf state list'");
        // If the writer cannot go on after this result, the request gets a new attempt.
        else if (!writer.TryAdvance(done)) IsInvalidated = true;
        else if (!writer.IsCommitted) WriteNextCommand(writer, effects);
        else if (writer.Revision.Number > 0) Decide(ChangeOutcome.Committed, writer.Revision.Number);
        else ReadHistory(effects); // Only revision 0 is written so far. The requested file follows.
    }

    /// <summary>
    /// Reads the revision history through the log, so that it includes every revision committed before the request.
    /// </summary>
    private void ReadHistory(Effects effects)
    {
        _history = null;
        _writer = null;
        effects.Raise(new ComponentCommand(StateCommand.Nothing, this, ConfigurationChanges.Prefix));
    }

    /// <summary>
    /// Stores the history, or reads it again if the outcome is unknown: a node that has fetched a snapshot meanwhile
    /// does not learn at which revision it read.
    /// </summary>
    private void OnHistoryRead(ComponentCommandDone done, Effects effects)
    {
        _historyStateRevision = done.Result.Revision;
        if (done.Result.Outcome == StateOutcome.Unknown) ReadHistory(effects);
        else _history = RevisionEntries.FromEntries(GetReadEntries(done));
    }

    private void OnAttributesRead(ComponentCommandDone done)
    {
        _isReadingAttributes = false;
        if (_renameRules is not null) _renameRules.Attributes = [.. GetReadEntries(done)];
    }

    private static IEnumerable<ClusterEntry> GetReadEntries(ComponentCommandDone done) =>
        done.Seen.Select(entry => new ClusterEntry(entry.Key, entry.Value, entry.Changed));

    private void WriteNextCommand(RevisionWriter writer, Effects effects) =>
        effects.Raise(writer.CreateNextCommand(this) with { OnlyIn = _view });

    private void StartCall(ConfigurationCall call, Effects effects)
    {
        _awaitedCallId = call.Id;
        effects.Ask(call);
    }

    private void Refuse(ChangeOutcome outcome, string reason)
    {
        _objections.Insert(0, new Objection(reason));
        Decide(outcome);
    }

    /// <summary>Sets the answer. Its lists are truncated, so the objections that cannot be forced come first.</summary>
    private void Decide(ChangeOutcome outcome, ulong? revision = null) => Answer = new ChangeDecided(
        outcome, revision ?? context.Revision,
        [.. _objections.OrderBy(each => each.CanBeForced).Take(ChangeDecided.MaxListed)],
        [.. _settingsRequiringRestart.Take(ChangeDecided.MaxListed)],
        [.. _inspection?.Reloadable.Take(ChangeDecided.MaxReloadable) ?? []]);
}
