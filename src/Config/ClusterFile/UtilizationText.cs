namespace Ocf.Scenarios;

/// <summary>Reads <c>utilization</c>: amounts of whatever an administrator counts, such as memory.</summary>
internal static class UtilizationText
{
    private const int MaxAmount = 1_000_000;

    public static IReadOnlyList<KeyValuePair<string, int>> Read(ValueReader values, YamlNode? node)
    {
        if (values.Mapping(node, "'utilization'") is not { } mapping) return [];
        var amounts = new List<KeyValuePair<string, int>>();
        foreach (var (key, value) in mapping.Mapping.Entries)
        {
            if (Names.Check(key.Value, "name of a capacity") is { } nameError)
                values.Diagnostics.Error(key.Place, Codes.BadName, nameError);
            var amount = values.Number(value, $"'{key.Value}'", otherwise: 0, min: 0, MaxAmount);
            amounts.Add(KeyValuePair.Create(key.Value, amount));
        }

        return amounts;
    }
}
