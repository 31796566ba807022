using System.Diagnostics;
using System.Globalization;
using Ocf.Pacemaker;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>One case: the plan of this scheduler beside the expected one.</summary>
internal sealed class SuiteCase
{
    /// <param name="summary">What <c>crm_simulate</c> says about the same cluster.</param>
    /// <param name="date">Seconds since 1970; zero for the time that the file names.</param>
    /// <param name="hasQuirks">False for the switches of a running cluster.</param>
    public SuiteCase(string name, string cluster, string summary, long date = 0, bool hasQuirks = true)
    {
        Name = name;
        var clock = Stopwatch.StartNew();
        var cib = CibReader.Read(cluster, date);
        ReadingTime = clock.Elapsed;
        (Input, Unsupported) = (cib.Input, cib.Unsupported);
        var expected = new ExpectedSummary(summary, cib.Input);
        ExpectedPlaces = expected.Places;
        ExpectedActions = expected.Actions;
        try
        {
            clock.Restart();
            Schedule = Scheduler.Plan(hasQuirks ? Input : Input with { IsOfPacemaker = false });
            PlanningTime = clock.Elapsed;
            Places = [.. PlacesOf(Schedule).Order(StringComparer.Ordinal)];
            Actions = new SortedSet<string>(
                Schedule.Actions.Where(action => !action.IsPseudo).Select(Text), StringComparer.Ordinal);
        }
        catch (Exception fault)
        {
            Fault = fault;
        }
    }

    public static SuiteCase Read(string folder, string name, string arguments) => new(
        name,
        File.ReadAllText(Path.Combine(folder, "cases", name + ".xml")),
        File.ReadAllText(Path.Combine(folder, "cases", name + ".summary")),
        DateIn(arguments));

    public static long DateIn(string arguments) => arguments.StartsWith("-t ")
        ? DateTimeOffset.Parse(arguments[3..].Trim(), CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal)
            .ToUnixTimeSeconds()
        : 0;

    public string Name { get; }

    public SchedulerInput Input { get; }

    public Schedule? Schedule { get; }

    public TimeSpan ReadingTime { get; }

    public TimeSpan PlanningTime { get; }

    public Exception? Fault { get; }

    public IReadOnlyList<CibRemark> Unsupported { get; }

    public IReadOnlyList<string> ExpectedPlaces { get; }

    public SortedSet<string> ExpectedActions { get; }

    public IReadOnlyList<string> Places { get; } = [];

    public SortedSet<string> Actions { get; } = [];

    public bool HasEqualPlaces => Fault is null && Places.SequenceEqual(ExpectedPlaces);

    public bool HasEqualActions => Fault is null && Actions.SetEquals(ExpectedActions);

    public bool IsEqual => HasEqualPlaces && HasEqualActions;

    /// <summary>The unique resources that the plan makes active twice.</summary>
    public IEnumerable<string> Doubled => Schedule is null ? [] : DoubleActivity.In(Schedule);

    /// <summary>A unique resource is on several nodes after the plan, for whatever reason.</summary>
    public bool EndsDoubled => Schedule?.Resources.Any(each => each is { CloneId: null, Nodes.Count: > 1 }) == true;

    public static IEnumerable<string> PlacesOf(Schedule schedule) =>
        from resource in schedule.Resources
        from node in resource.Nodes
        select $"{ExpectedSummary.WithoutNumber(resource.Definition)} {resource.Role} {node}";

    public static string Text(PlannedAction action) =>
        $"{action.Resource ?? "-"} {action.Task}{(action.IntervalMs > 0 ? $"={action.IntervalMs}" : "")} {action.Node}";
}
