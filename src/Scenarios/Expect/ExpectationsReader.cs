namespace Ocf.Scenarios;

/// <summary>
/// Reads the <c>expect</c> section of a scenario file: the invariants, claims and limits that its runs must satisfy.
/// </summary>
internal sealed class ExpectationsReader(
    ReadContext context, Testbed testbed, IReadOnlyList<Workload> workloads, IReadOnlyList<Step> steps)
{
    /// <summary>
    /// The word in <c>invariants</c> that selects the defaults, which are checked when a scenario names none.
    /// </summary>
    public const string DefaultWord = "default";

    /// <summary>The step index of a claim or window edge that refers to no step.</summary>
    private const int NoStep = -1;

    /// <summary>Invariant names that are recognized, but rejected as not supported.</summary>
    private static readonly string[] Later = ["virtual-synchrony", "total-order", "config-agreement"];

    private readonly List<Claim> _claims = [];

    public Expectations Read(YamlNode? node)
    {
        if (context.Values.Mapping(node, "'expect'") is not { } expect)
            return new Expectations(testbed.Promises, Claims: [], Limits: []);
        var (invariants, named) = ReadInvariants(expect.Get("invariants"));
        var unexcused = ReadUnexcused(expect.Get("no-exemptions"), invariants);
        ReadClaims(expect.Get("always"), "always", ClaimKind.Always);
        ReadClaims(expect.Get("never"), "never", ClaimKind.Never);
        ReadClaims(expect.Get("eventually"), "eventually", ClaimKind.Eventually);
        ReadClaims(expect.Get("recovers"), "recovers", ClaimKind.Recovers);
        ReadClaims(expect.Get("sometimes"), "sometimes", ClaimKind.Sometimes);
        ReadHistories(expect.Get("history"));
        var limits = new LimitsReader(context, testbed).Read(expect.Get("limits"));
        expect.Finish();
        if (expect.Mapping.Entries.Count == 0)
            context.Error(
                expect.Mapping.Place, Codes.MissingKey, "'expect' claims nothing; give it always, never or eventually");
        return new Expectations(invariants, [.. _claims.OrderBy(claim => claim.Line)], limits)
        {
            Named = named,
            Unexcused = unexcused,
        };
    }

    /// <summary>Returns the invariants to check, and the subset of them that the scenario lists by name.</summary>
    private (IReadOnlyList<Promise> Judged, IReadOnlyList<Promise> Named) ReadInvariants(YamlNode? node)
    {
        if (node is null) return (testbed.Promises, []);
        (string, Promise?)[] known =
            [.. testbed.AllPromises.Select(each => (each.Word, each)), ("none", null), (DefaultWord, null)];
        var named = new List<Promise>();
        var hasDefaults = false;
        foreach (var item in context.Values.List(node, "'invariants'"))
        {
            if (context.Values.RejectUnsupported(item, "an invariant", Later))
                continue;
            hasDefaults |= item is YamlScalar { Value: DefaultWord };
            if (context.Values.Word(item, "'invariants'", null, known) is { } invariant) named.Add(invariant);
        }

        var judged = testbed.AllPromises.Where(each => named.Contains(each) || (hasDefaults && !each.IsOnRequest));
        return ([.. judged], [.. testbed.AllPromises.Where(named.Contains)]);
    }

    /// <summary>Reads <c>no-exemptions</c>: the invariants that must hold without any exemption.</summary>
    private IReadOnlyList<Promise> ReadUnexcused(YamlNode? node, IReadOnlyList<Promise> judged)
    {
        (string, Promise?)[] known = [.. testbed.AllPromises.Select(each => (each.Word, each))];
        var named = new List<Promise>();
        foreach (var item in context.Values.List(node, "'no-exemptions'"))
        {
            if (context.Values.Word(item, "'no-exemptions'", null, known) is not { } invariant) continue;
            if (!judged.Contains(invariant))
                context.Error(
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
            if (ReadClaim(claim, key, kind) is { } read) _claims.Add(read);
        }
    }

    private void ReadHistories(YamlNode? node)
    {
        var histories = new HistoryReader(context, workloads);
        foreach (var item in context.Values.List(node, "'history'"))
            if (context.Values.MappingWithId(item, "claim") is { } reader
                && histories.Read(reader, otherwise => ReadId(reader, otherwise)) is { } claim)
                _claims.Add(claim);
    }

    private Claim? ReadClaim(MappingReader reader, string key, ClaimKind kind)
    {
        var line = reader.Mapping.Place.Line;
        var id = ReadId(reader, $"{key}-{line}");
        var that = ConditionBinder.Read(context.Values, reader.Require("that"), "'that'", context.Names);
        var claim = kind switch
        {
            ClaimKind.Eventually => ReadTimed(reader, id, that, line),
            ClaimKind.Recovers => ReadRecovery(reader, id, that, line),
            _ => ReadWindowed(reader, kind, id, that, line),
        };
        reader.Finish();
        return claim;
    }

    private string ReadId(MappingReader reader, string otherwise)
    {
        if (context.Values.Scalar(reader.Get("id"), "'id'") is not { } id) return otherwise;
        if (Names.Check(id.Value, "claim's id") is { } wrong) context.Error(id.Place, Codes.BadName, wrong);
        if (_claims.Any(each => each.Id == id.Value))
            context.Error(id.Place, Codes.DuplicateName, $"another claim has the id '{id.Value}' already");
        return id.Value;
    }

    private Claim? ReadTimed(MappingReader reader, string id, Condition? that, int line)
    {
        var after = reader.Get("after") is { } node ? context.Step(node, "'after'") : NoStep;
        var within = ReadWithin(reader, id, "eventually");
        var hold = context.Values.Time(reader.Get("hold"), "'hold'", TimeSpan.Zero, zeroAllowed: true);
        RefuseKeys(
            reader, ["from", "until", "during", "outside"],
            "belongs to always, never and sometimes; 'eventually' has 'after' and 'within'");
        if (that is null) return null;
        WarnIfTooEarly(reader.Mapping.Place, id, that, after);
        return new Claim(ClaimKind.Eventually, id, that, Window.Whole, after, within, hold, line);
    }

    private Claim? ReadRecovery(MappingReader reader, string id, Condition? that, int line)
    {
        var after = reader.Get("after") is { } node ? context.Step(node, "'after'") : NoStep;
        var within = ReadWithin(reader, id, "recovers");
        var window = Window.Whole with { Until = ReadEdge(reader.Get("until"), "'until'") };
        RefuseKeys(
            reader, ["hold", "from", "during", "outside"],
            "does not belong to 'recovers', which has 'after', 'within' and 'until'");
        if (window.Until is { Step: < 0 } until && until.Time <= within)
            context.Error(
                reader.Mapping.Place, Codes.Contradiction, $"the window of claim '{id}' ends before its deadline");
        return that is null
            ? null
            : new Claim(ClaimKind.Recovers, id, that, window, after, within, TimeSpan.Zero, line);
    }

    /// <param name="why">The rest of a sentence that begins with the key.</param>
    private void RefuseKeys(MappingReader reader, ReadOnlySpan<string> keys, string why)
    {
        foreach (var key in keys)
            if (reader.Get(key) is { } value)
                context.Error(value.Place, Codes.Contradiction, $"'{key}' {why}");
    }

    private TimeSpan ReadWithin(MappingReader reader, string id, string kind)
    {
        var node = reader.Get("within");
        if (node is null)
            context.Error(
                reader.Mapping.Place,
                Codes.MissingKey,
                $"claim '{id}' of '{kind}' lacks 'within': by when it must be true");
        return context.Values.Time(node, "'within'", TimeSpan.Zero);
    }

    /// <summary>
    /// Warns about a claim that is timed from the start of a swarm, because a healthy cluster may fulfil it before the
    /// first fault is injected.
    /// </summary>
    private void WarnIfTooEarly(Place place, string id, Condition that, int after)
    {
        if (steps.FirstOrDefault(step => step.Index == after) is not { Verb: Chaos } swarm) return;
        if (that.Text.Contains($"done({swarm.Id})", StringComparison.Ordinal)) return;
        context.Values.Diagnostics.Warning(
            place,
            Codes.TooEarly,
            $"claim '{id}' counts from the start of '{swarm.Id}' and may be fulfilled before its first fault; say "
            + $"'done({swarm.Id}) and ...'");
    }

    private Claim? ReadWindowed(MappingReader reader, ClaimKind kind, string id, Condition? that, int line)
    {
        var window = new Window(
            ReadEdge(reader.Get("from"), "'from'"),
            ReadEdge(reader.Get("until"), "'until'"),
            reader.Get("during") is { } during ? context.Step(during, "'during'") : NoStep,
            reader.Get("outside") is { } outside ? context.Step(outside, "'outside'") : NoStep);
        RefuseKeys(
            reader, ["after", "within", "hold"],
            "belongs to 'eventually'; here it is from, until, during or outside");
        if (window is { From: { Step: < 0 } from, Until: { Step: < 0 } until } && from.Time >= until.Time)
            context.Error(
                reader.Mapping.Place, Codes.Contradiction, $"the window of claim '{id}' ends before it begins");
        if (that is null) return null;
        return new Claim(kind, id, that, window, After: NoStep, TimeSpan.Zero, TimeSpan.Zero, line);
    }

    /// <summary>Reads one end of a claim's window, which is a time or the id of a step.</summary>
    private WindowEdge? ReadEdge(YamlNode? node, string where)
    {
        if (context.Values.Scalar(node, where) is not { } scalar) return null;
        var timeError = TimeText.Read(scalar.Value, out var time);
        if (timeError is null) return new WindowEdge(time, Step: NoStep);
        return new WindowEdge(TimeSpan.Zero, context.Step(scalar, where));
    }
}
