using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Writes the node's "evidence" beside the cluster file: the cluster's id and generation, which show where the node
/// belonged if its data directory is lost. A failed write (a <see cref="KeepEvidence"/> call) is retried until it
/// succeeds, because a file system is often full or read-only for a while, and nothing else would write the evidence
/// before the next incarnation.
/// </summary>
internal sealed class EvidenceWriter(ChangeContext context)
{
    private const int MaxErrorLength = 300;

    private static readonly FindingKind ForeignRevisionFinding = new(
        "foreign-revision-kept",
        "cannot join the cluster, because it cannot drop change {revision} of another history from its files: "
        + "{error}. It tries again every 10 s",
        "make the folder of the cluster file writable");

    private static readonly FindingKind UnwrittenFinding = new(
        "cluster-id-unwritten",
        "cannot write the cluster's id beside the cluster file: {error}. It tries again every 10 s. Until then, an "
        + "empty data directory could make it create a second cluster, unless 'initial-cluster-state' is 'existing'",
        "make the folder of the cluster file writable");

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);

    // The call that has not succeeded yet, and the revision that the node ran when it was made.
    private (KeepEvidence Call, ulong Revision)? _pendingWrite;
    private long _retryTimerId;

    /// <summary>Null unless the last attempt has failed.</summary>
    public Finding? Failure { get; private set; }

    /// <summary>Starts writing the evidence, which is the cluster's id and generation.</summary>
    /// <param name="dropsRevision">
    /// Whether to also drop the revision in the node's files, because it is from another history.
    /// </param>
    public void StartWrite(Evidence evidence, bool dropsRevision, Effects effects)
    {
        var call = new KeepEvidence(context.NextId(), evidence) { DropsRevision = dropsRevision };
        _pendingWrite = (call, context.Revision);
        _retryTimerId = 0;
        effects.Ask(call);
    }

    public void OnWriteCompleted(EvidenceKept reply, Effects effects)
    {
        if (_pendingWrite is not var (call, revision) || call.Id != reply.Id) return;
        var error = reply.Error[..Math.Min(reply.Error.Length, MaxErrorLength)];
        Finding? failure = null;
        if (error != "")
            failure = call.DropsRevision ? ForeignRevisionFinding.Of($"{revision}", error) : UnwrittenFinding.Of(error);

        // Report only a change: a new or different failure, or the first success after a failure.
        if (failure != Failure)
            effects.Raise(failure is null
                ? new RevisionProgress("this node has now written the cluster's id beside the cluster file")
                : new RevisionProgress($"this node {failure.Text}", IsError: true));
        Failure = failure;
        if (failure is null)
        {
            _pendingWrite = null;
            return;
        }

        _retryTimerId = context.NextId();
        effects.After(RetryInterval, new ChangeTimer(_retryTimerId));
    }

    public void OnTimer(ChangeTimer timer, Effects effects)
    {
        if (timer.Id != _retryTimerId || _pendingWrite is not var (call, revision)) return;
        // Do not drop a revision that has arrived meanwhile, because it belongs to this cluster.
        StartWrite(call.Evidence, call.DropsRevision && revision == context.Revision, effects);
    }
}
