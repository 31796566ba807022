using System.Globalization;

namespace Ocf.Client;

/// <summary>
/// What libcpg knows about the <c>dlm_controld</c> of another node. That daemon passes its fence helper only a node id
/// and the time of day, so libcpg hands these records to the helper in an environment variable.
/// </summary>
/// <param name="Id">The Corosync node id, which is the node's number plus one.</param>
/// <param name="Incarnation">The node's incarnation when its daemon was last seen.</param>
/// <param name="Wins">
/// Whether the peer has returned after a split in which each side wants the other fenced, and wins the tie because it
/// has the lower id.
/// </param>
internal sealed record DlmPeer(int Id, ulong Incarnation, bool Wins)
{
    public const string EnvironmentVariable = "OCF_DLM_PEERS";

    public ulong NodeNumber => (ulong)Id - 1;

    /// <summary>Formats the value of the environment variable: one space-separated entry for each peer.</summary>
    public static string Format(IEnumerable<DlmPeer> peers) => string.Join(' ', peers.Select(
        peer => string.Create(CultureInfo.InvariantCulture, $"{peer.Id}:{peer.Incarnation}:{peer.Wins}")));

    /// <summary>Finds a peer in the output of <see cref="Format"/>. Returns null if it has no valid entry.</summary>
    public static DlmPeer? Find(string? peers, int id)
    {
        foreach (var entry in (peers ?? "").Split(' '))
        {
            if (entry.Split(':') is not [var idText, var incarnationText, var wins]) continue;
            if (idText != id.ToString(CultureInfo.InvariantCulture)) continue;
            if (ulong.TryParse(incarnationText, CultureInfo.InvariantCulture, out var incarnation))
                return new DlmPeer(id, incarnation, wins == bool.TrueString);
        }

        return null;
    }
}
