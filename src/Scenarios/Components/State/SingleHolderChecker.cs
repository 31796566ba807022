namespace Ocf.Scenarios;

/// <summary>
/// Checks that no two clients hold an exclusive entry at once, and that no semaphore has more holders than its limit. A
/// client holds an entry from when it receives the grant until it releases the entry, learns that it has lost it, or
/// can no longer run. Also checks that the fencing tokens of an exclusive entry's successive holders never decrease.
/// <see cref="HolderExemptions"/> lists the cases in which two holders at once are tolerated.
/// </summary>
internal sealed class SingleHolderChecker(IProgramTruth truth)
{
    // By key: the highest fencing token that a holder has had.
    private readonly Dictionary<string, ulong> _highestTokens = [];

    /// <summary>Returns a description of the first violation, or null if there is none.</summary>
    public string? Check()
    {
        foreach (var (key, allHolders) in truth.Holders)
        {
            // MayRevokeLate means that the node is frozen, so its clients may learn too late that they lost the entry.
            var unfrozenHolders = allHolders.FindAll(each => !truth.MayRevokeLate(each.Node));
            var limit = HolderKeys.GetMaxHolders(key);
            // Check token order only for exclusive entries. The holders of a semaphore learn of their grants in any
            // order.
            var exclusiveHolders = limit == 1 ? allHolders : [];
            foreach (var (node, token) in exclusiveHolders)
            {
                var highestToken = _highestTokens.GetValueOrDefault(key);
                var isFrozen = truth.MayRevokeLate(node);
                // An older token is out of order unless the holder of the highest token still holds the entry. Two
                // holders at once are reported after this loop instead.
                var isOutOfOrder = token < highestToken && !unfrozenHolders.Exists(each => each.Token == highestToken);
                var isExcusedByFreeze = isOutOfOrder && isFrozen && FrozenNodeExemption.ExcusesLateHolder(truth);
                if (isOutOfOrder && !isExcusedByFreeze)
                    return $"a client on {truth.Cluster.NameOf(node)} holds '{key}' with token {token} after "
                        + $"{highestToken}";
                if (!isFrozen) _highestTokens[key] = Math.Max(highestToken, token);
            }

            if (allHolders.Count <= limit) continue;
            // There are too many holders. If the limit holds without those on frozen nodes, the freeze may excuse the
            // excess. Otherwise the only excuse is that this is a two-node cluster without fencing.
            var isExempt = unfrozenHolders.Count <= limit
                ? FrozenNodeExemption.ExcusesLateHolder(truth)
                : UnfencedPairExemption.ExcusesHolder(truth, truth.Cluster);
            if (!isExempt)
                return $"clients on {string.Join(" and ", allHolders.Select(each => truth.Cluster.NameOf(each.Node)))} "
                    + $"hold '{key}' at once";
        }

        return null;
    }
}
