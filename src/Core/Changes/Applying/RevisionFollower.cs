using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// Brings this node to the newest committed revision that it can run: parses the revision, prepares the machine, waits
/// for removed nodes to be off, and installs it either live or by a restart. A node that was away learns of many
/// revisions at once and skips the earlier ones, which may not even include this node. The follower asks its host to
/// do all parsing and file access, and at most one such call is in progress at a time.
/// </summary>
/// <remarks>
/// A revision passes the phases <c>Parsing</c>, <c>Preparing</c>, <c>AwaitingRemoval</c> (only while a removed node may
/// still run), <c>AwaitingPeers</c> (only before a restart or a dropped key) and <c>Installing</c>. <c>Reading</c>
/// precedes them once per incarnation. Each reply returns the follower to <c>Idle</c>, and unless the reply's handler
/// starts the next phase, <see cref="Advance"/> does. A revision that fails is skipped, so that the newest earlier one
/// is tried.
/// <para>
/// This folder applies committed revisions on each node. <c>RevisionFollower</c> installs them, once
/// <c>RemovalGuard</c> allows the removal of any nodes. <c>KeyStepRelay</c> forwards the steps of a key rotation, and
/// <c>ChangeContext</c> holds what these classes know of the cluster.
/// </para>
/// </remarks>
internal sealed class RevisionFollower(ChangeContext context, RemovalGuard removalGuard)
{
    private const int MaxPending = 20;

