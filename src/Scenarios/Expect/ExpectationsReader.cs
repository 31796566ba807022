namespace Ocf.Scenarios;

/// <summary>
/// Reads the <c>expect</c> section of a scenario file: the invariants, claims and limits that its runs must satisfy.
/// </summary>
internal sealed class ExpectationsReader(
    ScenarioReadContext context, Testbed testbed, IReadOnlyList<Workload> workloads, IReadOnlyList<Step> steps)
{
    /// <summary>
    /// The word in <c>invariants</c> that selects the defaults, which are checked when a scenario names none.
    /// </summary>
    public const string DefaultWord = "default";

    /// <summary>The step index of a claim or window edge that refers to no step.</summary>
    private const int NoStep = -1;

    /// <summary>Invariant names that are recognized, but rejected as not supported.</summary>
    private static readonly string[] UnsupportedInvariants = ["virtual-synchrony", "total-order", "config-agreement"];

    private readonly List<Claim> _claims = [];

    public Expectations Read(YamlNode? node)
    {
        if (context.Values.Mapping(node, "'expect'") is not { } expect)
            return new Expectations(testbed.Promises, Claims: [], Limits: []);
        var (invariants, named) = ReadInvariants(expect.Get("invariants"));
        var withoutExemptions = ReadInvariantsWithoutExemptions(expect.Get("no-exemptions"), invariants);
        ReadClaims(expect.Get("always"), "always", ClaimKind.Always);
        ReadClaims(expect.Get("never"), "never", ClaimKind.Never);
        ReadClaims(expect.Get("eventually"), "eventually", ClaimKind.Eventually);
        ReadClaims(expect.Get("recovers"), "recovers", ClaimKind.Recovers);
        ReadClaims(expect.Get("sometimes"), "sometimes", ClaimKind.Sometimes);
        ReadHistories(expect.Get("history"));
        var limits = new LimitsReader(context, testbed).Read(expect.Get("limits"));
        expect.Finish();
        if (expect.Mapping.Entries.Count == 0)
            context.ReportError(
                expect.Mapping.Place, Codes.MissingKey, "'expect' claims nothing; give it always, never or eventually");
        return new Expectations(invariants, [.. _claims.OrderBy(claim => claim.Line)], limits)
        {
            Named = named,
            WithoutExemptions = withoutExemptions,
        };
    }

    /// <summary>Returns the invariants to check, and the subset of them that the scenario lists by name.</summary>
    private (IReadOnlyList<Promise> Judged, IReadOnlyList<Promise> Named) ReadInvariants(YamlNode? node)
    {
        if (node is null) return (testbed.Promises, []);
        // The words "none" and "default" are accepted, but stand for no single invariant.
        (string, Promise?)[] known =
            [.. testbed.AllPromises.Select(each => (each.Word, each)), ("none", null), (DefaultWord, null)];
        var named = new List<Promise>();
        var hasDefaults = false;
        foreach (var item in context.Values.List(node, "'invariants'"))
        {
            if (context.Values.RejectUnsupported(item, "an invariant", UnsupportedInvariants))
                continue;
            hasDefaults |= item is YamlScalar { Value: DefaultWord };
            if (context.Values.Word(item, "'invariants'", null, known) is { } invariant) named.Add(invariant);
        }

        // The defaults are all invariants except those that are checked only on request.
        var checkedInvariants =
            testbed.AllPromises.Where(each => named.Contains(each) || (hasDefaults && !each.IsOnRequest));
        return ([.. checkedInvariants], [.. testbed.AllPromises.Where(named.Contains)]);
    }

    /// <summary>Reads <c>no-exemptions</c>: the invariants that must hold without any exemption.</summary>
    private IReadOnlyList<Promise> ReadInvariantsWithoutExemptions(
        YamlNode? node, IReadOnlyList<Promise> checkedInvariants)
    {
        (string, Promise?)[] known = [.. testbed.AllPromises.Select(each => (each.Word, each))];
        var named = new List<Promise>();
        foreach (var item in context.Values.List(node, "'no-exemptions'"))
        {
            if (context.Values.Word(item, "'no-exemptions'", null, known) is not { } invariant) continue;
            if (!checkedInvariants.Contains(invariant))
                context.ReportError(
                    item.Place, Codes.Contradiction, $"'{invariant.Word}' is not judged; add it to 'invariants'");
            named.Add(invariant);
        }

        return [.. testbed.AllPromises.Where(named.Contains)];
    }

    private void ReadClaims(YamlNode? node, string key, ClaimKind kind)
    {
        foreach (var item in context.Values.List(node, $"'{key}'"))
        {
            if (context.Values.MappingWithId(item, "claim") is not { } claim) continue;
            if (ReadClaim(claim, key, kind) is { } parsedClaim) _claims.Add(parsedClaim);
        }
    }

    private void ReadHistories(YamlNode? node)
    {
        var histories = new HistoryReader(context, workloads);
        foreach (var item in context.Values.List(node, "'history'"))
            if (context.Values.MappingWithId(item, "claim") is { } reader
                && histories.Read(reader, defaultId => ReadId(reader, defaultId)) is { } claim)
                _claims.Add(claim);
    }

    private Claim? ReadClaim(MappingReader reader, string key, ClaimKind kind)
    {
        var line = reader.Mapping.Place.Line;
        var id = ReadId(reader, $"{key}-{line}");
        var condition = ConditionBinder.Read(context.Values, reader.Require("that"), "'that'", context.Names);
        var claim = kind switch
        {
            ClaimKind.Eventually => ReadEventuallyClaim(reader, id, condition, line),
            ClaimKind.Recovers => ReadRecoversClaim(reader, id, condition, line),
            _ => ReadWindowedClaim(reader, kind, id, condition, line),
        };
        reader.Finish();
        return claim;
    }

    private string ReadId(MappingReader reader, string defaultId)
    {
        if (context.Values.Scalar(reader.Get("id"), "'id'") is not { } id) return defaultId;
        if (Names.Check(id.Value, "claim's id") is { } error) context.ReportError(id.Place, Codes.BadName, error);
        if (_claims.Any(each => each.Id == id.Value))
            context.ReportError(id.Place, Codes.DuplicateName, $"another claim has the id '{id.Value}' already");
        return id.Value;
    }

    private Claim? ReadEventuallyClaim(MappingReader reader, string id, Condition? condition, int line)
    {
        var afterStep = reader.Get("after") is { } node ? context.ResolveStep(node, "'after'") : NoStep;
        var within = ReadWithin(reader, id, "eventually");
        var hold = context.Values.Time(reader.Get("hold"), "'hold'", TimeSpan.Zero, zeroAllowed: true);
        RejectKeys(
            reader, ["from", "until", "during", "outside"],
            "belongs to always, never and sometimes; 'eventually' has 'after' and 'within'");
        if (condition is null) return null;
        WarnIfTooEarly(reader.Mapping.Place, id, condition, afterStep);
        return new Claim(ClaimKind.Eventually, id, condition, Window.Whole, afterStep, within, hold, line);
    }

    private Claim? ReadRecoversClaim(MappingReader reader, string id, Condition? condition, int line)
    {
        var afterStep = reader.Get("after") is { } node ? context.ResolveStep(node, "'after'") : NoStep;
        var within = ReadWithin(reader, id, "recovers");
        var window = Window.Whole with { Until = ReadEdge(reader.Get("until"), "'until'") };
        RejectKeys(
            reader, ["hold", "from", "during", "outside"],
            "does not belong to 'recovers', which has 'after', 'within' and 'until'");
        // The end can be compared with the deadline only if it is a time, and not a step.
        if (window.Until is { Step: < 0 } until && until.Time <= within)
            context.ReportError(
                reader.Mapping.Place, Codes.Contradiction, $"the window of claim '{id}' ends before its deadline");
        return condition is null
            ? null
            : new Claim(ClaimKind.Recovers, id, condition, window, afterStep, within, TimeSpan.Zero, line);
    }

    /// <param name="reason">The rest of a sentence that begins with the key.</param>
    private void RejectKeys(MappingReader reader, ReadOnlySpan<string> keys, string reason)
    {
        foreach (var key in keys)
            if (reader.Get(key) is { } value)
                context.ReportError(value.Place, Codes.Contradiction, $"'{key}' {reason}");
    }

    private TimeSpan ReadWithin(MappingReader reader, string id, string kind)
    {
        var node = reader.Get("within");
        if (node is null)
            context.ReportError(
                reader.Mapping.Place,
                Codes.MissingKey,
                $"claim '{id}' of '{kind}' lacks 'within': by when it must be true");
        return context.Values.Time(node, "'within'", TimeSpan.Zero);
    }

    /// <summary>
    /// Warns about a claim that is timed from the start of a swarm, because a healthy cluster may fulfil it before the
    /// first fault is injected.
    /// </summary>
    private void WarnIfTooEarly(Place place, string id, Condition condition, int afterStep)
    {
        if (steps.FirstOrDefault(step => step.Index == afterStep) is not { Verb: Chaos } swarm) return;
        if (condition.Text.Contains($"done({swarm.Id})", StringComparison.Ordinal)) return;
        context.Values.Diagnostics.Warning(
            place,
            Codes.TooEarly,
            $"claim '{id}' counts from the start of '{swarm.Id}' and may be fulfilled before its first fault; say "
            + $"'done({swarm.Id}) and ...'");
    }

    private Claim? ReadWindowedClaim(MappingReader reader, ClaimKind kind, string id, Condition? condition, int line)
    {
        var window = new Window(
            ReadEdge(reader.Get("from"), "'from'"),
            ReadEdge(reader.Get("until"), "'until'"),
            reader.Get("during") is { } during ? context.ResolveStep(during, "'during'") : NoStep,
            reader.Get("outside") is { } outside ? context.ResolveStep(outside, "'outside'") : NoStep);
        RejectKeys(
            reader, ["after", "within", "hold"],
            "belongs to 'eventually'; here it is from, until, during or outside");
        // The two edges can be compared only if both are times, and not steps.
        if (window is { From: { Step: < 0 } from, Until: { Step: < 0 } until } && from.Time >= until.Time)
            context.ReportError(
                reader.Mapping.Place, Codes.Contradiction, $"the window of claim '{id}' ends before it begins");
        if (condition is null) return null;
        return new Claim(kind, id, condition, window, After: NoStep, TimeSpan.Zero, TimeSpan.Zero, line);
    }

    /// <summary>Reads one end of a claim's window, which is a time or the id of a step.</summary>
    private WindowEdge? ReadEdge(YamlNode? node, string keyName)
    {
        if (context.Values.Scalar(node, keyName) is not { } scalar) return null;
        var timeError = TimeText.Read(scalar.Value, out var time);
        if (timeError is null) return new WindowEdge(time, Step: NoStep);
        return new WindowEdge(TimeSpan.Zero, context.ResolveStep(scalar, keyName));
    }
}
