using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the standing invariants during one run, in the simulator or the lab. Safety is checked after each change, and
/// liveness once the faults are over. Only the first violation of each invariant is recorded, because later ones are
/// noise.
/// </summary>
/// <remarks>
/// A <see cref="Promise"/> is an invariant. Its checker has three tests, each of which returns a description or null:
/// <c>Look</c> finds a violation now, <c>Missing</c> finds what recovery still lacks, and <c>Overdue</c> finds what has
/// been lacking for too long.
/// <para>
/// There are two kinds of exemption. Checkers request ordinary ones from the <see cref="ExemptionLog"/>, which
/// attributes them to its <c>CurrentInvariant</c>. An "excuse" is applied by this class instead: it covers a fault that
/// gives the nodes false information which no cluster can detect.
/// </para>
/// </remarks>
public sealed class PromiseJudge
{
    /// <summary>How long after its last fault a cluster may take to recover, besides its fencing timeout.</summary>
    private static readonly TimeSpan ConvergenceBound = TimeSpan.FromMinutes(3);

    private readonly ITruth _truth;
    private readonly Testbed _testbed;
    private readonly Expectations _expectations;
    private readonly Action<string> _report;

    // A checker is enabled if the scenario expects its invariant. The others only keep the run going until they are
    // satisfied.
    private readonly List<(Promise Invariant, IChecker Checker, bool IsOn)> _checkers = [];
    private readonly SortedDictionary<string, Violation> _violations = new(StringComparer.Ordinal);

    // The excuses in force, each with the time of its last fault.
    private readonly List<(Excuse Excuse, long Since)> _activeExcuses = [];

    // By invariant id: the name of the excuse that has covered its violation.
    private readonly Dictionary<string, string> _excuseByInvariant = [];
    private readonly ExemptionLog _exemptions;
    private bool _areFaultsOver;

    // Describes the step that the run's time limit has cut short, if any.
    private string? _unfinishedStepMessage;

    // The nodes whose first boot since the last fault is in progress, and the nodes that have finished that boot.
    private NodeSet _awaitedBoots;
    private NodeSet _finishedBoots;

    // When the last awaited boot ended, counted from the last fault.
    private TimeSpan _lastBootEndedAt;

    // When each checker was last satisfied, counted from the last fault. A checker can become unsatisfied again,
    // because a degraded node can cause a new failover long after the last fault.
    private readonly Dictionary<IChecker, TimeSpan> _lastSatisfiedAt = [];

    /// <param name="tell">Receives a sentence about each violation.</param>
    public PromiseJudge(ITruth truth, Testbed testbed, Expectations expect, Action<string> tell)
    {
        _truth = truth;
        _testbed = testbed;
        _expectations = expect;
        _report = tell;
        _exemptions = truth.Exemptions;
        _exemptions.InvariantsWithoutExemptions = [.. expect.WithoutExemptions.Select(invariant => invariant.Id)];
        var watched = testbed.AllPromises.Where(each => !each.IsOnRequest || expect.Promises.Contains(each));
        foreach (var invariant in watched)
            if (invariant.Begin(truth) is { } checker)
                _checkers.Add((invariant, checker, expect.Promises.Contains(invariant)));
    }

    /// <summary>Whether some invariant has a violation that no excuse covers.</summary>
    public bool AnyFailed { get; private set; }

    /// <summary>The number of liveness invariants that have a violation which no excuse covers.</summary>
    internal int LivenessFailures { get; private set; }

    /// <summary>
    /// Activates the excuses that cover an injected fault. A node may act on the false information later, so an excuse
    /// lasts at least until all nodes have settled.
    /// </summary>
    public void Excuse(Verb fault)
    {
        foreach (var excuse in _testbed.Excuses)
        {
            var coversFault = excuse.Fault(fault);
            // Where is an optional condition on the cluster. Without one, the excuse applies to every cluster.
            var applies = coversFault && excuse.Where?.Invoke(_truth.Cluster) != false;
            if (!applies || excuse.Name == _exemptions.DisabledExemption) continue;
            _activeExcuses.RemoveAll(each => ReferenceEquals(each.Excuse, excuse));
            _activeExcuses.Add((excuse, _truth.Now));
        }
    }

