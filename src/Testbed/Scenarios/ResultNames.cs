namespace Ocf.Cli;

/// <summary>The names under which the scenarios of one command leave their results.</summary>
internal static class ResultNames
{
    /// <summary>
    /// Each scenario has its own name. A copy whose name was not changed gets <c>NAME~2</c>, which no scenario can be
    /// called.
    /// </summary>
    public static IReadOnlyList<string> Of(IEnumerable<string> scenarioNames)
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
