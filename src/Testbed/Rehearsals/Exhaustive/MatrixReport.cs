using System.Text.Json;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// Prepares a <see cref="FaultMatrix"/> for the text and HTML reports: it numbers the faults from 1, and describes each
/// cell in words. A cell holds the results of all runs that begin with the same first (row) and second (column) fault.
/// </summary>
/// <remarks>
/// The search has "exhausted" a cell when it has tried all of the cell's runs. A large search may be divided into
/// "shards", each of which covers only some of the cells.
/// </remarks>
internal sealed class MatrixReport(FaultMatrix matrix)
{
    /// <summary>The number of the column that has no second fault.</summary>
    public const int NoSecondFault = 0;

    private readonly Dictionary<string, int> _numbers =
        matrix.Faults.Index().ToDictionary(each => each.Item.Name, each => each.Index + 1);

    private readonly Dictionary<(string, string?), MatrixCell> _cells =
        matrix.Cells.ToDictionary(each => (each.First, each.Second));

    /// <summary>The characters that stand for cells, each with its CSS class and its meaning.</summary>
    public static IReadOnlyList<(string Signs, string Style, string Meaning)> Legend { get; } =
    [
        (".", "none", "no downtime"),
        ("1-9", "time", "down for up to so many tens of seconds"),
        ("+", "long", "for longer"),
        ("r", "repair", "down until the faults are repaired"),
        ("o", "command", "and then needs a command"),
        ("!", "broken", "an invariant of liveness fails"),
        ("X", "unsafe", "unsafe"),
        ("?", "open", "no verdict"),
    ];

    public FaultMatrix Matrix => matrix;

    /// <summary>The second fault of each column. The first column is null, for the first fault alone.</summary>
    public IReadOnlyList<MatrixFault?> Columns { get; } = [null, .. matrix.Depth > 1 ? matrix.Faults : []];

    /// <summary>Describes the extent of the search, such as "sequences of up to 2 faults, out of 40 …".</summary>
    public string SizeText =>
        $"sequences of up to {HumanFormat.Count(matrix.Depth, "fault")}, out of {matrix.Faults.Count} "
            + $"faults and commands{(matrix.Shard is { } shard ? $", shard {shard}" : "")}";

    /// <summary>Each cell with its worst run, sorted with the worst first.</summary>
    public IEnumerable<(MatrixCell Cell, SequenceOutcome Worst)> CellsWorstFirst =>
        from cell in matrix.Cells
        // A cell without runs has no worst run, and is left out.
        from worst in new[] { cell.Worst }.OfType<SequenceOutcome>()
        orderby worst.Severity descending
        select (cell, worst);

    /// <summary>
    /// One entry for each violated invariant and cause, safety violations first. Its text counts the cells that have
    /// the violation, and its cell is the simplest example: the one whose worst run has the fewest faults.
    /// </summary>
    public IEnumerable<(MatrixCell Cell, string Text)> Failures =>
        from each in CellsWorstFirst
        from broken in each.Worst.Broken
        group (each.Cell, each.Worst, broken) by (broken.IsSafety, broken.Invariant, broken.Cause) into sameViolation
        orderby sameViolation.Key.IsSafety descending
        let first = sameViolation.MinBy(each => each.Worst.Faults.Count)
        select (first.Cell,
            $"{sameViolation.Key.Invariant} fails in {HumanFormat.Count(sameViolation.Count(), "cell")}. "
                + $"{DescribeFaults(first.Worst)}: {first.broken.Explanation}. {sameViolation.Key.Cause}".TrimEnd());

    /// <summary>The cells that exceed <c>--max-downtime</c>, those with one fault first.</summary>
    public IEnumerable<(MatrixCell Cell, string Text)> CellsOverDowntimeLimit =>
        from each in CellsWorstFirst
        where matrix.ExceedsLimit(each.Cell)
        orderby each.Cell.Second is not null
        select (each.Cell, $"{DescribeFaults(each.Worst)}: {DescribeResult(each.Worst)}.");

