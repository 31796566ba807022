namespace Ocf.Scenarios;

/// <summary>
/// No two programs hold an exclusive entry at once. A program holds it from the moment in which it is told so until
/// it gives the entry back, is told that it has lost it, or cannot run any more. Without fencing a lost node counts as
/// off while its programs go on; then only their tokens tell them apart.
/// </summary>
internal sealed class OneHolder(IProgramTruth truth)
{
    private readonly Dictionary<string, ulong> _tokens = [];

    public string? Look()
    {
        foreach (var (key, holders) in truth.Holders)
        {
            foreach (var (node, token) in holders)
            {
                var last = _tokens.GetValueOrDefault(key);
                if (token < last && !holders.Exists(each => each.Token == last))
                    return $"a program on {truth.Cluster.NameOf(node)} holds '{key}' with token {token} after {last}";
                _tokens[key] = Math.Max(last, token);
            }

            if (holders.Count > 1 && truth.Cluster.Properties.FencingEnabled)
                return $"programs on {string.Join(" and ", holders.Select(each => truth.Cluster.NameOf(each.Node)))} "
                    + $"hold '{key}' at once";
        }

        return null;
    }
}
