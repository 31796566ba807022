using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Adds or removes a constraint in the grammar of <c>pcs constraint KIND</c>.</summary>
/// <param name="Words">Such as <c>add vip with Promoted db-clone INFINITY</c> or <c>remove vip db</c>.</param>
internal sealed record PcsConstraint(string Kind, IReadOnlyList<string> Words) : FileEdit
{
    /// <summary>Applies the edit to the file. Returns why it is invalid, or null on success.</summary>
    internal override EditFault? Change(ref YamlMapping file)
    {
        string[] ids = [.. ResourceTree.IdsOf(file)];
        string[] words = [.. Words.Select(word => TranslatePcsWord(word, ids))];
        if (words is ["remove" or "delete", .. var identifyingWords]) return Remove(ref file, identifyingWords);
        if (words is ["add", .. var rest]) words = rest;
        // Resource sets and rules in the syntax of pcs are not supported.
        if (words is [] or ["set", ..] or [_, "rule", ..])
            return EditFault.Misread(
                "write 'colocation add A with B', 'order A then B', 'location A prefers NODE' or "
                + "'location A if CONDITION'");
        // pcs writes the score of a colocation as a bare word.
        if (Kind == "colocation") words = [.. words.Select(word => Score.Parse(word) is null ? word : $"score={word}")];
        if (Kind == "location" && words is [var id, "prefers" or "avoids", .. var nodes])
            RemoveOpposite(ref file, id, words[1] == "prefers" ? "avoids" : "prefers", nodes);
        return ConstraintTree.Add(ref file, [Kind, .. words]);
    }

    /// <summary>
    /// Removes the nodes from the resource's opposite location constraint. For example, <c>web prefers n1</c> removes
    /// <c>web avoids n1</c>. As in pcs, a new score replaces the node's earlier one; otherwise the ban would outweigh
    /// the preference.
    /// </summary>
    private static void RemoveOpposite(ref YamlMapping file, string id, string oppositeVerb, string[] nodes)
    {
        foreach (var node in nodes) _ = ConstraintTree.Remove(ref file, ["location", id, oppositeVerb, node]);
    }

    /// <summary>
    /// Translates a word of pcs: a role gets its name in Ocf, and a clone's name (<c>db-clone</c>) becomes its id.
    /// </summary>
    private string TranslatePcsWord(string word, string[] ids) => word.ToLowerInvariant() switch
    {
        _ when ids.Contains(word) => word,
        "master" or "promoted" when Kind == "colocation" => "promoted",
        "slave" or "unpromoted" when Kind == "colocation" => "unpromoted",
        "started" when Kind == "colocation" => "started",
        _ => ResourceTree.StripCloneSuffix(word) is { } id && ids.Contains(id) ? id : word,
    };

    /// <summary>
    /// Removes a constraint. Constraints have no ids, so any words that match exactly one of them identify it.
    /// </summary>
    private EditFault? Remove(ref YamlMapping file, string[] words)
    {
        if (words.Length == 0) return EditFault.Misread("name the resources of the constraint");
        // First try the words as the constraint's full text. If that fails, look for a constraint that contains them.
        if (ConstraintTree.Remove(ref file, [Kind, .. words]) is not { } fault) return null;
        var matching = ConstraintTree.Describe(file).Where(ContainsAllWords).ToList();
        return matching switch
        {
            [] => fault,
            [var singleMatch] => ConstraintTree.Remove(ref file, singleMatch.Split(' ')),
            _ => EditFault.Misread($"several constraints fit; write out one of them: {string.Join("; ", matching)}"),
        };

        bool ContainsAllWords(string description)
        {
            var descriptionWords = description.Split(' ');
            return descriptionWords[0] == Kind && !words.Except(descriptionWords).Any();
        }
    }
}