    /// <summary>One sentence that sums up the search, by its most serious result.</summary>
    public string Verdict
    {
        get
        {
            if (matrix.Cells.Any(each => each.Safe == false))
                return "Some of these faults can destroy data in this cluster.";
            if (matrix.Cells.Any(each => each.FailedRuns > 0))
                return "No sequence that was tried is unsafe, but in some the cluster does not react as it should.";
            if (!matrix.Passed)
                return $"The downtime exceeds the limit in "
                    + $"{HumanFormat.Count(CellsOverDowntimeLimit.Count(), "cell")}.";
            if (matrix.ExitCode != ExitCode.Success)
                return "No sequence that was tried breaks an invariant, but not all have a verdict.";
            if (matrix.Shard is not null) return "No sequence of this shard breaks an invariant.";
            return $"No sequence of up to {HumanFormat.Count(matrix.Depth, "fault")} breaks an invariant.";
        }
    }

    /// <summary>
    /// A warning about single faults after which a service stays down; null if the cluster survives each one. It
    /// accompanies the verdict, because a cluster that never fails over breaks no invariant either.
    /// </summary>
    public string? SingleFaultWarning
    {
        get
        {
            var fatal = matrix.Faults.Where(IsFatalAlone).ToList();
            if (fatal.Count == 0 || matrix.Shard is not null) return null;
            var count = HumanFormat.Number(fatal.Count);
            return $"A service does not return by itself after {count} of the single faults and commands, "
                + $"such as: {fatal[0].Title}. A rehearsal without --exhaustive gives causes and remedies.";
        }
    }

    /// <summary>The summary lines: the cells by outcome, the coverage of the search, and the exemptions used.</summary>
    public IEnumerable<string> Totals
    {
        get
        {
            var cellsByStyle = matrix.Cells.ToLookup(each => SignOf(each).Style);

            // These three styles are the cells whose services return without an operator (see Legend).
            var survived = cellsByStyle["none"].Concat(cellsByStyle["time"]).Concat(cellsByStyle["long"]).ToList();
            var longest = survived.Select(each => each.WorstDowntimeSeconds).DefaultIfEmpty().Max();
            if (matrix.Cells.Any(each => each.FailedRuns > 0))
                yield return $"cells that fail: {FormatCellCount("unsafe")} unsafe, "
                    + $"{FormatCellCount("broken")} in liveness";
            yield return $"{HumanFormat.Count(survived.Count, "cell")} without an operator, down for at most "
                + $"{FormatSeconds(longest)}; {FormatCellCount("repair")} down until repaired; "
                + $"{FormatCellCount("command")} need a command after that";

            var unfinishedCells = matrix.Cells.Count(each => !each.Exhausted);
            var whyNotExhausted = unfinishedCells > 0
                ? $"not exhausted: the search ended before {unfinishedCells} of {matrix.Cells.Count} cells;"
                : "not exhausted until 'ocf sim merge' has all shards;";
            var coverage = matrix.Exhausted ? "exhausted:" : whyNotExhausted;
            yield return $"{coverage} {HumanFormat.Count(matrix.Runs, "run")}, "
                + $"{HumanFormat.Count(matrix.ChoicePoints, "choice point")}, "
                + $"in {HumanFormat.Duration(TimeSpan.FromSeconds((double)matrix.WallSeconds))}";

            var exemptions = matrix.Cells.SelectMany(each => each.Exemptions)
                .GroupBy(each => each.Key, each => each.Value)
                .OrderByDescending(each => each.Sum())
                .Select(each => $"{each.Key} in {HumanFormat.Number(each.Sum())}");
            var excusedRuns = new ExcusedRuns(matrix.Runs, matrix.ExcusedRuns);
            if (excusedRuns is { Excused: > 0, Line: { } line })
                yield return $"{line}: {string.Join(", ", exemptions)}";

            string FormatCellCount(string style) => HumanFormat.Number(cellsByStyle[style].Count());
        }
    }

    private decimal MaxDowntimeSeconds => matrix.MaxDowntimeSeconds ?? 0;

    public static string FormatSeconds(decimal seconds) => Rehearsal.FormatTime(TimeSpan.FromSeconds((double)seconds));

