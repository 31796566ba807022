namespace Ocf.Configuration;

/// <summary>
/// Compares the node votes of two configurations (paper 4.2.4), to find whether a configuration change alters them and
/// whether it could cause a split brain.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class VoteChange
{
    // The parameters of the 64-bit FNV-1a hash.
    private const ulong FnvOffsetBasis = 14695981039346656037UL;
    private const ulong FnvPrime = 1099511628211UL;

    /// <summary>Marks a sum of old votes that no set of nodes has.</summary>
    private const int Impossible = int.MinValue;

    /// <summary>
    /// Whether the votes change between the two configurations: some member's votes differ, or a node is a member in
    /// only one of them.
    /// </summary>
    public static bool IsBetween(ClusterConfiguration now, ClusterConfiguration next) => HashOf(now) != HashOf(next);

    /// <summary>Returns a hash of the members and their votes; never zero.</summary>
    public static ulong HashOf(ClusterConfiguration configuration)
    {
        var hash = FnvOffsetBasis;
        foreach (var node in configuration.MemberNodes)
        {
            hash = unchecked((hash ^ node.Index) * FnvPrime);
            hash = unchecked((hash ^ (ulong)configuration.Nodes[node.Index].Votes) * FnvPrime);
        }
        return Math.Max(hash, 1);
    }

    /// <summary>
    /// Whether some nodes could have quorum by the old votes while the others have it by the new ones. The nodes do not
    /// apply a change at the same instant, so both groups could act at once.
    /// </summary>
    public static bool CanSplit(ClusterConfiguration now, ClusterConfiguration next)
    {
        var nodeCount = Math.Max(now.Nodes.Count, next.Nodes.Count);
        int OldVotesOf(int index) => index < now.Nodes.Count ? now.Nodes[index].Votes : 0;
        int NewVotesOf(int index) => index < next.Nodes.Count ? next.Nodes[index].Votes : 0;
        var totalOld = Enumerable.Range(0, nodeCount).Sum(OldVotesOf);
        var totalNew = Enumerable.Range(0, nodeCount).Sum(NewVotesOf);

        // Consider every way to divide the nodes into an old side, which still uses the old configuration, and a new
        // side. maxNewVotes[n] is the most new votes that the new side can have while the old side has exactly n old
        // votes. As in the knapsack problem, the table is built by putting one node at a time on either side.
        var maxNewVotes = new int[totalOld + 1];
        Array.Fill(maxNewVotes, Impossible);
        maxNewVotes[0] = 0;
        for (var nodeIndex = 0; nodeIndex < nodeCount; nodeIndex++)
        {
            // Go downwards, so that the element with fewer old votes, which is read below, lacks this node so far.
            for (var oldVotes = totalOld; oldVotes >= 0; oldVotes--)
            {
                var ifOnNewSide =
                    maxNewVotes[oldVotes] == Impossible ? Impossible : maxNewVotes[oldVotes] + NewVotesOf(nodeIndex);
                var ifOnOldSide =
                    oldVotes >= OldVotesOf(nodeIndex) && OldVotesOf(nodeIndex) > 0
                        ? maxNewVotes[oldVotes - OldVotesOf(nodeIndex)]
                        : Impossible;
                maxNewVotes[oldVotes] = Math.Max(ifOnNewSide, ifOnOldSide);
            }
        }
        // A split is possible if one side has a majority of the old votes, and the other a majority of the new ones.
        return Enumerable.Range(0, totalOld + 1)
            .Any(oldVotes => oldVotes * 2 > totalOld && maxNewVotes[oldVotes] * 2L > totalNew);
    }
}