    /// <summary>
    /// How often a failed revision is retried. An administrator may meanwhile supply a missing key or address, or free
    /// disk space.
    /// </summary>
    public static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);

    // The committed revisions that are not applied yet, oldest first, and the one being worked on.
    private readonly List<Pending> _pending = [];
    private Pending? _current;
    private Phase _phase;

    // Whether the current revision can be applied without a restart.
    private bool _canApplyLive;

    // The id of the call or timer that ends the current phase.
    private long _phaseEndId;

    // The id of the timer after which failed revisions are retried.
    private long _retryTimerId;

    private enum Phase
    {
        Idle,

        /// <summary>Reading the file that the node started with.</summary>
        Reading,
        Parsing,

        /// <summary>Loading the revision's keys and trying its addresses.</summary>
        Preparing,

        /// <summary>Waiting until the nodes that the revision removes are off.</summary>
        AwaitingRemoval,

        /// <summary>Waiting for one token timeout, so that the peers learn of the commit.</summary>
        AwaitingPeers,

        /// <summary>Writing the cluster file, and switching to the revision.</summary>
        Installing,
    }

    /// <summary>The file that the node runs; null until something has needed it.</summary>
    public ParsedFile? RunningFile { get; private set; }

    /// <summary>The revision of the running file.</summary>
    public AgreedText RunningRevision { get; private set; } = context.Configuration.Agreed;

    /// <summary>The newest revision that this node knows.</summary>
    public ulong NewestRevision => _pending.LastOrDefault()?.Revision.Number ?? context.Revision;

    /// <summary>Whether the node has applied everything that it can apply without waiting for other nodes.</summary>
    public bool IsIdleOrAwaitingRemoval => _phase is Phase.Idle or Phase.AwaitingRemoval;

    public bool IsAwaitingRemoval => _phase == Phase.AwaitingRemoval;

    /// <summary>The nodes that a committed revision removes, while it waits for them to leave.</summary>
    public NodeSet AwaitedRemovals => IsAwaitingRemoval && _current is { File: { } file }
        ? context.Configuration.AllNodes - file.Cluster.AllNodes
        : NodeSet.Empty;

    /// <summary>Why the node does not run the newest revision that it knows; null if it does, or is about to.</summary>
    public string? LagReason => _phase == Phase.AwaitingRemoval && _current is { File: { } file } waiting
        ? $"{waiting} waits until these nodes have left or are off: "
            + string.Join(", ", context.Configuration.Names.Except(file.Cluster.Names))
        : _pending.LastOrDefault()?.ErrorMessage;

    /// <summary>
    /// Why the machine cannot run the newest revision. Null if nothing failed, or if that revision does not include
    /// this node.
    /// </summary>
    public string? FailureReason =>
        _phase != Phase.AwaitingRemoval && _pending is [.., { ExcludesThisNode: false } last]
            ? last.FailureCause
            : null;

    /// <summary>
    /// The id of the pending call that reads keys or writes the file, and so may hang; zero if there is none.
    /// </summary>
    public long PendingFileCallId => _phase is Phase.Preparing or Phase.Installing ? _phaseEndId : 0;

    /// <summary>Whether the newest revision leaves some node of the view with none of its current addresses.</summary>
    public bool ChangesAddresses
    {
        get
        {
            if (_pending is not [.., { File: { } newestFile }]) return false;
            var next = newestFile.Cluster;
            var stayingNodes = context.PresentNodes & next.AllNodes;
            var nodesWithNewAddress = stayingNodes.Where(
                node => HasAddressChanged(context.Configuration.Nodes[node.Index], next.Nodes[node.Index]));
            return !nodesWithNewAddress.IsEmpty;
        }
    }

    /// <summary>
    /// Whether the node can run neither that revision nor a later one. A revision that is still pending while the
    /// follower is idle has failed.
    /// </summary>
    public bool HasFailedToApply(ulong number) =>
        _phase == Phase.Idle && _pending is [.., var last] && last.Revision.Number >= number;

    public void OnRevisionCommitted(ConfigurationAgreed agreed)
    {
        Invariant.That(agreed.Number >= context.Revision);
        _pending.Add(new Pending(new AgreedText(agreed.Number, agreed.Text)));
        if (_pending.Count > MaxPending) _pending.RemoveAt(0);
    }

    public void OnReply(Reply reply, Effects effects)
    {
        if (reply.Id != _phaseEndId) return;
        _phase = Phase.Idle;
        switch (reply, _current)
        {
            // Without a current revision, the reply is the file that the node started with.
            case (FileParsed parsed, null):
                Invariant.That(RunningFile is null && parsed.File is not null);
                RunningFile = parsed.File;
                break;
            case (FileParsed parsed, { } current):
                if (FindRejectionReason(parsed) is { } reason) MarkFailed(current, reason, effects);
                else current.File = parsed.File;
                // A valid file that was rejected is that of another cluster, or lacks this node.
                current.ExcludesThisNode = parsed.File is not null && current.File is null;
                break;
            case (RevisionPrepared prepared, { File: { } file } current):
                if (prepared.Error != "") MarkFailed(current, prepared.Error, effects);
                // If the target has changed meanwhile, Advance starts over with the new one.
                else if (current == FindTargetRevision()) OnPrepared(current, file, prepared.KeepsKey, effects);
                break;
            case (RevisionInstalled { Error: "" }, { } current):
                Invariant.That(context.Revision == current.Revision.Number);
                RunningFile = current.File;
                RunningRevision = current.Revision;
                _pending.RemoveRange(0, _pending.IndexOf(current) + 1);
                break;
            case (RevisionInstalled failed, { } current):
                removalGuard.ReadmitDismissedNodes(effects);
                MarkFailed(current, failed.Error, effects);
                break;
        }
    }

    public void OnTimer(long id, Effects effects)
    {
        // Retry the revisions that failed after parsing. Those without a usable file stay skipped.
        if (id == _retryTimerId)
        {
            foreach (var each in _pending)
                if (each.File is not null) each.IsSkipped = false;
        }

        if (id != _phaseEndId || _current is not { File: { } file } current) return;
        if (_phase == Phase.AwaitingPeers)
        {
            Install(current, file, effects);
            return;
        }

        // The phase is AwaitingRemoval, which repeats its messages each time the timer fires.
        // Ask again for proof that the removed nodes are off, restart the timer, and notify those nodes.
        AwaitRemoval(file, effects);
        removalGuard.NotifyRemovedNodes(current.Revision.Number, effects);
    }

    /// <summary>Starts or continues the work on the newest revision that has not failed.</summary>
    /// <param name="needsFile">A client waits for <see cref="RunningFile"/>.</param>
    public void Advance(bool needsFile, Effects effects)
    {
        // In any other phase a call to the host is in progress, and its reply must come first.
        if (_phase is not (Phase.Idle or Phase.AwaitingRemoval or Phase.AwaitingPeers)) return;
        var target = FindTargetRevision();
        if (RunningFile is null && (needsFile || target is not null))
        {
            // First read the file that the node started with, to which a revision is compared.
            effects.Ask(new ReadStartFile(EnterPhase(Phase.Reading)));
        }
        else if (_phase == Phase.Idle || target != _current)
        {
            // Start on the target, and abandon any wait for an earlier revision.
            _current = target;
            _phase = Phase.Idle;
            _phaseEndId = 0;
            if (target is not null) BeginApplying(target, effects);
        }
        else if (_phase == Phase.AwaitingRemoval && target is { File: { } file })
        {
            // The removed nodes may be off by now.
            TryStartInstall(target, file, effects);
        }
    }

    /// <summary>Whether the node gets another port, or keeps none of its addresses.</summary>
    private static bool HasAddressChanged(NodeConfiguration current, NodeConfiguration next) =>
        current.Address != "" && (current.Port != next.Port || !current.Addresses.Any(next.Addresses.Contains));

    /// <summary>
    /// Returns the settings whose old values a node must never use again after a change, not even briefly after a
    /// restart. A revision that changes one of them must be written to the cluster file at once.
    /// </summary>
    private static IEnumerable<Setting> GetSettingsNeedingImmediateWrite(ClusterConfiguration cluster) =>
        SettingList.Of(cluster).All.Where(each => each.Path.Split('.')[0]
            is "nodes" or "networks" or "quorum" or "timing" or "tickets" or "fencing" or "fencing-topology");

    private Pending? FindTargetRevision() => _pending.FindLast(each => !each.IsSkipped);

    /// <summary>Enters the phase, and returns the id for the call or timer that will end it.</summary>
    private long EnterPhase(Phase phase)
    {
        _phase = phase;
        _phaseEndId = context.NextId();
        return _phaseEndId;
    }

    private void BeginApplying(Pending target, Effects effects)
    {
        if (target.File is not { } file)
        {
            effects.Ask(new ParseRevision(EnterPhase(Phase.Parsing), target.Revision));
            return;
        }

        _canApplyLive = context.GetSettingsRequiringRestart(file.Cluster).Count == 0;
        effects.Ask(new PrepareRevision(EnterPhase(Phase.Preparing), file, _canApplyLive));
    }

    /// <summary>Returns why the parsed file does not apply to this node, or null if it does.</summary>
    private string? FindRejectionReason(FileParsed parsed)
    {
        var name = context.Configuration.NameOf(context.Self);
        if (parsed.File?.Cluster is not { } next) return parsed.Errors[0];
        if (next.Name != context.Configuration.Name) return $"it is that of the cluster {next.Name}";
        return next.FindNode(name) == context.Self ? null : $"it has no node '{name}' with number {context.Self.Index}";
    }

    private void OnPrepared(Pending current, ParsedFile file, bool keepsKey, Effects effects)
    {
        // A remote node may have been detached during the preparation, which can make a restart necessary.
        if (context.IsRemote) _canApplyLive &= context.GetSettingsRequiringRestart(file.Cluster).Count == 0;
        // The progress message names the settings that cause a restart. If no setting so far needs one, then only a
        // changed key still can, so the cause is "key-file". The text is unused if the change stays live.
        var restartCauses =
            _canApplyLive ? "key-file" : string.Join(", ", context.GetSettingsRequiringRestart(file.Cluster));
        // The sessions with the peers survive only if their key stays valid.
        _canApplyLive &= keepsKey;
        var action =
            _canApplyLive ? "applies it and goes on" : $"starts again with it, for {restartCauses}; resources go on";
        effects.Raise(new RevisionProgress($"{current}, by {file.By}: this node {action}"));
        if (TryStartInstall(current, file, effects)) return;
        AwaitRemoval(file, effects);
        effects.Raise(new RevisionProgress($"{LagReason}"));
    }

    private void AwaitRemoval(ParsedFile file, Effects effects)
    {
        removalGuard.RequestProofs(file.Cluster, effects);
        effects.After(context.Configuration.Timing.Token, new ChangeTimer(EnterPhase(Phase.AwaitingRemoval)));
    }

    /// <summary>
    /// Installs the revision, or starts the wait for peers that precedes that. Returns false while a removed node may
    /// still run.
    /// </summary>
    private bool TryStartInstall(Pending current, ParsedFile file, Effects effects)
    {
        Invariant.That(RunningFile is not null);
        if (!removalGuard.TryDismiss(file.Cluster, effects)) return false;
        // The view may have changed during the wait.
        if (_phase == Phase.AwaitingRemoval)
            _canApplyLive &= context.GetSettingsRequiringRestart(file.Cluster).Count == 0;
        var keepsContactWithPeers = _canApplyLive && RunningFile.KeyFiles.All(file.KeyFiles.Contains);
        if (keepsContactWithPeers)
        {
            Install(current, file, effects);
            return true;
        }

        // Wait first, because a restart or a dropped key breaks contact with peers that have not yet learnt of the
        // commit.
        if (!_canApplyLive) effects.Raise(new RestartAnnounced());
        effects.After(context.Configuration.Timing.Token, new ChangeTimer(EnterPhase(Phase.AwaitingPeers)));
        return true;
    }

    private void Install(Pending current, ParsedFile file, Effects effects)
    {
        var next = file.Cluster with
        {
            Agreed = current.Revision with { IsNew = true },
            // A live change keeps the plug-ins that this incarnation has already loaded.
            Components = _canApplyLive ? context.Configuration.Components : file.Cluster.Components,
        };
        // Writing the cluster file may be postponed, so that a full disk does not block the change
        // (scenario `a-change-needs-no-space-for-the-cluster-file`). A node that then restarts with the previous file
        // finds the revision in its store, and applies it again. But it briefly runs the previous settings, so the
        // write must not be postponed if votes, devices, addresses or keys change.
        var keepsAllKeys = RunningFile is { } running && running.KeyFiles.SequenceEqual(file.KeyFiles);
        var mayWriteLater = _canApplyLive && keepsAllKeys
            && GetSettingsNeedingImmediateWrite(context.Configuration)
                .SequenceEqual(GetSettingsNeedingImmediateWrite(next));
        effects.Ask(new InstallRevision(
            EnterPhase(Phase.Installing), file, next, _canApplyLive) { MayWriteLater = mayWriteLater });
    }

    private void MarkFailed(Pending failed, string reason, Effects effects)
    {
        var isNewCause = reason != failed.FailureCause;
        failed.FailureCause = reason;
        failed.IsSkipped = true;
        if (isNewCause) effects.Raise(new RevisionProgress($"{failed.ErrorMessage}", IsError: true));
        // Schedule no retry if parsing has failed or rejected the file, because the result would be the same.
        if (failed.File is null) return;
        _retryTimerId = context.NextId();
        effects.After(RetryInterval, new ChangeTimer(_retryTimerId));
    }

    /// <summary>A committed revision that this node has not applied yet.</summary>
    private sealed class Pending(AgreedText revision)
    {
        public AgreedText Revision => revision;

        /// <summary>The parsed file; null until it is parsed, or if it is invalid or not meant for this node.</summary>
        public ParsedFile? File { get; set; }

        /// <summary>Why the last attempt to apply the revision failed, or null.</summary>
        public string? FailureCause { get; set; }

        public string? ErrorMessage =>
            FailureCause is null ? null : $"this node cannot run {this}, and goes on with the last one: {FailureCause}";

        /// <summary>
        /// Whether the revision does not include this node, which may be waiting for a later revision that adds it.
        /// </summary>
        public bool ExcludesThisNode { get; set; }

        /// <summary>Whether the revision has failed, and is passed over until a retry.</summary>
        public bool IsSkipped { get; set; }

        public override string ToString() => $"change {revision.Number} of the configuration";
    }
}
