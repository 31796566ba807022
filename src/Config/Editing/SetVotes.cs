namespace Ocf.Scenarios;

/// <summary>
/// Sets the votes of the given nodes. If the cluster then qualifies as a pair, it also sets <c>two-node</c>, as the
/// removal of a node does.
/// </summary>
internal sealed record SetVotes(IReadOnlyList<string> Nodes, string Votes) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        var wasPair = TwoNodeOption.IsApplicable(file);
        foreach (var name in Nodes)
        {
            if (file.Find("nodes") is not YamlMapping nodes || nodes.KeyOfNode(name) is not { } key)
                return new EditFault(EditFaultKind.Unknown, $"there is no node '{name}'; see 'ocf status'");
            // One vote is the default, so the key is removed.
            file = file.Put("nodes", nodes.Put(key, "votes", Votes == "1" ? "" : Votes));
        }

        var hasFencing = (file.Find("properties") as YamlMapping)?.FlagOf("fencing-enabled") != false;
        if (!wasPair && hasFencing && TwoNodeOption.IsApplicable(file)) file = file.Put("quorum", "two-node", "true");
        return null;
    }
}