    public static string DescribeFaults(SequenceOutcome run) => string.Join("; then ", run.Faults);

    /// <summary>Returns a cell; null if the first fault has no row, or the cell is in another shard.</summary>
    public MatrixCell? CellOf(MatrixFault first, MatrixFault? second) =>
        _cells.GetValueOrDefault((first.Name, second?.Name));

    public int NumberOf(string? fault) => fault is null ? NoSecondFault : _numbers[fault];

    /// <summary>
    /// Returns the id that names a cell's files. It uses numbers, because the names of faults could be too long.
    /// </summary>
    public string IdOf(MatrixCell cell) => $"faults-{NumberOf(cell.First)}-{NumberOf(cell.Second)}";

    /// <summary>
    /// Explains why a fault has no row of its own; null if it has one. Either the fault applies only after another
    /// fault, or it is symmetric to a twin (<c>SameAs</c>), such as the same fault on an equivalent node.
    /// </summary>
    public string? WhyNoRow(MatrixFault fault)
    {
        if (!fault.CanBeFirst) return "has no target in the calm cluster";
        return fault.SameAs is { } twin ? $"as row {NumberOf(twin)}" : null;
    }

    /// <summary>Returns the character and the CSS class of a cell, as listed in <see cref="Legend"/>.</summary>
    public static (char Sign, string Style) SignOf(MatrixCell? cell) => cell switch
    {
        // The cell is missing, or its second fault never had a target.
        null or { Exhausted: true, Runs: 0 } => (' ', "absent"),
        { Safe: false } => ('X', "unsafe"),
        { FailedRuns: > 0 } => ('!', "broken"),
        { Exhausted: false } or { Worst.Undecided: not null } => ('?', "open"),
        { Operator: OperatorNeed.Command } => ('o', "command"),
        { Operator: OperatorNeed.Repair } => ('r', "repair"),
        { WorstDowntimeSeconds: 0 } => ('.', "none"),
        { WorstDowntimeSeconds: > 90 } => ('+', "long"),
        // The digits 1 to 9 give the downtime in tens of seconds, rounded up.
        _ => ((char)('0' + Math.Ceiling(cell.WorstDowntimeSeconds / 10)), "time"),
    };

    public static string DescribeResult(SequenceOutcome run) => run switch
    {
        { Broken: [var broken, ..] } =>
            $"{broken.Invariant} fails: {broken.Explanation}. {broken.Cause}".TrimEnd(' ', '.'),
        { Undecided: { } why } => $"no verdict: {why}",
        { Operator: OperatorNeed.Command } => "after the repair the cluster needs an operator's command",
        { Operator: OperatorNeed.Repair } => $"down until repaired: {Rehearsal.FormatList(run.DownUntilRepaired)}",
        { LongestDown: { } service } => $"{service} is down for {FormatSeconds(run.DowntimeSeconds)}",
        _ => "no service is down",
    };

    /// <summary>Returns the scenario file that replays a run of a cell.</summary>
    public string ScenarioOf(MatrixCell cell, SequenceOutcome run)
    {
        var summary = $"{DescribeFaults(run)}: {DescribeResult(run)}.".ReplaceLineEndings(" ");
        var scenario = matrix.Scenario.Write(IdOf(cell), $"# {summary}\n", run.Seed, run.Steps);
        TimeSpan? exceededLimit = matrix.ExceedsLimit(cell) ? TimeSpan.FromSeconds((double)MaxDowntimeSeconds) : null;
        return scenario + DowntimeLimit.Write(exceededLimit);
    }

    public void WriteJson(Stream stream)
    {
        using var json = new Utf8JsonWriter(stream, JsonText.Options);
        JsonSerializer.Serialize(json, matrix, MatrixJson.Default.FaultMatrix);
    }

    /// <summary>
    /// Returns whether the fault alone keeps a service down until a repair or a command. A fault without a row of its
    /// own is judged by the row of its symmetric twin.
    /// </summary>
    private bool IsFatalAlone(MatrixFault fault) =>
        _cells.GetValueOrDefault((fault.SameAs ?? fault.Name, null)) is { Operator: not OperatorNeed.None };
}
