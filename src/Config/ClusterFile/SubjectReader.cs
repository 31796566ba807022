namespace Ocf.Scenarios;

/// <summary>
/// Parses the part of a constraint that names a resource, such as <c>vip</c> or <c>promoted db</c>. The result is a
/// list of subjects, each of which is a resource id with an optional role or action. A "globally unique clone" is one
/// whose instances differ from each other, and have ids of their own such as <c>web-0</c>.
/// </summary>
internal sealed class SubjectReader(ValueReader values, GroupIndex groups, ResourceSets sets)
{
    /// <summary>
    /// Reads <paramref name="words"/>, which are an id with an optional word from <paramref name="allowedWords"/>
    /// before it. The id of a tag, a template or a globally unique clone yields one subject for each of its resources.
    /// Invalid subjects are skipped, and reported at <paramref name="text"/>, which is the whole constraint.
    /// </summary>
    public List<Subject> Read(YamlScalar text, string[] words, string[] allowedWords)
    {
        var subjects = new List<Subject>();
        // Expand a tag or template to its resources, and then a globally unique clone to its instances.
        var ids = sets.Resolve(words.LastOrDefault("")).SelectMany(groups.ExpandInstances).Distinct();
        foreach (var id in ids)
        {
            // Replace the last word by this id. The id is empty if there are no words, which ReadSubject reports.
            string[] wordsWithId = id == "" ? [] : [.. words[..^1], id];
            if (ReadSubject(text, wordsWithId, allowedWords) is { } subject) subjects.Add(subject);
        }

        return subjects;
    }

    /// <summary>
    /// Reads the subjects of a colocation or an order. There, <c>promoted web</c> for a globally unique clone means
    /// whichever instance is promoted. So the result has one subject, <c>web-0</c>, which represents the whole clone.
    /// </summary>
    public List<Subject> ReadForRelation(YamlScalar text, string[] words, string[] allowedWords)
    {
        var related = new List<Subject>();
        var namedIds = sets.Resolve(words.LastOrDefault("")).ToHashSet();
        foreach (var subject in Read(text, words, allowedWords))
        {
            var instance = groups.FindContaining(subject.Id).First().Instance;
            // Only a subject that gives a promoted or unpromoted role to a clone's instance needs special handling.
            if (!subject.RequiresPromotable || instance is not { Owner.Id: var clone })
            {
                related.Add(subject);
                continue;
            }

            // "promoted web" is valid, but "promoted web-1" is not.
            var isCloneNamed = namedIds.Contains(clone);
            if (!isCloneNamed)
                ReportInvalid(text, $"the cluster chooses which instance is promoted; write '{subject.Word} {clone}'");
            else if (instance.Number == 0)
                related.Add(subject with { RepresentedClone = clone });
        }

        return related;
    }

    /// <summary>The globally unique clone or bundle that the word names as a whole; null if there is none.</summary>
    public string? FindUniqueClone(string word) =>
        sets.Resolve(word).FirstOrDefault(id => groups.ExpandInstances(id).Count() > 1);

    public void ReportInvalid(YamlScalar text, string remedy) =>
        values.Diagnostics.Error(text.Place, Codes.UnknownWord, $"'{text.Value}' is not a constraint: {remedy}");

    /// <summary>Reads a resource, with the optional word before it that names a role or an action.</summary>
    private Subject? ReadSubject(YamlScalar text, string[] words, string[] allowedWords)
    {
        if (words.Length is 0 or > 2)
        {
            ReportInvalid(
                text,
                $"name one resource, with or without one of the words {string.Join(", ", allowedWords)} before it");
            return null;
        }

        var word = words.Length == 2 ? words[0].ToLowerInvariant() : "";
        if (word != "" && !allowedWords.Contains(word))
        {
            ReportInvalid(text, $"'{words[0]}' is not one of {string.Join(", ", allowedWords)}");
            return null;
        }

        // A member of a group may be named on its own, unless the group is cloned.
        var group = groups.Find(words[^1])
            ?? groups.FindContaining(words[^1]).FirstOrDefault(each => each.CloneOptions is null);
        if (group is null)
        {
            var containingClone = groups.FindContaining(words[^1]).FirstOrDefault();
            values.Diagnostics.Error(
                text.Place,
                Codes.UnknownResource,
                containingClone is null
                    ? $"unknown resource '{words[^1]}'.{values.Diagnostics.Suggest(words[^1], groups.Ids)}"
                    : $"'{words[^1]}' is a part of the clone '{containingClone.Id}'; name the clone");
            return null;
        }

        var subject = new Subject(word, words[^1]);
        if (subject.RequiresPromotable && !group.IsPromotable)
        {
            ReportInvalid(text, $"'{group.Id}' has no promoted role; give it 'clone: {{promotable: true}}'");
            return null;
        }

        return subject;
    }
}
