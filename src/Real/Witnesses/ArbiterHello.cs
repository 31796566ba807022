using System.Globalization;
using System.Text;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>A node's first frame. The arbiter answers with an empty frame, or with its reason to refuse.</summary>
/// <param name="Fingerprint">
/// The fingerprint of the cluster's current key. If the connection was authenticated with a previous key, this
/// introduces its successor.
/// </param>
/// <param name="HasPreviousKey">Whether other nodes may still use the previous key.</param>
internal sealed record ArbiterHello(string Cluster, NodeId Node, string Fingerprint, bool HasPreviousKey)
{
    public const string Protocol = "ocf-arbiter/1";

    /// <summary>Parses the frame, which is a line of five words as <see cref="ToFrame"/> writes it.</summary>
    /// <returns>Null if the frame is malformed. Extra words are ignored, so that later releases can add some.</returns>
    public static ArbiterHello? Parse(byte[] frame)
    {
        var words = Encoding.UTF8.GetString(frame).Split(' ');
        if (words is not [Protocol, var cluster, var node, var fingerprint, var previous, ..]) return null;
        if (!IsClusterName(cluster) || !TlsIdentity.IsFingerprint(fingerprint)) return null;
        if (!bool.TryParse(previous, out var hasPrevious)) return null;
        if (!byte.TryParse(node, CultureInfo.InvariantCulture, out var number)) return null;
        return number < NodeSet.Capacity ? new(cluster, new NodeId(number), fingerprint, hasPrevious) : null;
    }

    public static bool IsClusterName(string text) =>
        text.Length is > 0 and < 256
            && !text.Any(character => char.IsWhiteSpace(character) || char.IsControl(character));

    public byte[] ToFrame() =>
        Encoding.UTF8.GetBytes($"{Protocol} {Cluster} {Node.Index} {Fingerprint} {HasPreviousKey}");
}
