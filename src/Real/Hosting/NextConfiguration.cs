using Ocf.Configuration;

namespace Ocf.Real;

/// <summary>A cluster file together with the revision that it belongs to.</summary>
/// <param name="File">The content of the cluster file.</param>
internal sealed record NextConfiguration(byte[] File, AgreedText Agreed)
{
    /// <summary>The file to fall back to if no incarnation can start with this one, or null if there is none.</summary>
    public byte[]? Fallback { get; init; }
}
