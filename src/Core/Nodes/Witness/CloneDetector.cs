using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Distinguishes, at an arbiter, the nodes of one cluster from their clones. A clone has all of the original's stored
/// data, so it looks like a restart, except that the older process keeps polling. This state is volatile, and can only
/// withhold a vote.
/// </summary>
internal sealed class CloneDetector
{
    /// <summary>Once the original has been silent for this long, the clone counts as its successor.</summary>
    public static readonly TimeSpan SuccessionDelay = TimeSpan.FromMinutes(1);

    // The most processes remembered for one node. The one that was heard longest ago is evicted.
    private const int MaxProcessesPerNode = 4;

    private readonly List<Process> _processes = [];

    /// <summary>Returns the nodes that have a known clone with an unexpired lease.</summary>
    public NodeSet GetClonedNodes(Instant now) => _processes.Where(each => each.IsClone && now < each.ExpiresAt)
        .Aggregate(NodeSet.Empty, (all, each) => all + each.Node);

    public void OnDisconnected(NodeId node)
    {
        foreach (var each in _processes.Where(each => each.Node == node)) each.ExpiresAt = default;
    }

    /// <summary>Records a poll, and checks whether its process is the legitimate one for its node.</summary>
    /// <returns>The refusal if it is not; otherwise the id of a rival process, or zero.</returns>
    public (VoteOutcome? Refusal, ulong Rival) OnPoll(Instant now, NodeId node, VotePoll poll)
    {
        // A node of release 0.2.0 sends no process id, so its clones cannot be detected.
        if (poll.Report.Provenance is not { Process: not 0 and var id }) return (null, 0);
        var sender = _processes.Find(each => each.Node == node && each.Id == id)
            ?? AddProcess(new Process(node, id, now - TimeSpan.FromMilliseconds(poll.AgeMs)));
        sender.Report = poll.Report;
        sender.LastPollAt = now;
        sender.ExpiresAt = now + TimeSpan.FromMilliseconds(poll.Terms.LeaseMs);
        if (sender.IsClone && IsStillClone(now, sender, poll.Terms)) return (VoteOutcome.Copy, 0);
        sender.IsClone = false;

        var others = _processes.FindAll(each => each.Node == node && each != sender && !each.IsClone);

        // An older process of this node is still polling, so it is not yet known whether this one is a clone.
        if (others.Exists(each => each.StartedAt < sender.StartedAt && now < each.ExpiresAt))
            return (poll.Report.Claim is null ? VoteOutcome.Noted : VoteOutcome.Deferred, 0);

        // A poll names the rival that an earlier verdict reported. This process has thus outlived the start of that
        // younger one, which must be a clone.
        others.RemoveAll(each => each.StartedAt < sender.StartedAt);
        if (others.Find(each => each.Id == poll.Rival) is { } provenClone) provenClone.IsClone = true;
        return (null, others.Where(each => !each.IsClone).MaxBy(each => each.LastPollAt)?.Id ?? 0);
    }

    /// <summary>
    /// Whether a process still counts as a clone. It was misjudged if its rival has ended and the other nodes have
    /// quorum with it.
    /// </summary>
    private bool IsStillClone(Instant now, Process sender, VoteTerms terms)
    {
        var originals = _processes.FindAll(each => !each.IsClone && now - each.LastPollAt < SuccessionDelay);
        var timeout = TimeSpan.FromMilliseconds(terms.TimeoutMs);
        if (originals.Count == 0) return false;
        var isOriginalAlive = originals.Exists(each => each.Node == sender.Node && now - each.LastPollAt < timeout);
        if (isOriginalAlive) return true;
        return !originals.Exists(each => now < each.ExpiresAt && each.Report?.HasQuorumWith(sender.Report) == true);
    }

    private Process AddProcess(Process next)
    {
        var processesOfNode = _processes.FindAll(each => each.Node == next.Node);
        if (processesOfNode.Count == MaxProcessesPerNode
            && processesOfNode.MinBy(each => each.LastPollAt) is { } oldest) _processes.Remove(oldest);
        _processes.Add(next);
        return next;
    }

    /// <summary>One daemon process that has polled as a node.</summary>
    private sealed class Process(NodeId node, ulong id, Instant startedAt)
    {
        public NodeId Node => node;

        public ulong Id => id;

        public Instant StartedAt => startedAt;

        public PartitionReport? Report { get; set; }

        public Instant LastPollAt { get; set; }

        public Instant ExpiresAt { get; set; }

        public bool IsClone { get; set; }
    }
}
