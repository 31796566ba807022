using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The nodes that are left out first where a link is broken (paper 4.2.3). The newest evidence that tells the two ends
/// apart decides: the bad links of the moment, then those since the link broke, then those before.
/// </summary>
internal sealed class LossyNodes(BrokenLinks broken)
{
    private const int TokensToForget = 60;

    private NodeSet _present;
    private NodeSet _earlier;
    private Instant _forgetsAt;

    /// <param name="members">Those of a view with most votes; none without such a view.</param>
    public NodeSet Find(Instant now, BadLinks links, NodeSet members, TimingOptions timing)
    {
        Invariant.That(broken.AtFault.Count <= 1);
        if (!_present.IsEmpty) (_earlier, _forgetsAt) = (_present, now + TokensToForget * timing.Token);
        _present = links.Lossy(members);
        if (_present.Overlaps(broken.GivenUp)) return _present;

        var blamed = broken.AtFault.IsEmpty ? links.WorseOf(broken.GivenUp, members) : broken.AtFault;

        // The other lossy links of a node may seem good throughout a break (earlier-losses-tell-which-end-is-lossy).
        if (blamed.IsEmpty && now < _forgetsAt && broken.GivenUp.Count == 2 && !_earlier.Contains(broken.GivenUp))
            blamed = _earlier & broken.GivenUp;
        return !blamed.IsEmpty && links.MayLeaveOut(_present | blamed) ? _present | blamed : _present;
    }
}
