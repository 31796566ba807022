using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Polls an arbiter. Polls overlap, so that a long round trip does not make this node look dead.</summary>
internal sealed class ArbiterLink(ArbiterAddress arbiter, Func<long> nextCall) : IWitnessLink
{
    // Earlier calls have been overtaken, or went to another arbiter.
    private long _newestReply = nextCall();
    private string _fault = "";

    public string Name => $"the arbiter {arbiter.Host}";

    public ulong Identity { get; private set; }

    public bool IsReached => Identity != 0;

    public IEnumerable<string> Warnings => _fault == "" ? [] : [$"does not reach {Name}: {_fault}"];

    public bool Serves(ulong identity) => IsReached && identity == Identity;

    public void Poll(Instant now, VotePoll poll, Effects effects) =>
        effects.Ask(new ArbiterCall(nextCall(), arbiter, poll, TimeSpan.FromMilliseconds(poll.Terms.TimeoutMs)));

    public VoteVerdict? OnReply(Instant now, Reply reply, Effects effects)
    {
        if (reply is not ArbiterReply answered || reply.Id < _newestReply) return null;
        var verdict = answered.Answer as VoteVerdict;
        (_newestReply, _fault, Identity) = (reply.Id, answered.Fault, verdict?.Identity ?? 0);
        return verdict;
    }
}