    /// <summary>Runs the checkers that depend on the changed aspects of the cluster.</summary>
    public void Look(Aspect changed)
    {
        _exemptions.UpdateHistories(_truth, changed);
        _truth.Availability.Observe(_truth, changed);
        RemoveEndedExcuses();

        foreach (var (invariant, checker, isEnabled) in _checkers)
        {
            // Judges is the set of aspects on which the checker depends.
            if (!isEnabled || (checker.Judges & changed) == 0) continue;
            _exemptions.CurrentInvariant = invariant.Id;
            if (checker.Look() is { } violationMessage) RecordViolation(invariant, violationMessage);
        }

        _exemptions.CurrentInvariant = null;
    }

    /// <summary>
    /// Ends each excuse whose fault is repaired, once all nodes have settled after it. An excuse without a test for its
    /// repair never ends, and none ends once data has been damaged.
    /// </summary>
    private void RemoveEndedExcuses()
    {
        // ReplicaLag.IsDamaged records that an undetectable fault has damaged the data; see RecordViolation.
        for (var i = _activeExcuses.Count - 1; i >= 0 && !_exemptions.ReplicaLag.IsDamaged; i--)
        {
            // FullyHealthyHorizon is a point in time. The cluster has settled after every fault before that time.
            var haveAllSettled = _activeExcuses[i].Since < _exemptions.Settling.FullyHealthyHorizon;
            if (haveAllSettled && _activeExcuses[i].Excuse.IsRepaired?.Invoke(_truth) == true)
                _activeExcuses.RemoveAt(i);
        }
    }

    /// <summary>Runs the enabled checkers that must be called periodically, even if nothing changes.</summary>
    internal void Poll()
    {
        foreach (var (invariant, checker, isEnabled) in _checkers)
        {
            if (!isEnabled || checker is not IPeriodicChecker periodic) continue;
            _exemptions.CurrentInvariant = invariant.Id;
            if (periodic.Poll() is { } violationMessage) RecordViolation(invariant, violationMessage);
        }

        _exemptions.CurrentInvariant = null;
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
        if (UpdateAndCheckBooting())
        {
            _lastBootEndedAt = sinceLastFault;
            return false;
        }

        var isComplete = true;
        // These checks are repeated, so the exemptions that they use are not counted yet.
        _exemptions.IsProvisional = true;
        foreach (var (invariant, checker, isEnabled) in _checkers)
        {
            _exemptions.CurrentInvariant = invariant.Id;
            if (checker.Missing() is null)
            {
                _lastSatisfiedAt[checker] = sinceLastFault;
                continue;
            }

            isComplete = false;
            // The deadline counts from the later of the last boot and the last time that this checker was satisfied.
            var satisfiedAt = _lastSatisfiedAt.GetValueOrDefault(checker, _lastBootEndedAt);
            var waitingSince = satisfiedAt > _lastBootEndedAt ? satisfiedAt : _lastBootEndedAt;
            // The cluster gets its fencing timeout on top of ConvergenceBound, so that time does not count as waiting.
            var waited = sinceLastFault - waitingSince - _truth.Cluster.Properties.FencingTimeout;
            if (isEnabled && waited > ConvergenceBound && checker.Overdue(waited) is { } missing)
                RecordViolation(invariant, missing);
        }

        _exemptions.IsProvisional = false;
        _exemptions.CurrentInvariant = null;
        return isComplete;
    }

    /// <summary>Returns whether invariant L1 (<c>converges</c>) is checked and not yet satisfied.</summary>
    internal bool IsConvergenceUnsatisfied() => IsUnsatisfied(ResourcesTestbed.Converges);

