namespace Ocf.Scenarios;

/// <summary>Writes <c>expect</c>, as <see cref="ExpectationsReader"/> reads it.</summary>
internal sealed class ExpectationsWriter(Scenario scenario)
{
    public YamlMapping Write(Expectations expect)
    {
        var text = new MappingBuilder();
        var isEmpty = expect is { Claims.Count: 0, Limits.Count: 0 };
        if (isEmpty || expect.Named.Count > 0 || !expect.Promises.SequenceEqual(scenario.Testbed.Promises))
            text.Add("invariants", MappingBuilder.Words(WordsOfInvariants(expect)));
        if (expect.Unexcused.Count > 0)
            text.Add("no-exemptions", MappingBuilder.Words(expect.Unexcused.Select(invariant => invariant.Word)));
        foreach (var kind in expect.Claims.Select(claim => claim.Kind).Distinct())
        {
            var claims = expect.Claims.Where(claim => claim.Kind == kind).Select(Write);
            text.Add(kind.ToString().ToLowerInvariant(), new YamlSequence(Place: default, [.. claims]));
        }

        if (expect.Limits.Count > 0)
            text.Add("limits", new YamlSequence(Place: default, [.. expect.Limits.Select(Write)]));
        return text.Mapping;
    }

    /// <summary>
    /// Returns the entries of <c>invariants</c>. Default invariants are left unnamed where possible, because naming one
    /// removes some of its exemptions.
    /// </summary>
    private IEnumerable<string> WordsOfInvariants(Expectations expect)
    {
        var defaults = scenario.Testbed.Promises;
        if (!defaults.All(expect.Promises.Contains) || defaults.All(expect.Named.Contains))
            return expect.Promises.Select(invariant => invariant.Word).DefaultIfEmpty("none");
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
        var text = new MappingBuilder().Add("id", claim.Id).Add("that", MappingBuilder.Quote(claim.That.Text));
        if (claim.HasDeadline)
            return text
                .AddUnless(claim.After < 0, "after", IdOf(claim.After))
                .Add("within", TimeText.Write(claim.Within))
                .AddTime("hold", claim.Hold)
                .Add("until", Edge(claim.Window.Until))
                .Mapping;
        var window = claim.Window;
        return text
            .Add("from", Edge(window.From))
            .Add("until", Edge(window.Until))
            .AddUnless(window.During < 0, "during", IdOf(window.During))
            .AddUnless(window.Outside < 0, "outside", IdOf(window.Outside))
            .Mapping;
    }

    private YamlScalar? Edge(WindowEdge? edge)
    {
        if (edge is null) return null;
        return MappingBuilder.Word(edge.Step < 0 ? TimeText.Write(edge.Time) : IdOf(edge.Step));
    }

    private static YamlMapping Write(Limit limit)
    {
        var text = new MappingBuilder().Add("metric", limit.Metric);
        foreach (var bound in limit.Bounds)
        {
            // A bound's text is its YAML key, a space, and its value.
            var space = bound.Text.IndexOf(' ');
            text.Add(bound.Text[..space], MappingBuilder.Quote(bound.Text[(space + 1)..]));
        }

        return text.Mapping;
    }

    private string IdOf(int step) => step < 0 ? "" : scenario.Steps[step].Id;
}
