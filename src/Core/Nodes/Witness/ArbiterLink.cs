using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// This node's link to an arbiter, which it polls for a vote. Polls overlap, so that a long round trip does not make
/// this node look dead.
/// </summary>
/// <remarks>
/// The arbiter also detects two kinds of duplicates. A clone (<c>Copy</c> in the protocol) is a second machine that
/// runs as the same node. A namesake is another cluster with the same name, such as a restored backup.
/// </remarks>
internal sealed class ArbiterLink(ArbiterAddress arbiter, Func<long> nextCallId) : IWitnessLink
{
    private static readonly FindingKind Unreachable = new(
        "arbiter-unreachable", "does not reach {arbiter}: {why}",
        "check the network, and see 'ocf arbiter status' there");

    private static readonly FindingKind MistakenForClone = new(
        "taken-for-clone",
        "gets no vote from {arbiter}, which takes it for a clone of a node that runs elsewhere; {remedy}",
        "stop this node or its duplicate");

    private static readonly FindingKind SharedWithClone = new(
        "arbiter-shared-with-clone", "shares {arbiter} with a clone of a node, which gets no vote; {remedy}",
        "'ocf arbiter status' shows its address");

    private static readonly FindingKind SharedWithNamesake = new(
        "arbiter-shared-with-namesake",
        "shares {arbiter} with another cluster of this name, such as a restored backup, and each has votes of its "
        + "own; {remedy}",
        "'ocf arbiter status' shows the addresses");

    // The calls whose replies are still of interest. A reply makes all earlier calls obsolete.
    private readonly List<long> _pendingCallIds = [];

    // The arbiter's latest verdict; null before the first, and after a failed call.
    private VoteVerdict? _lastVerdict;

    // Why the last call failed; empty if it did not.
    private string _fault = "";

    public string Name => $"the arbiter {arbiter.Host}";

    /// <summary>The arbiter's random identity; zero while there is no verdict.</summary>
    public ulong Identity => _lastVerdict?.Identity ?? 0;

    /// <summary>Whether the arbiter answers, and has room to serve this cluster.</summary>
    public bool IsReached => _lastVerdict is { Outcome: not VoteOutcome.Full };

    public bool IsDegraded => false;

    public IEnumerable<Finding> Findings => _fault != "" ? [Unreachable.Of(Name, _fault)] : CloneFindings;

    /// <summary>Warnings about clones, and about other clusters of this name, that use the same arbiter.</summary>
    private IEnumerable<Finding> CloneFindings => _lastVerdict switch
    {
        { Outcome: VoteOutcome.Copy } => [MistakenForClone.Of(Name)],
        { Namesakes: Namesakes.Copy } => [SharedWithClone.Of(Name)],
        { Namesakes: Namesakes.OtherCluster } => [SharedWithNamesake.Of(Name)],
        _ => [],
    };

    public bool CanVoteAs(ulong identity) => identity != 0 && identity == Identity;

    public void Poll(Instant now, VotePoll poll, Effects effects)
    {
        // An arbiter of release 0.2.0 shuts the original cluster out as soon as a restored one reports quorum. So a
        // restored cluster hides its quorum from an arbiter that may be that old, which is one that has not answered
        // or does not report namesakes. A cluster is restored if its generation is not the first, yet has no parent.
        var mayBeOldArbiter = _lastVerdict is null or { Namesakes: Namesakes.Unknown };
        var isRestoredAndQuorate =
            poll.Report is { State: PartitionState.Quorate, Generation: not 0, Provenance.Parent: null };
        if (mayBeOldArbiter && isRestoredAndQuorate)
            poll = poll with { Report = poll.Report with { State = PartitionState.Inquorate } };

        // Echo two facts from the last verdict: the id of a possible clone of this node (Rival), and whether a recovery
        // has superseded this generation. The echo proves to the arbiter that this poll was sent after that verdict.
        poll = poll with
        {
            Rival = _lastVerdict?.Rival ?? 0, WasSuperseded = _lastVerdict?.Outcome == VoteOutcome.OlderGeneration,
        };
        var callId = nextCallId();
        _pendingCallIds.Add(callId);
        effects.Ask(new ArbiterCall(callId, arbiter, poll, TimeSpan.FromMilliseconds(poll.Terms.TimeoutMs)));
    }

    public VoteVerdict? OnReply(Instant now, Reply reply, Effects effects)
    {
        if (reply is not ArbiterReply arbiterReply || !_pendingCallIds.Contains(reply.Id)) return null;
        _pendingCallIds.RemoveAll(call => call <= reply.Id);
        _fault = arbiterReply.Fault;
        _lastVerdict = arbiterReply.Answer as VoteVerdict;
        return _lastVerdict;
    }
}
