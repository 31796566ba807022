using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of invariant L3 (<c>operators-answered</c>) that demands that each election ends: a healthy majority
/// that has no node left to fence must give a vacant entry to a client that waits for it.
/// </summary>
/// <remarks>
/// An entry is a key that clients ask to hold: either exclusively, as in an election, or with a limited number of other
/// holders, as the permits of a semaphore. It is vacant while it has fewer holders than it allows.
/// </remarks>
internal sealed class VacantEntryChecker(IExactTruth truth)
{
    // By client: its node, and the key that it has asked to hold. Includes the clients that hold their key already.
    private readonly OrderedDictionary<object, (NodeId Node, string Key)> _candidates = [];

    /// <summary>Whether any client has asked to hold an entry, so that the run has tested this check.</summary>
    public bool IsExercised { get; private set; }

    /// <summary>Updates the candidates from the clients' requests since the last check.</summary>
    public void TrackCandidates()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            if (truth.NewlyRaised[i] is not (var node, ProgramTalked(var client, var message))) continue;
            var key = message switch
            {
                HoldPermit permit => HolderKeys.GetKey(permit),
                HoldEntry { IsExclusive: true } hold => hold.Key,
                _ => null,
            };
            if (key is not null)
            {
                _candidates[client] = (node, key);
                IsExercised = true;
            }
            else if (message is null) _candidates.Remove(client); // The client has ended.
        }
    }

    /// <summary>Describes a client that waits for a vacant entry; null if there is none.</summary>
    public string? FindUnservedClient()
    {
        foreach (var (node, key) in _candidates.Values)
            if (IsWaitingForVacantEntry(node, key) && !IsExcused(node))
                return $"a client on {truth.Cluster.NameOf(node)} still waits for '{key}', which "
                    + (HolderKeys.GetMaxHolders(key) == 1 ? "no client holds" : "has a free permit");
        return null;
    }

    /// <summary>Whether an exemption allows the cluster to leave a client on this node waiting.</summary>
    private bool IsExcused(NodeId node) => NoDeciderExemption.ExcusesVacancy(truth, node)
        || (truth.ViewOf(node) is { Nodes: var members }
            && (ClientOfDegradedNodeExemption.ExcusesVacancy(truth, members)
                || FencingUnavailableExemption.ExcusesVacancy(truth, node, members)));

    private bool IsWaitingForVacantEntry(NodeId node, string key)
    {
        var holders = truth.Holders.GetValueOrDefault(key) ?? [];
        var isVacant = holders.Count < HolderKeys.GetMaxHolders(key);
        if (!isVacant) return false;

        // The candidates include the holders, so a client on this node waits if the node has more candidates.
        var holdersOnNode = holders.Count(each => each.Node == node);
        var candidatesOnNode = _candidates.Values.Count(each => each == (node, key));
        return candidatesOnNode > holdersOnNode;
    }
}
