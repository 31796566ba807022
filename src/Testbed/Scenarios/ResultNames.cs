namespace Ocf.TestbedCli;

/// <summary>Names the results folders of the scenarios that one command runs.</summary>
internal static class ResultNames
{
    /// <summary>
    /// Returns a unique folder name for each scenario. A duplicate name, as in a copied file, becomes <c>NAME~2</c>,
    /// which is not a valid scenario name and so cannot collide.
    /// </summary>
    public static IReadOnlyList<string> MakeUnique(IEnumerable<string> scenarioNames)
    {
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        var names = new List<string>();
        foreach (var name in scenarioNames)
        {
            var count = counts.GetValueOrDefault(name) + 1;
            counts[name] = count;
            names.Add(count == 1 ? name : $"{name}~{count}");
        }

        return names;
    }
}
