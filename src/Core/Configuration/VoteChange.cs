namespace Ocf.Configuration;

/// <summary>
/// Compares the node votes of two configurations (paper 4.2.4), to find whether a configuration change alters them and
/// whether it could cause a split brain.
/// </summary>
public static class VoteChange
{
    // The parameters of the 64-bit FNV-1a hash.
    private const ulong FnvOffsetBasis = 14695981039346656037UL;
    private const ulong Prime = 1099511628211UL;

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
            hash = unchecked((hash ^ node.Index) * Prime);
            hash = unchecked((hash ^ (ulong)configuration.Nodes[node.Index].Votes) * Prime);
        }
        return Math.Max(hash, 1);
    }

    /// <summary>
    /// Whether some nodes could have quorum by the old votes while the others have it by the new ones. The nodes do not
    /// apply a change at the same instant, so both groups could act at once.
    /// </summary>
    public static bool CanSplit(ClusterConfiguration now, ClusterConfiguration next)
    {
        var votes = Math.Max(now.Nodes.Count, next.Nodes.Count);
        int Old(int index) => index < now.Nodes.Count ? now.Nodes[index].Votes : 0;
        int New(int index) => index < next.Nodes.Count ? next.Nodes[index].Votes : 0;
        var allOld = Enumerable.Range(0, votes).Sum(Old);
        var allNew = Enumerable.Range(0, votes).Sum(New);

        // Knapsack: if the nodes still on the old configuration have n old votes, element n is the largest number of
        // new votes that the remaining nodes can have.
        var most = new int[allOld + 1];
        Array.Fill(most, Impossible);
        most[0] = 0;
        for (var i = 0; i < votes; i++)
        {
            for (var old = allOld; old >= 0; old--)
            {
                var ifOnNewSide = most[old] == Impossible ? Impossible : most[old] + New(i);
                var ifOnOldSide = old >= Old(i) && Old(i) > 0 ? most[old - Old(i)] : Impossible;
                most[old] = Math.Max(ifOnNewSide, ifOnOldSide);
            }
        }
        // A split is possible if one side has a majority of the old votes, and the other a majority of the new ones.
        return Enumerable.Range(0, allOld + 1).Any(old => old * 2 > allOld && most[old] * 2L > allNew);
    }
}
