namespace Ocf.Scenarios;

/// <summary>
/// Reads the verb of a scenario's step. The verb is the one key that names the step's action, as <c>crash</c> does in
/// <c>{crash: n1, ...}</c>. The optional key <c>for</c> gives the time after which the action is undone.
/// </summary>
/// <param name="context">The state shared by all readers of the scenario file.</param>
/// <param name="inRolling">Whether the step is nested in a <c>rolling</c> step.</param>
/// <param name="waitsForTransition">
/// Whether the step waits for a transition in the cluster. Its verb may then name that transition's node as
/// <c>$node</c>.
/// </param>
internal sealed class VerbReader(ScenarioReadContext context, bool inRolling, bool waitsForTransition = false)
{
    /// <summary>The verbs that belong to the language but are not supported yet.</summary>
    public static readonly string[] UnsupportedVerbs = ["run", "resume"];

    private readonly VerbList _verbs = context.Verbs;

    /// <summary>Returns the verb and its duration, or null after reporting an error.</summary>
    public (Verb Verb, SpanDistribution? For)? Read(MappingReader step)
    {
        var verbEntries = step.Mapping.Entries.Where(entry => _verbs.Find(entry.Key.Value) is not null).ToList();
        // Getting a key marks it as known, so that it is not reported as unknown, and can be suggested for a typo.
        foreach (var verb in _verbs.Kinds) step.Get(verb.Name);
        if (verbEntries.Count > 1)
            context.ReportError(
                verbEntries[1].Key.Place,
                Codes.NotOneVerb,
                $"{step.Where} has two verbs, '{verbEntries[0].Key.Value}' and '{verbEntries[1].Key.Value}'; make two "
                + $"steps of it");
        if (RejectUnsupportedVerbs(step) || verbEntries.Count > 1)
        {
            // Mark 'for' as known, so that it causes no second error.
            step.Get("for");
            return null;
        }

        // At most one verb is left here. The second test only fetches its kind, which is known to exist.
        if (verbEntries is not [var (key, value)] || _verbs.Find(key.Value) is not { } kind)
            return ReportMissingVerb(step);
        var duration = context.Values.Span(step.Get("for"), "'for'");
        var parseContext = new VerbParseContext(context, kind.Name, inRolling, duration, waitsForTransition);
        var parsedVerb = kind.Read(parseContext, value);
        ValidateForKey(step, key, kind, parseContext.Duration, parsedVerb);
        return parsedVerb is null ? null : (parsedVerb, parseContext.Duration);
    }

    /// <summary>Reports each verb that is not supported yet, and returns whether the step has any.</summary>
    private bool RejectUnsupportedVerbs(MappingReader step)
    {
        var hasUnsupportedVerb = false;
        foreach (var (key, _) in step.Mapping.Entries)
        {
            if (!UnsupportedVerbs.Contains(key.Value)) continue;
            step.Get(key.Value);
            context.ReportError(key.Place, Codes.NotSupportedYet, $"the verb '{key.Value}' is not supported yet");
            hasUnsupportedVerb = true;
        }

        return hasUnsupportedVerb;
    }

    /// <summary>
    /// Reports a step without a verb, unless it has an unknown key. That is probably a misspelled verb, and is reported
    /// anyway.
    /// </summary>
    private (Verb, SpanDistribution?)? ReportMissingVerb(MappingReader step)
    {
        // Mark 'for' as known, so that it causes no second error.
        step.Get("for");
        var hasUnknownKey = step.Mapping.Entries.Any(
            entry => !StepReader.Keys.Contains(entry.Key.Value) && !UnsupportedVerbs.Contains(entry.Key.Value));
        if (!hasUnknownKey)
            context.ReportError(
                step.Mapping.Place,
                Codes.NotOneVerb,
                $"{step.Where} does nothing: it needs a verb, such as partition, crash or heal");
        return null;
    }

    /// <summary>Checks that the step has a <c>for</c> key if its verb needs one, and none if it forbids it.</summary>
    private void ValidateForKey(
        MappingReader step, YamlScalar verbKey, VerbKind kind, SpanDistribution? duration, Verb? parsedVerb)
    {
        var place = step.Mapping.Entries.FirstOrDefault(entry => entry.Key.Value == "for")?.Key.Place ?? verbKey.Place;
        if (duration is not null && kind.For == UseOfFor.DownFor)
            context.ReportError(
                place,
                Codes.Contradiction,
                $"'{kind}' takes 'down-for' instead of 'for': {kind}: {{node: n1, down-for: 10s}}");
        if (duration is not null && kind.For == UseOfFor.Refused)
            context.ReportError(place, Codes.Contradiction, $"'{kind}' cannot be undone, so it takes no 'for'");
        if (duration is null && parsedVerb is not null && kind.For == UseOfFor.Needed)
            context.ReportError(verbKey.Place, Codes.MissingKey, $"'{kind}' lacks 'for': {kind.ForSays}");
    }
}
