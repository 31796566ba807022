using System.Diagnostics;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>A resource that exists for a test of its agent.</summary>
internal sealed record TestedInstance(string Name, IReadOnlyList<KeyValuePair<string, string>> Parameters);

/// <summary>
/// The state of one contract test of an agent. It runs the steps of each rule, and reports the results.
/// </summary>
/// <param name="report">Called with the result of each rule as soon as it is known.</param>
internal sealed class Trial(
    AgentBench bench, DescribedAgent agent, TestedResource resource, Action<RuleResult> report,
    CancellationToken cancellation)
{
    private readonly List<RuleResult> _results = [];
    private readonly List<TestedInstance> _startedInstances = [];
    private readonly Dictionary<string, TimeSpan> _longestDurations = [];

    public IReadOnlyList<RuleResult> Results => _results;

    /// <summary>
    /// The agent's meta-data, or an empty description if it has none. The other rules are still tested, as a manager
    /// would still run the agent.
    /// </summary>
    public AgentDescription Description { get; } = agent.Description
        ?? new AgentDescription(Version: "", ShortText: "", LongText: "", Parameters: [], Actions: []);

    public bool IsService => agent.Agent.IsService;

    /// <summary>Whether the resource is an instance of a promotable clone.</summary>
    public bool HasRoles => resource.MayHaveRoles && Description.IsPromotable;

    /// <summary>
    /// Runs the steps until one ends with an unexpected result, and reports the rule. Returns true if the rule held.
    /// </summary>
    /// <param name="id">The name of the rule.</param>
    /// <param name="text">The rule.</param>
    public async Task<bool> CheckRuleAsync(string id, string text, TestedInstance instance, params Step[] steps)
    {
        var startedAt = Stopwatch.GetTimestamp();
        foreach (var step in steps)
        {
            var run = await RunAsync(instance, step);
            if (run.HasExited(step.ExpectedCodes)) continue;
            var detail = $"{step.Action}: {run}, expected {FormatCodes(step.ExpectedCodes)}";
            Report(new RuleResult(id, text, RuleVerdict.Failed, detail, Stopwatch.GetElapsedTime(startedAt)));
            return false;
        }

        Report(new RuleResult(id, text, RuleVerdict.Held, Detail: "", Stopwatch.GetElapsedTime(startedAt)));
        return true;
    }

    /// <summary>Reports the result of a rule that was decided without running a step.</summary>
    public void ReportRule(string id, string text, RuleVerdict verdict, string detail) =>
        Report(new RuleResult(id, text, verdict, detail, TimeSpan.Zero));

    /// <summary>Returns the longest duration of a successful run of that action.</summary>
    public TimeSpan GetLongestDuration(string action) => _longestDurations.GetValueOrDefault(action);

    /// <summary>Runs one step without judging its result.</summary>
    /// <param name="endAfter">Kills the agent after that time; null to let it end by itself.</param>
    public async Task<AgentRun> RunAsync(TestedInstance instance, Step step, TimeSpan? endAfter = null)
    {
        cancellation.ThrowIfCancellationRequested();
        if (step.Action == "start" && !_startedInstances.Contains(instance)) _startedInstances.Add(instance);
        var run = await bench.RunAsync(CreateInvocation(instance, step, endAfter));
        if (run.HasExited(AgentVerdict.Success) && run.Took > GetLongestDuration(step.Action))
            _longestDurations[step.Action] = run.Took;
        return run;
    }

    /// <summary>Stops whatever may still be active, also after Ctrl-C.</summary>
    public async Task CleanUpAsync()
    {
        foreach (var instance in _startedInstances)
            await bench.RunAsync(CreateInvocation(instance, Step.Stop, endAfter: null));
    }

    private AgentInvocation CreateInvocation(TestedInstance instance, Step step, TimeSpan? endAfter)
    {
        var clone = HasRoles
            ? new CloneOptions(Max: 1, PromotedMax: 1, IsInterleaved: false, IsOrdered: false) { Notifies = true }
            : null;
        // A notification describes the instance as it was before the action.
        var self = new NotifiedInstance(
            instance.Name, AgentBench.Node, IsActive: step.Action != "start", IsPromoted: step.Action == "demote",
            IsSubject: true);
        var notification = step.Action switch
        {
            "notify" => new AgentNotification(IsBefore: false, "start", [self]),
            "start" or "stop" or "promote" or "demote" when HasRoles => new(IsBefore: true, step.Action, [self]),
            _ => null,
        };
        var timeout = resource.Timeout ?? Description.TimeoutOf(step.Action) ?? AgentBench.UsualTimeout;
        return new AgentInvocation(agent.Agent, instance.Name, step.Action, timeout)
        {
            Parameters = instance.Parameters,
            Interval = step.Interval,
            InClone = clone,
            Notification = notification,
            EndAfter = endAfter,
        };
    }

    private void Report(RuleResult result)
    {
        _results.Add(result);
        report(result);
    }

    private static string FormatCodes(int[] codes) => string.Join(" or ", codes);
}
