namespace Ocf.Scenarios;

/// <summary>
/// Edits a cluster file to set the votes of the given nodes. If this turns a cluster with fencing into one to which the
/// quorum option <c>two-node</c> applies, the edit also sets that option.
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
            // One vote is the default and need not be written. Putting an empty value removes the key 'votes'.
            file = file.Put("nodes", nodes.Put(key, "votes", Votes == "1" ? "" : Votes));
        }

        // Fencing is on unless the file turns it off.
        var hasFencing = (file.Find("properties") as YamlMapping)?.FlagOf("fencing-enabled") != false;
        if (!wasPair && hasFencing && TwoNodeOption.IsApplicable(file)) file = file.Put("quorum", "two-node", "true");
        return null;
    }
}
