namespace Ocf.Scenarios;

/// <summary>
/// Grants exemptions to checkers, and records those that one run has needed. An exemption is a named case in which a
/// violation of an invariant is tolerated. This class also owns the trackers of past commands, lagging replicas and
/// quorums, which checkers consult to decide whether an exemption applies.
/// </summary>
public sealed class ExemptionLog
{
    private readonly List<(string? Invariant, Exemption Exemption)> _granted = [];

    // By invariant id: the name of the last exemption that it requested although the scenario allows it none.
    private readonly Dictionary<string, string> _refused = [];
    private readonly List<(string? Invariant, string Part)> _uncheckedParts = [];

    /// <summary>The ids of the invariants to which the scenario allows no exemption.</summary>
    internal IReadOnlyList<string> InvariantsWithoutExemptions { get; set; } = [];

    /// <summary>The name of an exemption that a test has disabled.</summary>
    internal string? DisabledExemption { get; set; }

    /// <summary>Set temporarily to try a check without any exemptions.</summary>
    internal bool DeniesAll { get; set; }

    /// <summary>
    /// The id of an invariant that could not be met without an operator, so that the simulated operator has stepped in;
    /// null if there is none. That invariant is then denied the exemptions that only wait for an operator
    /// (<c>AwaitsOperator</c>).
    /// </summary>
    internal string? InvariantAfterOperatorIntervention { get; set; }

    /// <summary>Tracks when the cluster last settled, after which earlier faults and commands excuse nothing.</summary>
    internal SettlingTracker Settling { get; } = new();

    internal CommandHistory Commands => field ??= new CommandHistory(Settling);

    /// <summary>Tracks which nodes' copies of the replicated state may be behind.</summary>
    internal ReplicaLagTracker ReplicaLag => field ??= new ReplicaLagTracker(Settling);

    internal QuorumHistory Quorums => field ??= new QuorumHistory(ReplicaLag);

    internal UnseenNodeTracker UnseenNodes { get; } = new();

    /// <summary>
    /// The id of the invariant whose checker is running, or null while the test environment runs its own checks.
    /// </summary>
    internal string? CurrentInvariant { get; set; }

    /// <summary>
    /// Set while a run repeats its checks until the cluster has recovered. Exemptions are then granted but not
    /// recorded, because only the final check counts.
    /// </summary>
    internal bool IsProvisional { get; set; }

    /// <summary>
    /// Requests an exemption for the running checker. Call this last, only if the check would otherwise fail, because a
    /// grant marks the invariant as not judged in this run.
    /// </summary>
    /// <returns>False if the exemption is denied, so that the violation must be reported.</returns>
    public bool Grant(Exemption exemption) => GrantTo(CurrentInvariant, exemption);

    /// <summary>Like <see cref="Grant"/>, but for a given invariant.</summary>
    /// <param name="invariant">The invariant's id, or null for every invariant that declares the exemption.</param>
    internal bool GrantTo(string? invariant, Exemption exemption)
    {
        if (invariant is not null && InvariantsWithoutExemptions.Contains(invariant))
        {
            _refused[invariant] = exemption.Name;
            return false;
        }

        if (!WouldGrant(exemption)) return false;
        if (!IsProvisional && !_granted.Contains((invariant, exemption))) _granted.Add((invariant, exemption));
        return true;
    }

    /// <summary>Updates the histories before the checkers run.</summary>
    internal void UpdateHistories(ITruth truth, Aspect changed)
    {
        Settling.Update(truth, changed, Commands);
        Commands.Update(truth);
        var isLogIntact = ReplicaLag.Update(truth);
        if (isLogIntact) Quorums.ExpectedWinners?.OnLogIntact();
        Quorums.Update(truth, changed);
        UnseenNodes.Update(truth, changed);
    }

    /// <summary>Returns whether the exemption would be granted.</summary>
    internal bool WouldGrant(Exemption exemption)
    {
        if (DeniesAll || exemption.Name == DisabledExemption) return false;
        if (CurrentInvariant is not null && InvariantsWithoutExemptions.Contains(CurrentInvariant)) return false;
        var hasOperatorIntervened =
            InvariantAfterOperatorIntervention is not null && CurrentInvariant == InvariantAfterOperatorIntervention;
        return !exemption.AwaitsOperator || !hasOperatorIntervened;
    }

    /// <summary>
    /// Returns the last exemption that was refused to the invariant because it is one of
    /// <see cref="InvariantsWithoutExemptions"/>; null if there is none.
    /// </summary>
    internal string? GetRefusedExemption(string invariant) => _refused.GetValueOrDefault(invariant);

    /// <summary>Records that the running checker lacks the facts to check this part of its invariant.</summary>
    internal void RecordUncheckedPart(string part)
    {
        if (!_uncheckedParts.Contains((CurrentInvariant, part))) _uncheckedParts.Add((CurrentInvariant, part));
    }

    internal IEnumerable<string> GetUncheckedParts(string invariant) =>
        _uncheckedParts.Where(each => each.Invariant == invariant).Select(each => each.Part);

    /// <summary>
    /// Returns the names of the exemptions that were granted to the invariant. One that was granted to no particular
    /// invariant is included if it is among those that this invariant has <paramref name="declared"/>.
    /// </summary>
    internal IEnumerable<string> GetGrantedExemptions(string invariant, IReadOnlyList<Exemption> declared) =>
        from each in _granted
        where each.Invariant == invariant || (each.Invariant is null && declared.Contains(each.Exemption))
        select each.Exemption.Name;
}
