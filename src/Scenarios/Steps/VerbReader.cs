namespace Ocf.Scenarios;

/// <summary>Finds the single verb among the keys of a step, and calls that verb's parser.</summary>
/// <param name="isAimed">The step waits for a transition, whose node is <c>$node</c>.</param>
internal sealed class VerbReader(ReadContext context, bool inRolling, bool isAimed = false)
{
    /// <summary>The verbs that belong to the language but are not supported yet.</summary>
    public static readonly string[] Later = ["run", "resume"];

    private readonly VerbList _verbs = context.Verbs;

    /// <summary>Returns the verb and its duration, or null after reporting an error.</summary>
    public (Verb Verb, SpanDistribution? For)? Read(MappingReader step)
    {
        var found = step.Mapping.Entries.Where(entry => _verbs.Find(entry.Key.Value) is not null).ToList();
        // Getting a key marks it as known, so that it is not reported as unknown, and can be suggested for a typo.
        foreach (var verb in _verbs.Kinds) step.Get(verb.Name);
        if (found.Count > 1)
            context.Error(
                found[1].Key.Place,
                Codes.NotOneVerb,
                $"{step.Where} has two verbs, '{found[0].Key.Value}' and '{found[1].Key.Value}'; make two steps of it");
        if (ReadLater(step) || found.Count > 1)
        {
            step.Get("for");
            return null;
        }

        if (found is not [var (key, value)] || _verbs.Find(key.Value) is not { } kind) return Missing(step);
        var lasts = context.Values.Span(step.Get("for"), "'for'");
        var reading = new VerbReading(context, kind.Name, inRolling, lasts, isAimed);
        var read = kind.Read(reading, value);
        CheckFor(step, key, kind, reading.For, read);
        return read is null ? null : (read, reading.For);
    }

    private bool ReadLater(MappingReader step)
    {
        var later = false;
        foreach (var (key, _) in step.Mapping.Entries)
        {
            if (!Later.Contains(key.Value)) continue;
            step.Get(key.Value);
            context.Error(key.Place, Codes.NotSupportedYet, $"the verb '{key.Value}' is not supported yet");
            later = true;
        }

        return later;
    }

    /// <summary>
    /// Reports a step without a verb, unless it has an unknown key. That is probably a misspelled verb, and is reported
    /// anyway.
    /// </summary>
    private (Verb, SpanDistribution?)? Missing(MappingReader step)
    {
        step.Get("for");
        var unknown = step.Mapping.Entries.Any(
            entry => !StepReader.Keys.Contains(entry.Key.Value) && !Later.Contains(entry.Key.Value));
        if (!unknown)
            context.Error(
                step.Mapping.Place,
                Codes.NotOneVerb,
                $"{step.Where} does nothing: it needs a verb, such as partition, crash or heal");
        return null;
    }

    private void CheckFor(MappingReader step, YamlScalar key, VerbKind kind, SpanDistribution? lasts, Verb? read)
    {
        var place = step.Mapping.Entries.FirstOrDefault(entry => entry.Key.Value == "for")?.Key.Place ?? key.Place;
        if (lasts is not null && kind.For == UseOfFor.DownFor)
            context.Error(
                place,
                Codes.Contradiction,
                $"'{kind}' takes 'down-for' instead of 'for': {kind}: {{node: n1, down-for: 10s}}");
        if (lasts is not null && kind.For == UseOfFor.Refused)
            context.Error(place, Codes.Contradiction, $"'{kind}' cannot be undone, so it takes no 'for'");
        if (lasts is null && read is not null && kind.For == UseOfFor.Needed)
            context.Error(key.Place, Codes.MissingKey, $"'{kind}' lacks 'for': {kind.ForSays}");
    }
}
