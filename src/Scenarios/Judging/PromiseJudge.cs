using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the standing invariants during one run, in the simulator or the lab. Safety is checked after each change, and
/// liveness once the faults are over. Only the first violation of each invariant is recorded, because later ones are
/// noise.
/// </summary>
public sealed class PromiseJudge
{
    /// <summary>How long after its last fault a cluster may take to recover, besides its fencing timeout.</summary>
    private static readonly TimeSpan ConvergenceBound = TimeSpan.FromMinutes(3);

    private readonly ITruth _truth;
    private readonly Testbed _testbed;
    private readonly Expectations _expect;
    private readonly Action<string> _report;

    // A checker is enabled if the scenario expects its invariant. The others only keep the run going until they are
    // satisfied.
    private readonly List<(Promise Invariant, IChecker Checker, bool IsOn)> _checkers = [];
    private readonly SortedDictionary<string, Violation> _violations = new(StringComparer.Ordinal);

    // The exemptions in force for undetectable faults, each with the time of its last fault.
    private readonly List<(Excuse Excuse, long Since)> _excuses = [];

    // By invariant id: the name of the undetectable fault's exemption that has covered its violation.
    private readonly Dictionary<string, string> _excusedBy = [];
    private readonly ExemptionLog _exemptions;
    private bool _areFaultsOver;

    // Describes the step that the run's time limit has cut short, if any.
    private string? _unfinished;

    // Since the last fault: the nodes whose boot is awaited, the nodes that have booted, and when the last boot ended.
    private NodeSet _booting;
    private NodeSet _booted;
    private TimeSpan _bootTook;

    // When each checker was last satisfied. A degraded node can cause a new failover long after the last fault.
    private readonly Dictionary<IChecker, TimeSpan> _completeAt = [];

    /// <param name="tell">Receives a sentence about each violation.</param>
    public PromiseJudge(ITruth truth, Testbed testbed, Expectations expect, Action<string> tell)
    {
        _truth = truth;
        _testbed = testbed;
        _expect = expect;
        _report = tell;
        _exemptions = truth.Exemptions;
        _exemptions.Unexcused = [.. expect.Unexcused.Select(invariant => invariant.Id)];
        var watched = testbed.AllPromises.Where(each => !each.IsOnRequest || expect.Promises.Contains(each));
        foreach (var invariant in watched)
            if (invariant.Begin(truth) is { } checker)
                _checkers.Add((invariant, checker, expect.Promises.Contains(invariant)));
    }

    public bool AnyFailed { get; private set; }

    /// <inheritdoc cref="ClaimJudge.LivenessFailures"/>
    internal int LivenessFailures { get; private set; }

    /// <summary>
    /// Notes an injected fault under which some invariants cannot hold, and exempts them unless the scenario names
    /// them. A node may act on a wrong belief later, so the exemption lasts at least until all nodes have settled.
    /// </summary>
    public void Excuse(Verb fault)
    {
        foreach (var excuse in _testbed.Excuses)
        {
            var applies = excuse.Fault(fault) && excuse.Where?.Invoke(_truth.Cluster) != false;
            if (!applies || excuse.Name == _exemptions.Denied) continue;
            _excuses.RemoveAll(each => ReferenceEquals(each.Excuse, excuse));
            _excuses.Add((excuse, _truth.Now));
        }
    }

    /// <summary>Runs the checkers that depend on the changed aspects of the cluster.</summary>
    public void Look(Aspect changed)
    {
        _exemptions.Check(_truth, changed);
        _truth.Availability.Observe(_truth, changed);
        // The exemption for an undetectable fault ends once all nodes have settled after it, unless data was damaged.
        for (var i = _excuses.Count - 1; i >= 0 && !_exemptions.Copies.IsDamaged; i--)
        {
            var haveAllSettled = _excuses[i].Since < _exemptions.Settling.WholeHorizon;
            if (haveAllSettled && _excuses[i].Excuse.IsRepaired?.Invoke(_truth) == true) _excuses.RemoveAt(i);
        }

        foreach (var (invariant, checker, isOn) in _checkers)
        {
            if (!isOn || (checker.Judges & changed) == 0) continue;
            _exemptions.Judging = invariant.Id;
            if (checker.Look() is { } offence) Record(invariant, offence);
        }

        _exemptions.Judging = null;
    }