    /// <summary>Returns whether the given invariant is checked and not yet satisfied.</summary>
    internal bool IsUnsatisfied(Promise invariant)
    {
        var (_, checker, isEnabled) = _checkers.Find(each => each.Invariant == invariant);
        if (!isEnabled) return false;
        _exemptions.IsProvisional = true;
        _exemptions.CurrentInvariant = invariant.Id;
        var missing = checker.Missing();
        _exemptions.IsProvisional = false;
        _exemptions.CurrentInvariant = null;
        return missing is not null;
    }

    /// <summary>Returns whether invariant L1 is checked and holds only because of an exemption.</summary>
    internal bool IsConvergenceExcused()
    {
        // Check once with all exemptions denied, and once with them allowed.
        _exemptions.DeniesAll = true;
        var failsWithoutExemptions = IsConvergenceUnsatisfied();
        _exemptions.DeniesAll = false;
        return failsWithoutExemptions && !IsConvergenceUnsatisfied();
    }

    /// <summary>Restarts the recovery deadlines, because an operator has acted after the last fault.</summary>
    internal void RestartDeadlines()
    {
        _lastSatisfiedAt.Clear();
        _lastBootEndedAt = TimeSpan.Zero;
        _finishedBoots = NodeSet.Empty;
    }

    /// <summary>Whether a fault that no cluster can detect may have left a false status.</summary>
    internal bool MayHaveFalseStatus =>
        _excuseByInvariant.Count > 0 || _activeExcuses.Exists(each => AppliesNow(each.Excuse));

    /// <summary>
    /// Returns whether the invariant has a violation that no excuse covers. <c>IsBeyondBudget</c> marks an excused one.
    /// </summary>
    internal bool HasViolation(Promise invariant) =>
        _violations.GetValueOrDefault(invariant.Id) is { IsBeyondBudget: false };

    internal bool IsChecked(Promise invariant) => _expectations.Promises.Contains(invariant);

    /// <summary>Records that a step of the scenario waited for something that never happened.</summary>
    public void Fail(string why) => RecordViolation(StepsTestbed.Wait, why);

    /// <summary>
    /// Records that the run reached its time limit before this step ended, so that the run cannot pass.
    /// </summary>
    internal void RecordUnfinishedStep(Step step) =>
        _unfinishedStepMessage = $"the run reached its 'limit' before '{step.Verb.Kind}' in line {step.Line} was done";

    /// <summary>
    /// Returns a result for each invariant that the scenario expects, and one for a failed or unfinished wait, if any.
    /// </summary>
    public IReadOnlyList<PromiseResult> Results() => Results(isCutShort: false);

    /// <inheritdoc cref="Results()"/>
    /// <param name="isCutShort">True if the run reached its time limit after the last fault.</param>
    public IReadOnlyList<PromiseResult> Results(bool isCutShort)
    {
        var results = _expectations.Promises.Select(invariant => BuildResult(invariant, isCutShort)).ToList();
        if (_violations.TryGetValue(StepsTestbed.Wait.Id, out var failedWait))
            results.Add(new PromiseResult(StepsTestbed.Wait, failedWait));
        else if (_unfinishedStepMessage is not null)
            results.Add(new PromiseResult(StepsTestbed.Wait, Violation: null) { Pending = _unfinishedStepMessage });
        return results;
    }

    /// <summary>
    /// Returns whether a node is still booting, so that the cluster has yet to deal with it. Only one boot per node is
    /// awaited, because a node with a lasting fault may be fenced and rebooted forever.
    /// </summary>
    private bool UpdateAndCheckBooting()
    {
        var booting = _truth.Booting;
        var justFinishedBooting = _awaitedBoots - booting;
        _finishedBoots |= justFinishedBooting;
        _awaitedBoots = booting - _finishedBoots;
        return !_awaitedBoots.IsEmpty;
    }

