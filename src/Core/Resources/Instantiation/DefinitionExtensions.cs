using System.Globalization;

namespace Ocf.Resources;

/// <summary>
/// Compares and hashes resource definitions. A definition is what identifies an instance to its agent: the agent, the
/// user and the parameters. An instance can be found and stopped only with the definition with which it was started.
/// </summary>
internal static class DefinitionExtensions
{
    private const uint FnvOffsetBasis = 2166136261, FnvPrime = 16777619;

    /// <summary>The multiplier of Fibonacci hashing, which mixes each part's hash before it is added.</summary>
    private const uint GoldenRatio = 2654435769;

    public static bool HasSameDefinition(this Resource resource, Resource other) =>
        resource.HasSameAgent(other) && resource.Parameters.Count == other.Parameters.Count
        && resource.Parameters.All(other.Parameters.Contains);

    public static bool HasSameAgent(this Resource resource, Resource other) =>
        resource.Agent == other.Agent && resource.Process.User == other.Process.User;

    /// <summary>FNV-1a of each part, added up so that the order of the parameters does not matter.</summary>
    public static string ComputeDigest(this Resource resource) => resource.Parameters
        .Select(each => $"{each.Key}={each.Value}").Append($"{resource.Agent} {resource.Process.User}")
        .Select(part => part.Aggregate(FnvOffsetBasis, (hash, character) => unchecked((hash ^ character) * FnvPrime)))
        .Aggregate((sum, hash) => unchecked(sum + (hash ^ hash >> 15) * GoldenRatio))
        .ToString("x8", CultureInfo.InvariantCulture);
}