    /// <summary>Runs the enabled checkers that must be called periodically, even if nothing changes.</summary>
    internal void Poll()
    {
        foreach (var (invariant, checker, isOn) in _checkers)
        {
            if (!isOn || checker is not IPeriodicChecker periodic) continue;
            _exemptions.Judging = invariant.Id;
            if (periodic.Poll() is { } offence) Record(invariant, offence);
        }

        _exemptions.Judging = null;
    }

    /// <summary>
    /// Returns whether the cluster has reached the state that the invariants require once the faults are over.
    /// </summary>
    /// <param name="sinceLastFault">
    /// The time since the last fault. Whatever is still missing after <see cref="ConvergenceBound"/> is a violation.
    /// </param>
    public bool IsComplete(TimeSpan sinceLastFault)
    {
        _areFaultsOver = true;
        if (AwaitsBoot())
        {
            _bootTook = sinceLastFault;
            return false;
        }

        var isComplete = true;
        // These checks are repeated, so the exemptions that they use are not counted yet.
        _exemptions.IsProvisional = true;
        foreach (var (invariant, checker, isOn) in _checkers)
        {
            _exemptions.Judging = invariant.Id;
            if (checker.Missing() is null)
            {
                _completeAt[checker] = sinceLastFault;
                continue;
            }

            isComplete = false;
            // The deadline counts from the later of the last boot and the last time that this checker was satisfied.
            var from = _completeAt.TryGetValue(checker, out var at) && at > _bootTook ? at : _bootTook;
            var waited = sinceLastFault - from - _truth.Cluster.Properties.FencingTimeout;
            if (isOn && waited > ConvergenceBound && checker.Overdue(waited) is { } missing) Record(invariant, missing);
        }

        _exemptions.IsProvisional = false;
        _exemptions.Judging = null;
        return isComplete;
    }

    /// <summary>Returns whether invariant L1 (<c>converges</c>) is checked and not yet satisfied.</summary>
    internal bool LacksService() => Lacks(ResourcesTestbed.Converges);

    /// <summary>Returns whether the given invariant is checked and not yet satisfied.</summary>
    internal bool Lacks(Promise invariant)
    {
        var (_, checker, isOn) = _checkers.Find(each => each.Invariant == invariant);
        if (!isOn) return false;
        _exemptions.IsProvisional = true;
        _exemptions.Judging = invariant.Id;
        var missing = checker.Missing();
        _exemptions.IsProvisional = false;
        _exemptions.Judging = null;
        return missing is not null;
    }

    /// <summary>Returns whether invariant L1 is checked and holds only because of an exemption.</summary>
    internal bool IsServiceExcused()
    {
        _exemptions.DeniesAll = true;
        var lacksService = LacksService();
        _exemptions.DeniesAll = false;
        return lacksService && !LacksService();
    }

    /// <summary>Restarts the recovery deadlines, because an operator has acted after the last fault.</summary>
    internal void RestartDeadlines()
    {
        _completeAt.Clear();
        _bootTook = TimeSpan.Zero;
        _booted = NodeSet.Empty;
    }

    /// <summary>Whether a fault that no cluster can detect may have left a false status.</summary>
    internal bool MayBeDeceived =>
        _excusedBy.Count > 0 || _excuses.Exists(each => each.Excuse.When?.Invoke(_truth) != false);

    internal bool HasBroken(Promise invariant) =>
        _violations.GetValueOrDefault(invariant.Id) is { IsBeyondBudget: false };

    internal bool IsJudged(Promise invariant) => _expect.Promises.Contains(invariant);

    /// <summary>Records that a step of the scenario waited for something that never happened.</summary>
    public void Fail(string why) => Record(StepsTestbed.Wait, why);

    /// <summary>
    /// Records that the run reached its time limit before this step ended, so that the run cannot pass.
    /// </summary>
    internal void NoteUnfinished(Step step) =>
        _unfinished = $"the run reached its 'limit' before '{step.Verb.Kind}' in line {step.Line} was done";

    /// <summary>
    /// Returns a result for each invariant that the scenario expects, and one for a failed or unfinished wait, if any.
    /// </summary>
    public IReadOnlyList<PromiseResult> Results() => Results(isCutShort: false);

