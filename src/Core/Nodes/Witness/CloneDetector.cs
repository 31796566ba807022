using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Distinguishes, at an arbiter, the nodes of one cluster from their clones. A clone has all of the original's stored
/// data, so it looks like a restart, except that the older process keeps polling. This state is volatile, and can only
/// withhold a vote.
/// </summary>
/// <remarks>
/// Suppose that an older process A and a younger process B poll as the same node:
/// <list type="number">
/// <item>While A's lease lasts, B's claims to the vote are deferred. Each poll renews the lease of its sender.</item>
/// <item>If A polls again, its answer names B as its rival. That poll alone proves nothing, because it may have been
/// sent before a restart and delayed.</item>
/// <item>If a later poll of A repeats B's id, both have run at the same time. B is then marked as a clone, and gets the
/// outcome <c>Copy</c> for as long as <see cref="IsStillClone"/> holds.</item>
/// </list>
/// </remarks>
internal sealed class CloneDetector
{
    /// <summary>Once the original has been silent for this long, the clone counts as its successor.</summary>
    public static readonly TimeSpan SuccessionDelay = TimeSpan.FromMinutes(1);

    // The most processes remembered for one node. The one that was heard longest ago is evicted.
    private const int MaxProcessesPerNode = 4;

    private readonly List<Process> _processes = [];

    /// <summary>Returns the nodes that have a known clone with an unexpired lease.</summary>
    public NodeSet GetClonedNodes(Instant now) =>
        _processes.Where(process => process.IsClone && now < process.ExpiresAt)
            .Aggregate(NodeSet.Empty, (all, process) => all + process.Node);

    /// <summary>Ends the leases of the node's processes.</summary>
    public void OnDisconnected(NodeId node)
    {
        foreach (var process in _processes.Where(process => process.Node == node)) process.ExpiresAt = default;
    }

    /// <summary>Records a poll, and checks whether its process is the legitimate one for its node.</summary>
    /// <returns>
    /// <c>Refusal</c> is the outcome for a process that may not vote, and otherwise null. <c>Rival</c> is the id of a
    /// younger process of the same node that is not yet proven to be a clone, or zero.
    /// </returns>
    public (VoteOutcome? Refusal, ulong Rival) OnPoll(Instant now, NodeId node, VotePoll poll)
    {
        // A node of release 0.2.0 sends no process id, so its clones cannot be detected.
        if (poll.Report.Provenance is not { Process: not 0 and var id }) return (Refusal: null, Rival: 0);
        var sender = _processes.Find(process => process.Node == node && process.Id == id)
            ?? AddProcess(new Process(node, id, now - TimeSpan.FromMilliseconds(poll.AgeMs)));
        sender.Report = poll.Report;
        sender.LastPollAt = now;
        sender.ExpiresAt = now + TimeSpan.FromMilliseconds(poll.Terms.LeaseMs);
        // Refuse a known clone, unless its mark has ended.
        if (sender.IsClone && IsStillClone(now, sender, poll.Terms)) return (VoteOutcome.Copy, 0);
        sender.IsClone = false;

        var otherProcesses =
            _processes.FindAll(process => process.Node == node && process != sender && !process.IsClone);

        // An older process of this node is still polling, so it is not yet known whether the sender is a clone. A poll
        // without a claim is merely acknowledged (Noted).
        if (otherProcesses.Exists(process => process.StartedAt < sender.StartedAt && now < process.ExpiresAt))
            return (poll.Report.Claim is null ? VoteOutcome.Noted : VoteOutcome.Deferred, 0);

        // From here on, keep only the younger processes, because only they can be clones of the sender. poll.Rival
        // repeats the id that an earlier answer gave the sender. If that id belongs to a younger process, the two have
        // run at the same time, so the younger process is a clone.
        otherProcesses.RemoveAll(process => process.StartedAt < sender.StartedAt);
        if (otherProcesses.Find(process => process.Id == poll.Rival) is { } provenClone) provenClone.IsClone = true;
        var latestRival = otherProcesses.Where(process => !process.IsClone).MaxBy(process => process.LastPollAt);
        return (null, latestRival?.Id ?? 0);
    }

    /// <summary>
    /// Whether a process that was marked as a clone still counts as one. An original is any process without that mark.
    /// The mark ends in two cases:
    /// <list type="bullet">
    /// <item>All originals have been silent for <see cref="SuccessionDelay"/>.</item>
    /// <item>The sender's own original has fallen silent, and another node's original reports a quorate view with the
    /// sender. The real cluster has then accepted the sender, so the mark was a mistake.</item>
    /// </list>
    /// </summary>
    private bool IsStillClone(Instant now, Process sender, VoteTerms terms)
    {
        var originals = _processes.FindAll(process => !process.IsClone && now - process.LastPollAt < SuccessionDelay);
        var timeout = TimeSpan.FromMilliseconds(terms.TimeoutMs);
        if (originals.Count == 0) return false;
        var isOriginalAlive =
            originals.Exists(process => process.Node == sender.Node && now - process.LastPollAt < timeout);
        if (isOriginalAlive) return true;
        var isAcceptedByOriginal =
            originals.Exists(
                process => now < process.ExpiresAt && process.Report?.HasQuorumWith(sender.Report) == true);
        return !isAcceptedByOriginal;
    }

    private Process AddProcess(Process next)
    {
        var processesOfNode = _processes.FindAll(process => process.Node == next.Node);
        if (processesOfNode.Count == MaxProcessesPerNode
            && processesOfNode.MinBy(process => process.LastPollAt) is { } oldest) _processes.Remove(oldest);
        _processes.Add(next);
        return next;
    }

    /// <summary>One daemon process that has polled as a node.</summary>
    private sealed class Process(NodeId node, ulong id, Instant startedAt)
    {
        public NodeId Node => node;

        public ulong Id => id;

        public Instant StartedAt => startedAt;

        /// <summary>The report in the last poll.</summary>
        public PartitionReport? Report { get; set; }

        public Instant LastPollAt { get; set; }

        /// <summary>When the lease of the last poll ends; the default instant once the node has disconnected.</summary>
        public Instant ExpiresAt { get; set; }

        /// <summary>Whether the process is proven to have run alongside an older one of the same node.</summary>
        public bool IsClone { get; set; }
    }
}
