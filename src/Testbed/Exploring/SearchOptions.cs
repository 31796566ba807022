using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;
using Ocf.Sim.Coyote;

namespace Ocf.TestbedCli;

/// <summary>
/// The search strategy of <c>ocf sim explore</c> and its parameters, as given on the command line. A search varies the
/// order in which nodes receive their inputs. Two different searches are depth-first: Ocf's own (<c>--strategy dfs</c>)
/// and Coyote's (<c>--strategy coyote --scheduler dfs</c>). The other searches "sample": they try some orders at
/// random.
/// </summary>
/// <param name="Strategy">
/// <c>random</c>, <c>pct</c> (probabilistic concurrency testing, which gives links random priorities), <c>dfs</c>
/// (depth-first search), or <c>coyote</c> (Microsoft Coyote makes the choices).
/// </param>
/// <param name="Slot">Inputs that a node receives within this time may be delivered in any order.</param>
/// <param name="Depth">
/// For <c>pct</c>, how many inputs must come in a certain order to trigger a bug. For Coyote, the bound that is passed
/// to its scheduler.
/// </param>
/// <param name="From">The virtual time from which a depth-first search tries orders; null for the first fault.</param>
/// <param name="Span">For how much virtual time a depth-first search tries orders.</param>
/// <param name="Orders">The maximum number of orders that a depth-first search tries for one seed.</param>
internal sealed record SearchOptions(
    string Strategy, TimeSpan Slot, int Depth, TimeSpan? From, TimeSpan Span, int Orders)
{
    public const string Random = "random";
    private const string Pct = "pct";
    private const string DepthFirst = "dfs";
    private const string Coyote = "coyote";

    private const int MaxOrders = 10_000_000;
    private const int DefaultIterations = 100;

    private static readonly TimeSpan DefaultSpan = TimeSpan.FromMilliseconds(20);

    private static readonly (string Word, CoyoteScheduler Value)[] Schedulers =
    [
        ("portfolio", CoyoteScheduler.Portfolio), ("random", CoyoteScheduler.Random),
        ("probabilistic", CoyoteScheduler.Probabilistic), ("prioritization", CoyoteScheduler.Prioritization),
        ("delay-bounding", CoyoteScheduler.DelayBounding), ("dfs", CoyoteScheduler.DepthFirst),
    ];

    /// <summary>The default options.</summary>
    public static SearchOptions Default => Parse(arguments: "");

    /// <summary>The scheduler of the strategy <c>coyote</c>.</summary>
    public CoyoteScheduler Scheduler { get; init; }

    /// <summary>The maximum number of Coyote runs per seed; null for the default.</summary>
    public int? Iterations { get; init; }

    /// <summary>Whether the seed alone determines a run.</summary>
    public bool IsRandom => Strategy == Random;

    /// <summary>
    /// Describes the orders that a depth-first search treats as equivalent and tries only once; null for a search that
    /// samples.
    /// </summary>
    public string? EquivalentOrdersDescription => this switch
    {
        { Strategy: DepthFirst } => "the orders of inputs of different nodes",
        { IsCoyoteDepthFirst: true } => "the orders of inputs of different nodes, and of timers and heartbeats",
        _ => null,
    };

    /// <summary>Whether Coyote's scheduler is depth-first. False for the strategy <c>dfs</c>.</summary>
    private bool IsCoyoteDepthFirst => Scheduler == CoyoteScheduler.DepthFirst;

    /// <summary>Whether Coyote makes a fixed number of runs for each seed, rather than trying every order.</summary>
    private bool IsCoyoteSampling => Strategy == Coyote && !IsCoyoteDepthFirst;

    /// <summary>The maximum number of runs that Coyote makes for one seed.</summary>
    private int RunsPerSeed => Iterations ?? (IsCoyoteDepthFirst ? Orders : DefaultIterations);

    /// <summary>The arguments for the stretch of virtual time in which a depth-first search tries orders.</summary>
    private string WindowArguments =>
        (From is { } from ? $"--from {TimeText.Write(from)} " : "") + $"--span {TimeText.Write(Span)}";

    /// <summary>The arguments that select Coyote's scheduler, with a leading space; empty for the default.</summary>
    private string SchedulerArguments
    {
        get
        {
            if (Scheduler == CoyoteScheduler.Portfolio) return "";
            var name = Array.Find(Schedulers, each => each.Value == Scheduler).Word;
            var bounds = Scheduler switch
            {
                CoyoteScheduler.Random => "",
                CoyoteScheduler.DepthFirst => $" {WindowArguments} --orders {Orders}",
                _ => $" --depth {Depth}",
            };
            return $" --scheduler {name}" + bounds;
        }
    }

    /// <summary>The options that are needed to make the same runs again, as a user would type them.</summary>
    public override string ToString() => Strategy switch
    {
        Random => "--strategy random",
        Pct => $"--strategy pct --slot {TimeText.Write(Slot)} --depth {Depth}",
        DepthFirst => $"--strategy dfs --slot {TimeText.Write(Slot)} {WindowArguments} --orders {Orders}",
        _ => $"--strategy coyote --slot {TimeText.Write(Slot)}{SchedulerArguments}"
            + (Iterations is { } iterations ? $" --iterations {iterations}" : ""),
    };

    /// <summary>
    /// Returns these options with Coyote's runs per seed capped at the total number of runs requested. Null means that
    /// no number was requested, and changes nothing.
    /// </summary>
    public SearchOptions WithRunLimit(int? runs) =>
        IsCoyoteSampling && runs < RunsPerSeed ? this with { Iterations = runs } : this;

    /// <summary>
    /// Returns the number of seeds needed for a number of runs. A sampling Coyote makes several runs for each seed, so
    /// the runs are divided by that number and rounded up. Every other search counts one run per seed.
    /// </summary>
    public int CountSeedsFor(int runs) => IsCoyoteSampling ? (runs - 1) / RunsPerSeed + 1 : runs;

    /// <summary>Returns the command line that makes the runs of one seed again.</summary>
    public string GetReproduceCommand(string file, ulong seed) => IsRandom
        ? new CommandText("sim run", file).FormatForSeed(seed)
        : $"{new CommandText("sim explore", file).FormatForSeed(seed)} {this}";

    public ISearchStrategy CreateStrategy(Scenario scenario) => Strategy switch
    {
        Random => new RandomSearch(),
        Pct => new PrioritySearch(scenario, Slot, Depth),
        DepthFirst => new DepthFirstSearch(Slot, From ?? TimeSpan.Zero, Span, Orders)
        {
            BeginsAtFirstFault = From is null,
        },
        _ => new CoyoteSearch(Slot)
        {
            Scheduler = Scheduler,
            Iterations = RunsPerSeed,
            Depth = Depth,
            // Only the depth-first scheduler is confined to a stretch of time.
            From = IsCoyoteDepthFirst ? From ?? TimeSpan.Zero : TimeSpan.Zero,
            Span = IsCoyoteDepthFirst ? Span : null,
            BeginsAtFirstFault = IsCoyoteDepthFirst && From is null,
        },
    };

    /// <summary>Parses options in the command-line form in which a trace stores them.</summary>
    /// <exception cref="FormatException">This program has no such search.</exception>
    public static SearchOptions Parse(string arguments)
    {
        var command = new Command("search");
        var readOptions = AddOptionsTo(command);
        var parsed = command.Parse(arguments);
        if (parsed.Errors.Count > 0) throw new FormatException(parsed.Errors[0].Message);
        return readOptions(parsed);
    }

    /// <summary>Adds the options to a command, and returns a function that reads their values.</summary>
    public static Func<ParseResult, SearchOptions> AddOptionsTo(Command command)
    {
        var strategy = new Option<string>("--strategy")
        {
            Description = "random: all from the seed; pct: links with priorities; dfs: every order of a " +
                "stretch; coyote: Microsoft Coyote schedules inputs and the faults of a fault-budget",
            HelpName = "random|pct|dfs|coyote",
            DefaultValueFactory = _ => Random,
        };
        strategy.AcceptOnlyFromAmong(Random, Pct, DepthFirst, Coyote);
        var slot = CreateTimeOption(
            "--slot", "What a node gets within so long comes in any order, not for random (default: 5ms)");
        var depth = NumberOption.Create(
            "--depth",
            "N",
            "pct: how many inputs must come in one certain order; coyote: the scheduler's bound",
            defaultValue: 3,
            max: 100);
        var from = CreateTimeOption("--from", "dfs: try orders from this virtual time on (default: the first fault)");
        var span = CreateTimeOption(
            "--span", "dfs: try them for so long; without --from, counted from the first race (default: 20ms)");
        var orders = NumberOption.Create(
            "--orders", "N", "dfs: orders tried for a seed at most", defaultValue: 10_000, max: MaxOrders);
        var scheduler = new Option<string>("--scheduler")
        {
            Description = "coyote: random, probabilistic, prioritization, delay-bounding, portfolio (these four in "
                + "turn), or dfs (every schedule, with the options of dfs)",
            HelpName = "NAME",
            DefaultValueFactory = _ => Schedulers[0].Word,
        };
        scheduler.AcceptOnlyFromAmong([.. Schedulers.Select(each => each.Word)]);
        var iterations = NumberOption.CreateOptional(
            "--iterations", "N", $"coyote: runs of a seed at most (default: {DefaultIterations})", max: MaxOrders);
        foreach (var option in new Option[] { strategy, slot, depth, from, span, orders, scheduler, iterations })
            command.Options.Add(option);
        command.Validators.Add(result =>
        {
            Option[] coyoteOptions = [scheduler, iterations];
            var specified = Array.Find(coyoteOptions, each => result.GetResult(each) is { Implicit: false });
            var isCoyoteChosen = result.GetResult(strategy)?.Tokens is [{ Value: Coyote }];
            if (specified is not null && !isCoyoteChosen)
                result.AddError($"{specified.Name} needs --strategy coyote");
        });
        return parsed => new SearchOptions(
            parsed.GetValue(strategy) ?? Random, parsed.GetValue(slot) ?? Reordering.DefaultSlot,
            parsed.GetValue(depth), parsed.GetValue(from), parsed.GetValue(span) ?? DefaultSpan,
            parsed.GetValue(orders))
        {
            Scheduler = Array.Find(Schedulers, each => each.Word == parsed.GetValue(scheduler)).Value,
            Iterations = parsed.GetValue(iterations),
        };
    }

    public static Option<TimeSpan?> CreateTimeOption(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "TIME",
        CustomParser = result =>
        {
            var error = TimeText.Read(result.Tokens[0].Value, out var span);
            if (error is null && name == "--slot" && span <= TimeSpan.Zero) error = "a slot has a length, such as 5ms";
            if (error is not null) result.AddError($"{name}: {error}");
            return span;
        },
    };
}
