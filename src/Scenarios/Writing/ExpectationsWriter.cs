namespace Ocf.Scenarios;

/// <summary>
/// Writes the <c>expect</c> section of a scenario file, as <see cref="ExpectationsReader"/> reads it: the invariants,
/// claims and limits that the scenario's runs must meet.
/// </summary>
internal sealed class ExpectationsWriter(Scenario scenario)
{
    public YamlMapping Write(Expectations expect)
    {
        var builder = new MappingBuilder();
        // Promises are the invariants to check. Named are those among them that the scenario lists explicitly.
        var hasNoClaimsOrLimits = expect is { Claims.Count: 0, Limits.Count: 0 };
        var hasDefaultInvariants = expect.Named.Count == 0 && expect.Promises.SequenceEqual(scenario.Testbed.Promises);
        // The default invariants are written only if the section would otherwise say nothing.
        if (hasNoClaimsOrLimits || !hasDefaultInvariants)
            builder.Add("invariants", MappingBuilder.CreateSequence(ListInvariantNames(expect)));
        if (expect.WithoutExemptions.Count > 0)
            builder.Add(
                "no-exemptions",
                MappingBuilder.CreateSequence(expect.WithoutExemptions.Select(invariant => invariant.Word)));
        foreach (var kind in expect.Claims.Select(claim => claim.Kind).Distinct())
        {
            var claims = expect.Claims.Where(claim => claim.Kind == kind).Select(Write);
            builder.Add(kind.ToString().ToLowerInvariant(), new YamlSequence(Place: default, [.. claims]));
        }

        if (expect.Limits.Count > 0)
            builder.Add("limits", new YamlSequence(Place: default, [.. expect.Limits.Select(Write)]));
        return builder.Mapping;
    }

    /// <summary>
    /// Returns the entries of <c>invariants</c>. Default invariants are left unnamed where possible, because naming one
    /// removes some of its exemptions.
    /// </summary>
    private IEnumerable<string> ListInvariantNames(Expectations expect)
    {
        var defaults = scenario.Testbed.Promises;
        var includesAllDefaults = defaults.All(expect.Promises.Contains);
        var canAbbreviateDefaults = includesAllDefaults && !defaults.All(expect.Named.Contains);
        if (!canAbbreviateDefaults) return expect.Promises.Select(invariant => invariant.Word).DefaultIfEmpty("none");

        // One word stands for all defaults. It is followed by the opt-in invariants and the explicitly named ones.
        return expect.Promises.Where(invariant => invariant.IsOnRequest || expect.Named.Contains(invariant))
            .Select(invariant => invariant.Word).Prepend(ExpectationsReader.DefaultWord);
    }

    private YamlMapping Write(Claim claim)
    {
        if (claim.Kind == ClaimKind.History)
            return new MappingBuilder()
                .Add("id", claim.Id)
                .Add("workload", scenario.Workloads[claim.Workload].Id)
                .Add("check", "linearizable")
                .Mapping;
        var builder =
            new MappingBuilder().Add("id", claim.Id).Add("that", MappingBuilder.CreateQuotedScalar(claim.That.Text));
        // After, During and Outside are indexes of steps. A negative index means that the key is absent.
        if (claim.HasDeadline)
            return builder
                .AddUnless(claim.After < 0, "after", GetStepId(claim.After))
                .Add("within", TimeText.Write(claim.Within))
                .AddTime("hold", claim.Hold)
                .Add("until", WriteWindowEdge(claim.Window.Until))
                .Mapping;
        var window = claim.Window;
        return builder
            .Add("from", WriteWindowEdge(window.From))
            .Add("until", WriteWindowEdge(window.Until))
            .AddUnless(window.During < 0, "during", GetStepId(window.During))
            .AddUnless(window.Outside < 0, "outside", GetStepId(window.Outside))
            .Mapping;
    }

    private YamlScalar? WriteWindowEdge(WindowEdge? edge)
    {
        if (edge is null) return null;
        // An edge is either a step or, if its step index is negative, a fixed time.
        return MappingBuilder.CreateScalar(edge.Step < 0 ? TimeText.Write(edge.Time) : GetStepId(edge.Step));
    }

    private static YamlMapping Write(Limit limit)
    {
        var builder = new MappingBuilder().Add("metric", limit.Metric);
        foreach (var bound in limit.Bounds)
        {
            // A bound's text is its YAML key, a space, and its value.
            var space = bound.Text.IndexOf(' ');
            builder.Add(bound.Text[..space], MappingBuilder.CreateQuotedScalar(bound.Text[(space + 1)..]));
        }

        return builder.Mapping;
    }

    private string GetStepId(int step) => step < 0 ? "" : scenario.Steps[step].Id;
}
