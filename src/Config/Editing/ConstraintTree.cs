namespace Ocf.Scenarios;

/// <summary>
/// Lists and edits the constraints in the YAML tree of a cluster file. A constraint is written as <c>colocation vip
/// with promoted db score=100</c>. As in <c>pcs</c>, the nodes that a resource prefers or avoids count as location
/// constraints too.
/// </summary>
/// <remarks>
/// In that example, <c>colocation</c> is the "kind", <c>vip with promoted db</c> the "sentence", and <c>score=100</c>
/// an "option". The kind and the sentence together are the constraint's "name". The sentence has two "subjects",
/// <c>vip</c> and <c>promoted db</c>, and the last word of a subject is the id of a resource.
/// </remarks>
internal static class ConstraintTree
{
    private const string Constraints = "constraints";
    private const string Prefers = "prefers";
    private const string Avoids = "avoids";

    public static readonly string[] Kinds = ["location", "colocation", "order", "ticket"];

    /// <summary>Lists all constraints, in the syntax that adds and removes them.</summary>
    public static IEnumerable<string> Describe(YamlMapping file)
    {
        foreach (var resource in file.ItemsOf("resources").OfType<YamlMapping>())
            foreach (var verb in (string[])[Prefers, Avoids])
                if (resource.Find(GetKeyForVerb(verb)) is YamlMapping { Entries.Count: > 0 } scores)
                    yield return $"location {resource.TextOf("id")} {verb} {FormatOptions(scores.Entries)}";
        foreach (var constraint in file.ItemsOf(Constraints).OfType<YamlMapping>())
        {
            var options = constraint.Entries.Where(each => !IsKindEntry(each));
            yield return $"{FormatName(constraint)} {FormatOptions(options)}".TrimEnd();
        }
    }

    /// <summary>Lists the entries under <c>constraints</c> that name one of these ids.</summary>
    public static IEnumerable<string> DescribeInvolving(YamlMapping file, string[] ids)
    {
        var matching = file.ItemsOf(Constraints).OfType<YamlMapping>()
            .Where(each => ParseSubjects(each).Any(subject => MentionsAnyId(subject, ids)));
        // Without the resources, Describe does not list the nodes that they prefer or avoid.
        return Describe(file.Put("resources", null).PutItems(Constraints, [.. matching]));
    }

    /// <summary>Adds a constraint. Returns the error, or null on success.</summary>
    public static EditFault? Add(ref YamlMapping file, IReadOnlyList<string> words)
    {
        if (words is ["location", var id, Prefers or Avoids, ..])
            return SetNodeScores(ref file, id, words[2], [.. words.Skip(3)]);
        // The words are the kind, the sentence, and at the end any number of NAME=VALUE options.
        var options = words.Reverse().TakeWhile(each => each.Contains('=')).Reverse().ToArray();
        var sentence = string.Join(' ', words.Skip(1).SkipLast(options.Length));
        if (words.Count < 2 || !Kinds.Contains(words[0]))
            return EditFault.Misread($"a constraint begins with one of the words {string.Join(", ", Kinds)}");
        if (file.ItemsOf(Constraints).OfType<YamlMapping>().Any(each => FormatName(each) == $"{words[0]} {sentence}"))
            return new EditFault(EditFaultKind.Exists, $"there is a constraint '{words[0]} {sentence}' already");
        var constraint = new MappingBuilder().Add(words[0], sentence).Mapping;
        foreach (var option in options)
            if (option.Split('=', 2) is [var name, var value])
                constraint = constraint.Put(name, MappingBuilder.CreateScalar(value));
        file = file.PutItems(Constraints, [.. file.ItemsOf(Constraints), constraint]);
        return null;
    }

    /// <summary>Removes a constraint, whatever its options are. Returns the error, or null on success.</summary>
    public static EditFault? Remove(ref YamlMapping file, IReadOnlyList<string> words)
    {
        if (words is ["location", var id, Prefers or Avoids, ..])
        {
            // An empty score, as in "alice=", removes the node's entry.
            var emptyScores = words.Skip(3).Select(each => $"{each.Split('=')[0]}=");
            return SetNodeScores(ref file, id, words[2], [.. emptyScores]);
        }

        var name = string.Join(' ', words.Where(each => !each.Contains('=')));
        var items = file.ItemsOf(Constraints);
        YamlNode[] remaining =
            [.. items.Where(each => each is not YamlMapping constraint || FormatName(constraint) != name)];
        if (remaining.Length == items.Count)
            return new EditFault(
                EditFaultKind.Unknown,
                $"there is no constraint '{name}'; 'ocf constraint list' shows those that there are");
        file = file.PutItems(Constraints, remaining);
        return null;
    }

    /// <summary>Removes the constraints on deleted resources. An order keeps its remaining resources.</summary>
    public static YamlMapping WithoutResources(YamlMapping file, string[] deletedIds)
    {
        var remaining = new List<YamlNode>();
        foreach (var item in file.ItemsOf(Constraints))
        {
            if (item is not YamlMapping constraint) continue;
            var subjects = ParseSubjects(constraint);
            if (!subjects.Any(each => MentionsAnyId(each, deletedIds)))
            {
                remaining.Add(item);
            }
            else if (subjects is [var first, var then] && first.Contains("or") && !deletedIds.Contains(then[^1]))
            {
                // An order with alternatives, whose second step is not deleted.
                // "a or b then c" keeps the alternatives that remain. The default action, "start", is dropped.
                var alternatives = string.Join(' ', first.Where(word => word != "start")).Split(" or ");
                var remainingAlternatives = string.Join(
                    " or ", alternatives.Where(each => !deletedIds.Contains(each.Split(' ')[^1])).Distinct());
                if (remainingAlternatives == "") continue;
                remaining.Add(constraint.Put(
                    "order", MappingBuilder.CreateScalar($"{remainingAlternatives} then {string.Join(' ', then)}")));
            }
            else
            {
                // "a then b then c" stays as a shorter chain if at least two resources remain. Any other kind of
                // constraint has at most two subjects, so it is removed here.
                var others = subjects.Where(each => !deletedIds.Contains(each[^1])).ToList();
                if (others.Count < 2) continue;
                var chain = string.Join(" then ", others.Select(each => string.Join(' ', each)));
                remaining.Add(constraint.Put("order", MappingBuilder.CreateScalar(chain)));
            }
        }

        return remaining.SequenceEqual(file.ItemsOf(Constraints)) ? file : file.PutItems(Constraints, remaining);
    }