    private PromiseResult BuildResult(Promise invariant, bool isCutShort)
    {
        var violation = _violations.GetValueOrDefault(invariant.Id);

        // An invariant has no checker if this test environment cannot observe it.
        if (_checkers.Find(each => each.Invariant == invariant).Checker is not { } checker)
            return new PromiseResult(invariant, violation, IsUnknown: true);
        var isRecoveryExpected = isCutShort || _areFaultsOver;
        var missing = violation is null && isRecoveryExpected ? FindMissingAtEnd(invariant, checker) : null;

        // A run that hit its time limit before the invariant was met has no verdict, unless an excuse covers it.
        var isPending = isCutShort && missing is not null;
        var exemptions = _exemptions.GetGrantedExemptions(invariant.Id, invariant.Exemptions);
        var excuse = isPending ? FindAllowedExcuse(invariant) : _excuseByInvariant.GetValueOrDefault(invariant.Id);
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
            UnjudgedParts = [.. _exemptions.GetUncheckedParts(invariant.Id)],
        };
    }

    /// <summary>Describes what the invariant still lacks at the end of the run, or returns null.</summary>
    private string? FindMissingAtEnd(Promise invariant, IChecker checker)
    {
        if (invariant == ResourcesTestbed.Converges && UpdateAndCheckBooting())
            return $"{_truth.Cluster.NameOf(_awaitedBoots.Lowest)} is still booting";
        _exemptions.CurrentInvariant = invariant.Id;
        var missing = checker.Missing();
        _exemptions.CurrentInvariant = null;
        return missing;
    }

    /// <summary>
    /// Returns the name of the excuse in force for the invariant. There is none if the scenario lists the invariant by
    /// name, or forbids its exemptions.
    /// </summary>
    private string? FindAllowedExcuse(Promise invariant) =>
        _expectations.Named.Contains(invariant) || _expectations.WithoutExemptions.Contains(invariant)
            ? null
            : FindActiveExcuse(invariant);

    private string? FindActiveExcuse(Promise invariant) => _activeExcuses.Where(each => each.Excuse.Excuses(invariant))
        .Where(each => AppliesNow(each.Excuse))
        .Select(each => each.Excuse.Name).FirstOrDefault();

    /// <summary>Returns whether the excuse's further condition holds now; true if it has none.</summary>
    private bool AppliesNow(Excuse excuse) => excuse.AppliesWhen?.Invoke(_truth) != false;

    /// <summary>Records and reports an invariant's first violation, and whether an excuse covers it.</summary>
    private void RecordViolation(Promise invariant, string violationMessage)
    {
        if (_violations.ContainsKey(invariant.Id)) return;
        if (FindAllowedExcuse(invariant) is { } excuse) _excuseByInvariant.Add(invariant.Id, excuse);
        var isExcused = _excuseByInvariant.ContainsKey(invariant.Id);

        // An exemption is "refused" if it would cover the violation, but the scenario has 'no-exemptions'. The report
        // names the refused exemption.
        var refusedExcuse = _expectations.WithoutExemptions.Contains(invariant) ? FindActiveExcuse(invariant) : null;

        // If an excuse matches the violation, even a refused one, then its undetectable fault has damaged the data.
        _exemptions.ReplicaLag.IsDamaged |= isExcused || refusedExcuse is not null;
        AnyFailed |= !isExcused;
        if (!isExcused && invariant.Kind == FailureKind.Liveness) LivenessFailures++;
        var refusedExemption = refusedExcuse ?? _exemptions.GetRefusedExemption(invariant.Id);
        var now = new TimeSpan(_truth.Now);
        _violations[invariant.Id] = new Violation(invariant.Kind, now, violationMessage, isExcused)
        {
            RefusedExemption = refusedExemption,
        };

        var remark = "";
        if (isExcused) remark = ", which no cluster could keep under these faults";
        else if (refusedExemption is not null) remark = $", which the exemption {refusedExemption} would excuse";
        _report($"{invariant.Id} is broken{remark}: {violationMessage}");
    }
}
