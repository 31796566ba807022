namespace Ocf.TestbedCli;

/// <summary>
/// A failure of a rehearsal, written as one line of three words, such as <c>web * down</c>. A user lists such lines in
/// an "accept file" to say that these failures are known and tolerated.
/// </summary>
/// <param name="Subject">A service, or the invariant that random faults violate.</param>
internal sealed record FailureLine(string Subject, string Fault, string Outcome)
{
    public const string AnyFault = "*";
    public const string Down = "down";
    public const string SometimesDown = "sometimes-down";
    public const string Unsafe = "unsafe";
    public const string NeverRan = "never-ran";
    public const string TooSlow = "too-slow";

    public static readonly string[] Outcomes = [Down, SometimesDown, Unsafe, NeverRan, TooSlow];

    /// <summary>
    /// Returns the failures of a report row, which sums up all runs of one fault on one service. A row that is both
    /// unsafe and down gives two failures, so that accepting one does not hide the other.
    /// </summary>
    public static IEnumerable<FailureLine> FromRow(RehearsalRow row)
    {
        var service = row.Service.Id;
        var fault = row.Fault.Name;
        var neverRanInSomeRun = row.WorstOutage is null || row.NeverRanSeeds is not [];
        if (neverRanInSomeRun) yield return new(service, AnyFault, NeverRan);

        var violatesInvariant = row.WorstOutage?.BlamedViolation is not null;
        if (violatesInvariant) yield return new(service, fault, Unsafe);

        // The unrecovered runs include those in which the service never ran, which are reported above.
        var stayedDownAfterFault = row.UnrecoveredRuns > row.NeverRanSeeds.Length;
        if (stayedDownAfterFault)
            yield return new(service, fault, row.UnrecoveredRuns == row.Runs ? Down : SometimesDown);
        if (row.IsTooSlow) yield return new(service, fault, TooSlow);
    }

    /// <summary>Returns whether this accepted line also accepts a failure that the rehearsal has found.</summary>
    public bool Covers(FailureLine found)
    {
        var coversFault = Fault == AnyFault || Fault == found.Fault;
        var coversOutcome = Outcome == found.Outcome || (Outcome == Down && found.Outcome == SometimesDown);
        return Subject == found.Subject && coversFault && coversOutcome;
    }

    public override string ToString() => $"{Subject} {Fault} {Outcome}";
}