    /// <summary>
    /// Renames resources in all constraints. A node, ticket or attribute of the same name is left alone.
    /// </summary>
    /// <param name="newIdByOldId">Maps each old id to the new one.</param>
    public static YamlMapping WithRenamedResources(YamlMapping file, Dictionary<string, string> newIdByOldId)
    {
        YamlNode[] items =
            [.. file.ItemsOf(Constraints).Select(item => item is YamlMapping each ? Rename(each) : item)];
        return items.SequenceEqual(file.ItemsOf(Constraints)) ? file : file.PutItems(Constraints, items);

        YamlMapping Rename(YamlMapping constraint)
        {
            var words = FormatName(constraint).Split(' ');
            // Word 0 is the kind, and is skipped.
            for (var i = 1; i < words.Length && !IsEndOfSubjects(words[i]); i++)
            {
                // An id is the last word before a keyword or the end. An earlier word is a role or an action.
                var next = words.ElementAtOrDefault(i + 1);
                var isResourceId = (next is null or "with" or "then" or "or") || IsEndOfSubjects(next);
                if (isResourceId) words[i] = newIdByOldId.GetValueOrDefault(words[i], words[i]);
            }

            return string.Join(' ', words) == FormatName(constraint)
                ? constraint
                : constraint.Put(words[0], MappingBuilder.CreateScalar(string.Join(' ', words[1..])));
        }
    }

    /// <summary>Returns whether a subject is one of these ids, or has one among its alternatives (a or b).</summary>
    private static bool MentionsAnyId(string[] subject, string[] ids) =>
        ids.Contains(subject[^1]) || (subject.Contains("or") && subject.Any(ids.Contains));

    /// <summary>Whether the word ends the resources of a sentence, and begins a rule, a node or a ticket.</summary>
    private static bool IsEndOfSubjects(string? word) => word is "if" or "on" or "needs";

    /// <summary>
    /// Splits a constraint into its subjects. A subject is the words that name one resource, such as
    /// <c>promoted db</c>: an optional role or action, and then the id.
    /// </summary>
    private static List<string[]> ParseSubjects(YamlMapping constraint)
    {
        var subjects = new List<List<string>> { new() };
        foreach (var word in FormatName(constraint).Split(' ', StringSplitOptions.RemoveEmptyEntries).Skip(1))
        {
            if (IsEndOfSubjects(word)) break;
            if (word is "with" or "then") subjects.Add([]);
            else subjects[^1].Add(word);
        }

        return [.. subjects.Where(each => each.Count > 0).Select(each => each.ToArray())];
    }

    /// <summary>Sets or removes the scores of the nodes that a resource prefers or avoids.</summary>
    /// <param name="nodes">
    /// Entries such as <c>alice=100</c>. A name alone means INFINITY, and an empty score removes the entry.
    /// </param>
    private static EditFault? SetNodeScores(ref YamlMapping file, string id, string verb, string[] nodes)
    {
        if (nodes.Length == 0) return EditFault.Misread($"name a node, such as 'location {id} {verb} alice=100'");
        var key = GetKeyForVerb(verb);
        // The last node that was to be removed but has no entry; empty if there is none.
        var missingNode = "";
        var changed = ResourceTree.Replace(file, id, resource =>
        {
            foreach (var node in nodes)
            {
                var name = node.Split('=')[0];
                var score = name == node ? "INFINITY" : node[(name.Length + 1)..];
                var existingKey = (resource.Find(key) as YamlMapping)?.KeyOfNode(name);
                if (score == "" && existingKey is null) missingNode = name;
                // An empty score makes Put remove the node's entry.
                resource = resource.Put(key, existingKey ?? name, score);
            }

            return resource;
        });
        if (changed is null) return ResourceTree.CreateUnknownResourceFault(file, id);
        if (missingNode != "")
            return new EditFault(EditFaultKind.Unknown, $"there is no constraint 'location {id} {verb} {missingNode}'");
        file = changed;
        return null;
    }

    /// <summary>Maps the verb <c>prefers</c> or <c>avoids</c> to the key <c>prefer</c> or <c>avoid</c>.</summary>
    private static string GetKeyForVerb(string verb) => verb[..^1];

    private static bool IsKindEntry(YamlEntry entry) => Kinds.Contains(entry.Key.Value);

    /// <summary>
    /// Returns the text that identifies a constraint: its kind and sentence, without options and with single spaces.
    /// </summary>
    public static string FormatName(YamlMapping constraint) =>
        constraint.Entries.FirstOrDefault(IsKindEntry) is { Key: var kind, Value: YamlScalar text }
            ? $"{kind.Value} {string.Join(' ', text.Value.Split(' ', StringSplitOptions.RemoveEmptyEntries))}"
            : "";

    private static string FormatOptions(IEnumerable<YamlEntry> entries) =>
        string.Join(' ', entries.Select(each => $"{each.Key.Value}={(each.Value as YamlScalar)?.Value}"));
}
