using System.Globalization;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>Checks the parameters of a resource against its agent's meta-data.</summary>
public static class ParameterCheck
{
    private static readonly string[] BooleanSpellings = ["true", "false", "yes", "no", "on", "off", "1", "0"];

    /// <summary>Returns a message for each unknown or missing parameter, and for an unsupported API version.</summary>
    /// <param name="given">The parameters of the resource.</param>
    /// <param name="nearest">
    /// Suggests the known name that is closest to a misspelt one; null to make no suggestions.
    /// </param>
    public static IEnumerable<string> FaultsOf(
        AgentDescription agent,
        IReadOnlyList<KeyValuePair<string, string>> given,
        Func<string, IEnumerable<string>, string?>? nearest = null)
    {
        if (agent.VersionFault is { } versionFault) yield return versionFault;
        string[] names = [.. given.Select(each => ParameterName.ForAgent(each.Key))];
        foreach (var name in names)
        {
            if (agent.Parameters.Any(each => each.Name == name)) continue;
            var suggestion = nearest?.Invoke(name, agent.Parameters.Select(each => each.Name));
            yield return $"there is no parameter '{name}'"
                + (suggestion is null ? "" : $"; did you mean '{suggestion}'?");
        }

        foreach (var parameter in agent.Parameters)
        {
            var needsValue = parameter.IsRequired && string.IsNullOrEmpty(parameter.Default);
            if (!needsValue || names.Contains(parameter.Name)) continue;
            yield return $"the parameter '{parameter.Name}' is missing" +
                (parameter.ShortText == "" ? "" : $": {parameter.ShortText}");
        }
    }

    /// <summary>
    /// Returns a warning for each value that does not match the type that the agent declares. These are not errors,
    /// because agents are inexact about types: some declare a list of hosts as a number.
    /// </summary>
    public static IEnumerable<string> DoubtsOf(
        AgentDescription agent, IReadOnlyList<KeyValuePair<string, string>> given) =>
        from each in given
        join parameter in agent.Parameters on each.Key equals parameter.Name
        let expectation = DescribeTypeMismatch(each.Value, parameter)
        where expectation is not null
        select $"{each.Key}={each.Value}: the agent wants {expectation}";

    /// <summary>
    /// Returns the groups of parameters that must be unique, but are equal in two resources of the agent.
    /// </summary>
    public static IEnumerable<string> ClashesOf(
        AgentDescription agent,
        IReadOnlyList<KeyValuePair<string, string>> one,
        IReadOnlyList<KeyValuePair<string, string>> other) =>
        from names in GetUniqueGroups(agent)
        let firstValues = one.Where(each => names.Contains(each.Key)).ToHashSet()
        where firstValues.Count > 0 && firstValues.SetEquals(other.Where(each => names.Contains(each.Key)))
        select string.Join(" and ", names);

    /// <summary>Returns the parameter names of each group whose values must be unique among resources.</summary>
    internal static IEnumerable<IEnumerable<string>> GetUniqueGroups(AgentDescription agent) =>
        from parameter in agent.Parameters
        where parameter.UniqueGroup != ""
        group parameter.Name by parameter.UniqueGroup;

    /// <summary>Returns a warning for each given parameter that the agent has deprecated.</summary>
    public static IEnumerable<string> DeprecatedOf(
        AgentDescription agent, IReadOnlyList<KeyValuePair<string, string>> given) =>
        from parameter in agent.Parameters
        where parameter.IsDeprecated && given.Any(each => each.Key == parameter.Name)
        select $"the parameter '{parameter.Name}' is deprecated"
            + (parameter.ReplacedWith.Count == 0 ? "" : $"; use '{string.Join("', '", parameter.ReplacedWith)}'");

    /// <summary>Describes the values that the parameter's type allows; null if the value is one of them.</summary>
    private static string? DescribeTypeMismatch(string value, AgentParameter parameter) => parameter.Type switch
    {
        "integer" when !long.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _) =>
            "a whole number",
        "boolean" when !BooleanSpellings.Contains(value.ToLowerInvariant()) => "true or false",
        "select" when !parameter.Choices.Contains(value) => $"one of {string.Join(", ", parameter.Choices)}",
        _ => null,
    };
}
