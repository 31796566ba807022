namespace Ocf.Scenarios;

/// <summary>Gives each of these nodes so many votes.</summary>
internal sealed record SetVotes(IReadOnlyList<string> Nodes, string Votes) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        foreach (var name in Nodes)
        {
            if (file.Find("nodes") is not YamlMapping nodes || nodes.KeyOfNode(name) is not { } key)
                return new EditFault(EditFaultKind.Unknown, $"there is no node '{name}'; see 'ocf status'");
            file = file.Put("nodes", nodes.Put(key, "votes", Votes == "1" ? "" : Votes));
        }

        return null;
    }
}
