using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Rejects a peer whose incarnation number is below one that the cluster remembers, and sends it the higher number.
/// Such a node has a new or outdated disk and a clock that is behind. Suppose that incarnation 9 of n1 was fenced, and
/// n1 then joined as incarnation 5. The proof that 9 is off covers all lower numbers, so n1 would count as off while it
/// runs resources.
/// </summary>
internal sealed class IncarnationFilter
{
    private static readonly FindingKind TooLow = new(
        "peer-incarnation-too-low",
        "keeps {peer} out, because its incarnation (start number) is below an earlier one. That happens with a new "
        + "disk and a clock that is behind; {remedy}",
        "set its clock and restart it, or upgrade it");

    // By node index: the highest incarnation that the cluster remembers.
    private ulong[] _highestIncarnations = [];

    // Rejected peers whose release is too old to be sent the higher number.
    private NodeSet _rejectedOldReleases;

    /// <summary>Merges in a list of incarnations by node index, keeping the higher number for each node.</summary>
    public void MergeIncarnations(IReadOnlyList<ulong> incarnations)
    {
        if (incarnations.Count > _highestIncarnations.Length)
            Array.Resize(ref _highestIncarnations, incarnations.Count);
        for (var i = 0; i < incarnations.Count; i++)
            _highestIncarnations[i] = Math.Max(_highestIncarnations[i], incarnations[i]);
    }

    /// <summary>
    /// Returns whether a heartbeat's incarnation is high enough, and sends a rejection if not.
    /// <paramref name="highestHeard"/> is the highest incarnation of the peer that this node has heard, and
    /// <paramref name="isHighestRunning"/> is true if that incarnation is still running. A delayed packet of an earlier
    /// incarnation causes a rejection too. That is harmless, because a rejection names the incarnation that it is for,
    /// and the running incarnation sees that another one is meant.
    /// </summary>
    public bool TryAdmit(NodeId from, Heartbeat heartbeat, ulong highestHeard, bool isHighestRunning, Effects effects)
    {
        var highestRemembered = from.Index < _highestIncarnations.Length ? _highestIncarnations[from.Index] : 0;
        var minIncarnation = Math.Max(highestHeard, highestRemembered);
        _rejectedOldReleases -= from;
        if (heartbeat.Incarnation >= minIncarnation) return true;
        var newestSupportedLevel = heartbeat.Newest;
        if (newestSupportedLevel < FeatureLevel.IncarnationFloors)
        {
            // The peer's release does not understand the rejection, so warn the administrator instead. If a later
            // incarnation is running, this heartbeat is only a delayed packet, and needs no warning.
            if (!isHighestRunning) _rejectedOldReleases |= NodeSet.Of(from);
        }
        else if (minIncarnation <= Incarnations.MaxReported)
        {
            // A number above MaxReported would make the message invalid, so such a peer gets no answer.
            effects.Send(from, new IncarnationTooLow(heartbeat.Incarnation, minIncarnation));
        }

        return false;
    }

    public IEnumerable<Finding> FindingsAbout(NodeSet others, Func<NodeId, string> nameOf) =>
        (_rejectedOldReleases & others).Select(node => TooLow.About(nameOf(node)));
}
