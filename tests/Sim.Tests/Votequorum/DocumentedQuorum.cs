using Ocf.Kernel;

namespace Ocf.Sim.Tests;

/// <summary>
/// The rules of docs/reference/quorum.md, for an observer who sees all partitions. Where vqsim differs, this shows that
/// Ocf's verdict is the intended one.
/// </summary>
internal sealed class DocumentedQuorum(QuorumScript script)
{
    private NodeSet _lastQuorate = script.Nodes;
    private NodeSet _waiting;

    public NodeSet Voters { get; private set; } = script.Nodes;

    private int TieBreaker => script.TieBreaker switch
    {
        null => 0,
        "lowest" => QuorumScript.Ids(_lastQuorate).Min(),
        "highest" => QuorumScript.Ids(_lastQuorate).Max(),
        var list => list.Split(' ').Select(int.Parse).MinBy(id => !QuorumScript.Ids(_lastQuorate).Contains(id)),
    };

    public bool IsTie(NodeSet part) => VotesOf(part) == VotesOf(Voters - part);

    public bool IsQuorate(NodeSet part) => !IsWaiting(part) && (script.IsTwoNode
        || (IsTie(part) ? QuorumScript.Ids(part).Contains(TieBreaker) : VotesOf(part) > VotesOf(Voters - part)));

    public void Finish(ScriptStep step)
    {
        var quorate = step.Partitions.FirstOrDefault(IsQuorate);
        foreach (var part in step.Partitions.Where(part => !IsWaiting(part))) _waiting -= part;
        if (script.WaitsForAll) _waiting |= script.Nodes - step.Up;
        if (quorate.IsEmpty) return;
        _lastQuorate = quorate;
        if (script.HasLastManStanding && (script.TieBreaker is not null || quorate.Count > 2)) Voters = quorate;
    }

    private bool IsWaiting(NodeSet part) => _waiting.Contains(part) && part != script.Nodes;

    private int VotesOf(NodeSet nodes) => (nodes & Voters).Select(node => script.Votes[node.Index]).Sum();
}
