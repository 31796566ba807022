namespace Ocf.Scenarios;

/// <summary>Reads the kinds of fault that a swarm chooses from.</summary>
internal sealed class FaultMixReader(VerbParseContext reading)
{
    private const int MaxWeight = 1000;

    private readonly IReadOnlyList<ChaosKind> _kinds = reading.Context.Verbs.Faults;

    /// <summary>
    /// Returns the default mix: each kind that the cluster can have, except those that a scenario must name.
    /// </summary>
    public IReadOnlyList<ChaosShare> GetDefaultMix(bool includesUnsafeKinds)
    {
        var mix = new List<ChaosShare>();
        foreach (var kind in _kinds)
        {
            var isIncluded = (kind.IsSafe || includesUnsafeKinds) && !kind.IsOnRequest;
            if (isIncluded && kind.CanHappenIn(reading.Cluster)) mix.Add(new ChaosShare(kind, kind.Weight));
        }
        return mix;
    }

    /// <summary>
    /// Reads the value of <c>mix</c>: the word <c>operators</c>, a mapping from kinds to weights, or a list of kinds.
    /// </summary>
    public IReadOnlyList<ChaosShare> Read(YamlNode node)
    {
        if (node is YamlScalar { Value: "operators" }) return GetOperatorMix();
        var mix = new List<ChaosShare>();
        if (node is YamlMapping weights)
            foreach (var (key, value) in weights.Entries)
                AddKind(mix, key, value);
        else
            foreach (var item in reading.Values.List(node, "'mix'"))
                if (reading.Values.Scalar(item, "a kind of fault") is { } name)
                    AddKind(mix, name, weight: null);
        if (node is YamlMapping { Entries.Count: 0 } or YamlSequence { Items.Count: 0 })
            reading.ReportError(node.Place, Codes.MissingKey, "'mix' is empty: leave it out for every kind of fault");
        return mix;
    }

    /// <summary>Returns the mix <c>operators</c>: the safe operator commands, except <c>reconfigure</c>.</summary>
    private ChaosShare[] GetOperatorMix() =>
    [
        .. from verb in reading.Context.Verbs.Kinds
           where verb.Family == VerbFamily.Operator && verb != Reconfigure.Definition
           from kind in verb.Faults
           where kind.IsSafe && kind.CanHappenIn(reading.Cluster)
           select new ChaosShare(kind, kind.Weight),
    ];

    /// <summary>Adds the named kind to the mix. A null <paramref name="weight"/> selects the kind's default.</summary>
    private void AddKind(List<ChaosShare> mix, YamlScalar name, YamlNode? weight)
    {
        if (_kinds.FirstOrDefault(each => each.Name == name.Value) is not { } kind)
        {
            var hint = Suggestion.Hint(name.Value, _kinds.Select(each => each.Name), "kinds of fault");
            reading.ReportError(name.Place, Codes.UnknownWord, $"unknown kind of fault '{name.Value}'.{hint}");
            return;
        }

        if (mix.Any(share => share.Kind == kind))
            reading.ReportError(name.Place, Codes.DuplicateName, $"'{name.Value}' stands in the mix twice");
        if (!kind.CanHappenIn(reading.Cluster))
            reading.ReportError(
                name.Place, Codes.Contradiction,
                $"'{name.Value}' cannot happen here: the cluster has {DescribeObstacle(kind)}");
        mix.Add(
            new ChaosShare(kind, reading.Values.Number(weight, $"'{name.Value}'", kind.Weight, min: 1, MaxWeight)));
    }

    /// <summary>Completes the sentence "the cluster has…" with what keeps this kind of fault from happening.</summary>
    private static string DescribeObstacle(ChaosKind kind) => kind.Needs switch
    {
        ChaosNeeds.Switches => "no fencing device",
        ChaosNeeds.NoWatchdog => "a watchdog in the place of a power switch",
        ChaosNeeds.Resources => "no resource",
        ChaosNeeds.Networks => "one network or one node only",
        ChaosNeeds.ManagedGroups => "no resource that is enabled and managed",
        ChaosNeeds.Tickets => "no constraint with a ticket",
        ChaosNeeds.HealthReports => "no resource that takes health reports",
        ChaosNeeds.Witness => "no arbiter and no quorum disk",
        _ => "one node only",
    };
}
