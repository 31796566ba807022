namespace Ocf.Scenarios;

/// <summary>
/// Judges the standing promises in one run, in either world. The first offence against a promise is recorded; what
/// follows it is noise.
/// </summary>
public sealed class PromiseJudge
{
    /// <summary>How long after its last fault a cluster may take to recover, besides its fencing timeout.</summary>
    private static readonly TimeSpan ConvergenceBound = TimeSpan.FromMinutes(3);

    private readonly ITruth _truth;
    private readonly Testbed _testbed;
    private readonly Expectations _expect;
    private readonly Action<string> _tell;
    private readonly List<(Promise Promise, IChecker Checker, bool IsOn)> _checkers = [];
    private readonly SortedDictionary<string, Violation> _violations = new(StringComparer.Ordinal);
    private readonly HashSet<Promise> _excused = [];
    private string? _unfinished;

    /// <param name="tell">Is told of every offence, in a sentence.</param>
    public PromiseJudge(ITruth truth, Testbed testbed, Expectations expect, Action<string> tell)
    {
        _truth = truth;
        _testbed = testbed;
        _expect = expect;
        _tell = tell;
        foreach (var promise in testbed.Promises)
            if (promise.Begin(truth) is { } checker)
                _checkers.Add((promise, checker, expect.Promises.Contains(promise)));
    }

    public bool AnyFailed { get; private set; }

    /// <summary>
    /// A fault was carried out under which some promises cannot be kept, unless the scenario names them. They stay
    /// excused: a wrong belief may be acted on later.
    /// </summary>
    public void Excuse(Verb fault)
    {
        foreach (var promise in _testbed.ExcusedBy(fault, _truth.Cluster))
            if (!_expect.Named.Contains(promise))
                _excused.Add(promise);
    }

    public void Look(Aspect changed)
    {
        foreach (var (promise, checker, isOn) in _checkers)
            if (isOn && (checker.Judges & changed) != 0 && checker.Look() is { } offence)
                Record(promise, offence);
    }

    /// <summary>Whether all has come about that must when the last fault is over.</summary>
    /// <param name="sinceLastFault">What is missing after <see cref="ConvergenceBound"/> is an offence.</param>
    public bool IsComplete(TimeSpan sinceLastFault)
    {
        var (isComplete, waited) = (true, sinceLastFault - _truth.Cluster.Properties.FencingTimeout);
        foreach (var (promise, checker, isOn) in _checkers)
        {
            if (checker.Missing() is null) continue;
            isComplete = false;
            if (isOn && waited > ConvergenceBound && checker.Overdue(waited) is { } missing) Record(promise, missing);
        }

        return isComplete;
    }

    /// <summary>A step of the scenario waited in vain.</summary>
    public void Fail(string why) => Record(StepsTestbed.Wait, why);

    /// <summary>The run has reached its limit before the end of this step, so it cannot pass.</summary>
    internal void NoteUnfinished(Step step) =>
        _unfinished = $"the run reached its 'limit' before '{step.Verb.Kind}' in line {step.Line} was done";

    /// <summary>Of each promise that the scenario expects, and of a wait that was in vain.</summary>
    public IReadOnlyList<PromiseResult> Results() => Results(isCutShort: false);

    /// <inheritdoc cref="Results()"/>
    /// <param name="isCutShort">The run has reached its limit after the last fault.</param>
    public IReadOnlyList<PromiseResult> Results(bool isCutShort)
    {
        var results = new List<PromiseResult>();
        foreach (var promise in _expect.Promises)
        {
            var checker = _checkers.Find(each => each.Promise == promise).Checker;
            var violation = _violations.GetValueOrDefault(promise.Id);
            var missing = isCutShort && violation is null && !_excused.Contains(promise) ? checker?.Missing() : null;
            results.Add(new PromiseResult(promise, violation, IsUnknown: checker is null)
            {
                Pending = missing is null ? null : $"the run reached its 'limit' too early for a verdict: {missing}",
            });
        }

        if (_violations.TryGetValue(StepsTestbed.Wait.Id, out var vain))
            results.Add(new PromiseResult(StepsTestbed.Wait, vain));
        else if (_unfinished is not null)
            results.Add(new PromiseResult(StepsTestbed.Wait, null) { Pending = _unfinished });
        return results;
    }

    private void Record(Promise promise, string offence)
    {
        if (_violations.ContainsKey(promise.Id)) return;
        var isBeyond = _excused.Contains(promise);
        AnyFailed |= !isBeyond;
        _violations.Add(promise.Id, new Violation(promise.Kind, new TimeSpan(_truth.Now), offence, isBeyond));
        var budget = isBeyond ? ", which no cluster could keep under these faults" : "";
        _tell($"{promise.Id} is broken{budget}: {offence}");
    }
}
