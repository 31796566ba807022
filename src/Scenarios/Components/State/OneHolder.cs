namespace Ocf.Scenarios;

/// <summary>
/// Checks that no two clients hold an exclusive entry at once, and that no semaphore has more holders than its limit. A
/// client holds an entry from when it receives the grant until it releases the entry, learns that it has lost it, or
/// can no longer run. <see cref="HolderExemptions"/> lists the cases in which only their fencing tokens tell two
/// holders apart.
/// </summary>
internal sealed class OneHolder(IProgramTruth truth)
{
    // By key: the highest fencing token that a holder has had.
    private readonly Dictionary<string, ulong> _tokens = [];

    public string? Check()
    {
        foreach (var (key, all) in truth.Holders)
        {
            var holders = all.FindAll(each => !truth.MayRevokeLate(each.Node));
            var limit = HeldKeys.LimitOf(key);
            // Check token order only for exclusive entries, because holders of concurrent permits learn of them in any
            // order.
            foreach (var (node, token) in limit == 1 ? all : [])
            {
                var last = _tokens.GetValueOrDefault(key);
                var isFrozen = truth.MayRevokeLate(node);
                var isOutOfOrder = token < last && !holders.Exists(each => each.Token == last);
                if (isOutOfOrder && !(isFrozen && FrozenNodeExemption.ExcusesLateHolder(truth)))
                    return $"a client on {truth.Cluster.NameOf(node)} holds '{key}' with token {token} after {last}";
                if (!isFrozen) _tokens[key] = Math.Max(last, token);
            }

            if (all.Count <= limit) continue;
            var isExempt = holders.Count <= limit
                ? FrozenNodeExemption.ExcusesLateHolder(truth)
                : UnfencedPairExemption.ExcusesHolder(truth, truth.Cluster);
            if (!isExempt)
                return $"clients on {string.Join(" and ", all.Select(each => truth.Cluster.NameOf(each.Node)))} "
                    + $"hold '{key}' at once";
        }

        return null;
    }
}
