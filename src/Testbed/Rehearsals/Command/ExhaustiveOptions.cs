using System.CommandLine;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary><c>ocf rehearse --exhaustive</c>, and the options that only it has.</summary>
internal sealed class ExhaustiveOptions
{
    private const int DefaultFaults = 2;

    /// <summary>Each further fault multiplies the runs by several hundred.</summary>
    private const int MostFaults = 3;

    private readonly Option<bool> _exhaustive = new("--exhaustive")
    {
        Description = "Try every sequence of faults and commands, at every transition of a recovery (default seed: 1)",
    };

    private readonly Option<int?> _faults = NumberOption.Optional(
        "--faults", "N", $"With --exhaustive: the most faults in a sequence (default: {DefaultFaults})",
        most: MostFaults);

    private readonly Option<bool> _full = new("--full")
    {
        Description = "With --exhaustive: use no symmetry, strike at each node's own transitions, and wait longer",
    };

    private readonly Option<Shard> _shard = Shard.Option();

    private readonly Option<int?> _jobs = NumberOption.Optional(
        "--jobs", "N", "With --exhaustive: runs at the same time (default: one for each processor)");

    public void AddTo(Command command, ReportOptions output)
    {
        _shard.Description = "With --exhaustive: take part I of N; 'ocf sim merge' puts the results together";
        _jobs.Aliases.Add("-j");
        Option[] own = [_faults, _full, _shard, _jobs];
        foreach (var option in own.Prepend(_exhaustive)) command.Add(option);
        command.Validators.Add(result =>
        {
            if (result.GetResult(_exhaustive) is { Implicit: false } && result.GetValue(_exhaustive))
                output.RefuseForMatrix(result, isShard: result.GetResult(_shard) is { Implicit: false });
            else if (Array.Find(own, each => result.GetResult(each) is { Implicit: false }) is { } given)
                result.AddError($"{given.Name} needs --exhaustive");
        });
    }

    public bool IsChosen(ParseResult parsed) => parsed.GetValue(_exhaustive);

    public int Jobs(ParseResult parsed) => parsed.GetValue(_jobs) ?? Environment.ProcessorCount;

    /// <exception cref="CommandFailure">No service runs, or the cluster is too large.</exception>
    public FaultMatrix Search(
        ParseResult parsed, RehearsedInput input, KnownTimes known, SeedSet seeds, double? minutes, Terminal terminal,
        CancellationToken stop)
    {
        var cluster = RehearsedCluster.Of(input.Source.Cluster, known with { LacksLead = input.Origin is not null });
        if (cluster.Running.Count == 0)
            throw new CommandFailure(
                ExitCode.Usage, "no service runs even without a fault; a rehearsal without --exhaustive says why");
        var given = input.Source.Cluster;
        var unfenceable = given.AllNodes.Where(node => !given.LevelsOf(node).Any()).Select(given.NameOf);
        string[] assumptions =
        [
            .. given.Properties.FencingEnabled && unfenceable.Length > 0
                ? [$"No device can fence {Rehearsal.List(unfenceable)}, so what runs there is not recovered."]
                : Array.Empty<string>(),
            .. cluster.Services.Except(cluster.Running).Select(each => $"{each.Id} does not run even without a fault."),
            .. input.Source.Remarks.Where(each => each.IsAssumption).Select(each => $"Of the import: {each.What}."),
            .. input.Source.Remarks.Count > 0
                ? [$"The import has {Words.Count(input.Source.Remarks.Count, "remark")}, which 'ocf import' prints."]
                : Array.Empty<string>(),
            .. new Assumptions(given, cluster).All(),
        ];
        var space = new SearchSpace(cluster, parsed.GetValue(_faults) ?? DefaultFaults, parsed.GetValue(_full));
        return new ExhaustiveSearch(space, seeds, minutes is { } most ? TimeSpan.FromMinutes(most) : null, stop)
            .Run(assumptions, parsed.GetValue(_shard) ?? Shard.Whole, Jobs(parsed), terminal);
    }
}
