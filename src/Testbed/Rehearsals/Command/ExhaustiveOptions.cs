using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary><c>ocf rehearse --exhaustive</c>, and the options that only it has.</summary>
internal sealed class ExhaustiveOptions
{
    private const int DefaultFaults = 2;

    /// <summary>Each further fault multiplies the runs by several hundred.</summary>
    private const int MaxFaults = 3;

    private readonly Option<bool> _exhaustive = new("--exhaustive")
    {
        Description = "Try every sequence of faults and commands, at every transition of a recovery (default seed: 1)",
    };

    private readonly Option<int?> _faults = NumberOption.CreateOptional(
        "--faults", "N", $"With --exhaustive: the most faults in a sequence (default: {DefaultFaults})",
        max: MaxFaults);

    private readonly Option<bool> _full = new("--full")
    {
        Description = "With --exhaustive: use no symmetry, strike at each node's own transitions, and wait longer",
    };

    private readonly Option<Shard> _shard = Shard.CreateOption();

    private readonly Option<int?> _jobs = NumberOption.CreateOptional(
        "--jobs", "N", "With --exhaustive: runs at the same time (default: one for each processor)");

    public void AddTo(Command command, ReportOptions output)
    {
        _shard.Description = "With --exhaustive: take part I of N; 'ocf sim merge' puts the results together";
        _jobs.Aliases.Add("-j");
        Option[] dependentOptions = [_faults, _full, _shard, _jobs];
        foreach (var option in dependentOptions.Prepend(_exhaustive)) command.Add(option);
        command.Validators.Add(result =>
        {
            // "Implicit: false" means that the option was written on the command line.
            if (result.GetResult(_exhaustive) is { Implicit: false } && result.GetValue(_exhaustive))
                output.ValidateForExhaustive(result, isShard: result.GetResult(_shard) is { Implicit: false });
            else if (Array.Find(dependentOptions, each => result.GetResult(each) is { Implicit: false })
                is { } specified)
                result.AddError($"{specified.Name} needs --exhaustive");
        });
    }

    public bool IsChosen(ParseResult parsed) => parsed.GetValue(_exhaustive);

    public int GetJobs(ParseResult parsed) => parsed.GetValue(_jobs) ?? Environment.ProcessorCount;

    /// <summary>Runs the exhaustive rehearsal, or this shard of it.</summary>
    /// <exception cref="CommandFailure">No service runs, or the cluster is too large.</exception>
    public FaultMatrix RunSearch(
        ParseResult parsed, RehearsedInput input, KnownTimes knownTimes, SeedSet seeds, double? minutes,
        Terminal terminal,
        CancellationToken stop)
    {
        // Origin is set if the cluster was imported from Pacemaker. In a two-node cluster, Pacemaker gives neither node
        // a head start when both fence each other, so Ocf's head start (the "pair lead") is turned off.
        var cluster = RehearsedCluster.Prepare(
            input.Source.Cluster, knownTimes with { DisablesPairHeadStart = input.Origin is not null });
        if (cluster.RunningServices.Count == 0)
            throw new CommandFailure(
                ExitCode.Usage, "no service runs even without a fault; a rehearsal without --exhaustive says why");
        var assumptions = ListAssumptions(input, cluster);
        var space = new SearchSpace(cluster, parsed.GetValue(_faults) ?? DefaultFaults, parsed.GetValue(_full));
        TimeSpan? timeLimit = minutes is { } minuteLimit ? TimeSpan.FromMinutes(minuteLimit) : null;
        var search = new ExhaustiveSearch(space, seeds, timeLimit, stop);
        return search.Run(assumptions, parsed.GetValue(_shard) ?? Shard.Whole, GetJobs(parsed), terminal);
    }

    /// <summary>Returns the sentences of the report that qualify its results.</summary>
    private static string[] ListAssumptions(RehearsedInput input, RehearsedCluster cluster)
    {
        var configuration = input.Source.Cluster;
        var remarks = input.Source.Remarks;
        var assumptions = new List<string>();
        var unfenceable =
            configuration.AllNodes.Where(node => !configuration.LevelsOf(node).Any()).Select(configuration.NameOf);
        if (configuration.Properties.FencingEnabled && unfenceable.Length > 0)
            assumptions.Add(
                $"No device can fence {Rehearsal.FormatList(unfenceable)}, so what runs there is not recovered.");
        assumptions.AddRange(
            cluster.Services.Except(cluster.RunningServices)
                .Select(each => $"{each.Id} does not run even without a fault."));
        assumptions.AddRange(remarks.Where(each => each.IsAssumption).Select(each => $"Of the import: {each.What}."));
        if (remarks.Count > 0)
            assumptions.Add($"The import has {HumanFormat.Count(remarks.Count, "remark")}, which 'ocf import' prints.");
        assumptions.AddRange(new Assumptions(configuration, cluster).ListAll());
        return [.. assumptions];
    }
}
