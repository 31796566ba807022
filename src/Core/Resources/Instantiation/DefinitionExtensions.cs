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

    /// <summary>
    /// Returns a hash of the definition as eight hex digits. Each parameter, and the agent with its user, is hashed
    /// separately. The hashes are added up, so that the order of the parameters does not matter.
    /// </summary>
    public static string ComputeDigest(this Resource resource)
    {
        var parts = resource.Parameters
            .Select(each => $"{each.Key}={each.Value}").Append($"{resource.Agent} {resource.Process.User}");
        var digest = parts.Select(ComputeFnv1aHash).Aggregate((sum, hash) => unchecked(sum + MixBits(hash)));
        return digest.ToString("x8", CultureInfo.InvariantCulture);
    }

    private static uint ComputeFnv1aHash(string text) =>
        text.Aggregate(FnvOffsetBasis, (hash, character) => unchecked((hash ^ character) * FnvPrime));

    private static uint MixBits(uint hash) => unchecked((hash ^ (hash >> 15)) * GoldenRatio);
}
