using System.Diagnostics;
using System.Runtime.InteropServices;
using Ocf.Cli;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;
using Ocf.Sim.Coyote;

namespace Ocf.TestbedCli;

/// <summary>
/// Fills a <see cref="FaultMatrix"/>, which has a cell for each single fault and for each pair of a first and a second
/// fault. The cells are distributed over threads and shards (the parts of a search that run in separate processes).
/// </summary>
/// <remarks>
/// Within each cell, Coyote (a systematic testing library) tries the second fault at every moment, and then every
/// further fault likewise. <c>space.Depth</c> is the largest number of faults in one sequence.
/// </remarks>
/// <param name="timeLimit">The time after which no new run starts; null for no limit.</param>
internal sealed class ExhaustiveSearch(SearchSpace space, SeedSet seeds, TimeSpan? timeLimit, CancellationToken stop)
{
    /// <summary>
    /// The maximum number of faults that are combined. Their pairs make a million runs, which take two processors a day
    /// and give a report too long to read.
    /// </summary>
    private const int MaxFaults = 300;

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private volatile bool _isInterrupted;

    private bool ShouldEndSearch => _isInterrupted || _clock.Elapsed >= timeLimit;

    /// <exception cref="CommandFailure">The cluster is too large.</exception>
    public FaultMatrix Run(IReadOnlyList<string> assumptions, Shard shard, int jobs, Terminal terminal)
    {
        if (space.Depth > 1 && space.Faults.Count > MaxFaults)
            throw new CommandFailure(
                ExitCode.Usage,
                $"this cluster has {space.Faults.Count} faults and commands, and at most {MaxFaults} are combined; "
                + "use '--faults 1', or rehearse a file with one service of each kind");
        var faults = SurveySettledCluster();

        // A fault gets no row of its own if it has no target, or if a symmetric fault (SameAs) stands for it.
        // faults[i] describes space.Faults[i].
        var firstFaults = space.Faults.Where((_, i) => faults[i] is { CanBeFirst: true, SameAs: null }).ToList();
        SearchedFault?[] secondFaults = [.. space.Depth > 1 ? space.Faults : []];
        var singleFaults = firstFaults.Select(first => (First: first, Second: (SearchedFault?)null));

        // Single faults come first, so that a search which is cut short has them.
        var pairs = singleFaults.Concat(firstFaults.SelectMany(_ => secondFaults, (first, second) => (first, second)));
        var pairsOfShard = shard.SelectItems(pairs).ToList();
        var cells = new List<MatrixCell>();
        var failedCells = 0;
        using (PosixSignalRegistration.Create(PosixSignal.SIGINT, OnInterrupt))
        using (var progress = new ProgressLine(terminal, pairsOfShard.Count))
        {
            // Explore the cells in parallel, and collect the results in the order of the pairs.
            OrderedWork<(SearchedFault First, SearchedFault? Second), MatrixCell>.Run(
                pairsOfShard, each => ExploreCell(each.First, each.Second), cell =>
                {
                    cells.Add(cell);
                    if (cell.FailedRuns > 0) failedCells++;
                    progress.Advance($"cells, {failedCells} failed");
                }, jobs, stop);
        }

        return new FaultMatrix
        {
            Version = VersionAction.Version, Cluster = space.Cluster.Original.Name, Depth = space.Depth,
            Seeds = $"{seeds}", Shard = shard == Shard.Whole ? null : $"{shard}",
            WallSeconds = JsonText.ToSeconds(_clock.Elapsed), AssumedEqual = [.. DescribeEquivalences(faults)],
            Assumptions = assumptions, Faults = faults, Cells = cells, Scenario = space.Frame,
        };
    }

    /// <summary>The first Ctrl-C ends the search but keeps its results so far. The second ends the program.</summary>
    private void OnInterrupt(PosixSignalContext signal)
    {
        signal.Cancel = !_isInterrupted;
        _isInterrupted = true;
    }

    /// <summary>
    /// Examines the settled cluster to find which faults have a target in it, and which nodes are symmetric.
    /// </summary>
    private MatrixFault[] SurveySettledCluster()
    {
        var applicableFaults = new HashSet<SearchedFault>();
        var roles = new List<(NodeId Node, string Role)>();
        // A sequence without faults only waits until the cluster has settled.
        foreach (var seed in seeds.All())
        {
            var emptySequence =
                new FaultSequence(space, leadingFaults: [null], choose: _ => 0) { OnFirstCalm = RecordSettledState };
            emptySequence.Execute(seed);
        }

        var symmetry = new NodeSymmetry(space);
        var rolesByNode = roles.ToLookup(each => each.Node, each => each.Role);
        return
        [
            .. space.Faults.Select(each =>
                new MatrixFault(each.Name, each.Title, applicableFaults.Contains(each),
                    symmetry.FindSymmetricFault(each, rolesByNode)?.Name)),
        ];

        void RecordSettledState(IFacts facts)
        {
            applicableFaults.UnionWith(space.Faults.Where(each => each.IsApplicable(facts)));
            roles.AddRange(facts.Nodes.Select(node => (node, NodeSymmetry.DescribeRole(node, facts))));
        }
    }

    /// <summary>Runs every sequence that begins with the given faults, with each seed.</summary>
    private MatrixCell ExploreCell(SearchedFault first, SearchedFault? second)
    {
        var cell = new MatrixCell(first.Name, second?.Name);
        try
        {
            // Exhausted means that every sequence of the cell has run.
            cell.Exhausted =
                !ShouldEndSearch
                    && seeds.All().All(seed => CoyoteSearch.RunExhaustively(choose => RunSequence(seed, choose)));
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            // The time limit has expired, or the user has pressed Ctrl-C. The cell stays marked as not exhausted.
        }

        return cell;

        void RunSequence(ulong seed, Func<int, int> choose)
        {
            if (ShouldEndSearch || stop.IsCancellationRequested) throw new OperationCanceledException();
            var sequence = new FaultSequence(space, [first, second], choose);
            if (sequence.Execute(seed) is { } outcome) cell.Add(outcome);
            cell.ChoicePoints += sequence.NewChoicePoints;
        }
    }

    /// <summary>
    /// Describes the cases that the search treats as equivalent, and so runs only once. A text of the form "all X, to
    /// Y" means that all cases X are assumed to be equal to the case Y.
    /// </summary>
    private IEnumerable<string> DescribeEquivalences(MatrixFault[] faults)
    {
        yield return $"all latencies, durations and orders of messages, to those of --seeds {seeds}";
        if (space.Depth > 1)
        {
            yield return "all moments between two transitions, and each repetition of a transition within one recovery";
            if (!space.IsFull)
                yield return "the moments at which the members vote on a view or install it, to the first";
        }

        yield return $"all durations of a single fault beyond {HumanFormat.Duration(space.Waits.Busy)} "
            + $"without a change";
        yield return $"all other waits beyond {HumanFormat.Duration(space.Waits.Up)} without a change, or beyond "
            + $"{HumanFormat.Duration(space.Waits.Down)} while a service is down";
        if (space.Cluster.Original.AllNodes.Count > FaultCatalog.MaxNodesForAllSplits)
            yield return "all splits with several nodes on each side, to that into the first and the second half";
        var symmetricFaultCount = faults.Count(each => each.SameAs is not null);
        if (symmetricFaultCount > 0)
            yield return $"{HumanFormat.Count(symmetricFaultCount, "first fault")}, to the same fault of a "
                + $"neighbour that "
                + $"is configured "
                + "alike and runs the same";
    }
}