    /// <inheritdoc cref="Results()"/>
    /// <param name="isCutShort">True if the run reached its time limit after the last fault.</param>
    public IReadOnlyList<PromiseResult> Results(bool isCutShort)
    {
        var results = _expect.Promises.Select(invariant => ResultOf(invariant, isCutShort)).ToList();
        if (_violations.TryGetValue(StepsTestbed.Wait.Id, out var vain))
            results.Add(new PromiseResult(StepsTestbed.Wait, vain));
        else if (_unfinished is not null)
            results.Add(new PromiseResult(StepsTestbed.Wait, Violation: null) { Pending = _unfinished });
        return results;
    }

    /// <summary>
    /// Returns whether a node is still booting, so that the cluster has yet to deal with it. Only one boot per node is
    /// awaited, because a node with a lasting fault may be fenced and rebooted forever.
    /// </summary>
    private bool AwaitsBoot()
    {
        var booting = _truth.Booting;
        _booted |= _booting - booting;
        _booting = booting - _booted;
        return !_booting.IsEmpty;
    }

    private PromiseResult ResultOf(Promise invariant, bool isCutShort)
    {
        var violation = _violations.GetValueOrDefault(invariant.Id);
        if (_checkers.Find(each => each.Invariant == invariant).Checker is not { } checker)
            return new PromiseResult(invariant, violation, IsUnknown: true);
        var missing = violation is null && (isCutShort || _areFaultsOver) ? MissingAtEnd(invariant, checker) : null;
        var isPending = isCutShort && missing is not null;
        var exemptions = _exemptions.GrantedTo(invariant.Id, invariant.Exemptions);
        var excuse = isPending ? ExcuseOf(invariant) : _excusedBy.GetValueOrDefault(invariant.Id);
        if (excuse is not null)
        {
            exemptions = exemptions.Append(excuse);
            isPending = false;
        }
        return new PromiseResult(invariant, violation)
        {
            Pending = isPending ? $"the run reached its 'limit' too early for a verdict: {missing}" : null,
            IsExercised = checker.IsExercised,
            Exemptions = [.. exemptions.Distinct()],
            UnjudgedParts = [.. _exemptions.UnjudgedOf(invariant.Id)],
        };
    }

    private string? MissingAtEnd(Promise invariant, IChecker checker)
    {
        if (invariant == ResourcesTestbed.Converges && AwaitsBoot())
            return $"{_truth.Cluster.NameOf(_booting.Lowest)} is still booting";
        _exemptions.Judging = invariant.Id;
        var missing = checker.Missing();
        _exemptions.Judging = null;
        return missing;
    }

    /// <summary>Returns the name of the exemption in force for the invariant, unless the scenario forbids it.</summary>
    private string? ExcuseOf(Promise invariant) =>
        _expect.Named.Contains(invariant) || _expect.Unexcused.Contains(invariant) ? null : FindExcuse(invariant);

    private string? FindExcuse(Promise invariant) => _excuses.Where(each => each.Excuse.Excuses(invariant))
        .Where(each => each.Excuse.When?.Invoke(_truth) != false)
        .Select(each => each.Excuse.Name).FirstOrDefault();

    private void Record(Promise invariant, string offence)
    {
        if (_violations.ContainsKey(invariant.Id)) return;
        if (ExcuseOf(invariant) is { } excuse) _excusedBy.Add(invariant.Id, excuse);
        var isBeyond = _excusedBy.ContainsKey(invariant.Id);
        var refusedExcuse = _expect.Unexcused.Contains(invariant) ? FindExcuse(invariant) : null;
        _exemptions.Copies.IsDamaged |= isBeyond || refusedExcuse is not null;
        AnyFailed |= !isBeyond;
        if (!isBeyond && invariant.Kind == FailureKind.Liveness) LivenessFailures++;
        var refused = refusedExcuse ?? _exemptions.RefusedTo(invariant.Id);
        _violations[invariant.Id] =
            new Violation(invariant.Kind, new TimeSpan(_truth.Now), offence, isBeyond) { RefusedExemption = refused };
        var remark = "";
        if (isBeyond) remark = ", which no cluster could keep under these faults";
        else if (refused is not null) remark = $", which the exemption {refused} would excuse";
        _report($"{invariant.Id} is broken{remark}: {offence}");
    }
}
