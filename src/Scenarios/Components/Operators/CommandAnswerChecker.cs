using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the invariant L3 (operators-answered): every operator command is answered exactly once and within its
/// timeout, and is executed only once, however often it is repeated with the same key.
/// <para>
/// This class itself looks for repeated executions, and uses <see cref="VacantEntryChecker"/> to find elections without
/// a winner. The other parts of L3 are detected elsewhere, and this class only passes on their violation, which
/// <c>ITruth.WrongAnswer</c> describes. Those parts are:
/// </para>
/// <list type="bullet">
/// <item>A daemon answers in time. The time is extended while the daemon is not working.</item>
/// <item>No resource starts against a completed command.</item>
/// <item>Clients receive the true membership.</item>
/// <item>Clients receive every change of the replicated state, or a notice that they have missed some.</item>
/// <item>If the daemon that received a command ends, the client notices that its connection ends.</item>
/// </list>
/// </summary>
internal sealed class CommandAnswerChecker(ITruth truth) : IChecker
{
    /// <summary>By command key: the packed id of the last view that executed or confirmed the command.</summary>
    private readonly Dictionary<string, ulong> _lastViewByCommand = [];

    // The keys of the commands that were executed, but not yet reported as done.
    private readonly List<string> _unconfirmed = [];

    private VacantEntryChecker? _vacantEntries;

    /// <summary>The checker runs only after an event that has changed one of these aspects of the cluster.</summary>
    public Aspect Judges => Aspect.Operators | Aspect.Raised;

    /// <summary>Whether the run has given this checker anything to check.</summary>
    public bool IsExercised => truth.HasRequests || _vacantEntries is { IsExercised: true };

    /// <summary>Checks the current state, and describes a violation. Returns null if there is none.</summary>
    public string? Look()
    {
        // Only the simulator can check this part of the invariant. Other worlds report just the wrong answers.
        const string SimulatorOnlyPart = "that no command is carried out twice, and that each election ends";
        if (truth.GetSimulatorTruthOrSkip(SimulatorOnlyPart, isNeeded: truth.HasRequests) is not { } simulator)
            return truth.WrongAnswer;
        _vacantEntries ??= new VacantEntryChecker(simulator);
        _vacantEntries.TrackCandidates();
        return truth.WrongAnswer ?? FindRepeatedCommand(simulator);
    }

    /// <summary>Describes a client that still waits for an election to end; null if there is none.</summary>
    public string? Missing() => _vacantEntries?.FindUnservedClient();

    /// <summary>
    /// Finds a command that was executed again after it was reported as done. A decision of an outdated coordinator has
    /// no effect, and is harmless.
    /// </summary>
    private string? FindRepeatedCommand(IExactTruth simulator)
    {
        RecordConfirmations(simulator);
        for (var i = 0; i < simulator.NewlyRaised.Count; i++)
        {
            // OrderTaken reports that a coordinator executes a command.
            if (simulator.NewlyRaised[i].Raised is not OrderTaken execution) continue;
            var commandKey = execution.Once;
            var packedViewId = execution.Epoch;
            var isFromEarlierView = packedViewId < _lastViewByCommand.GetValueOrDefault(commandKey);
            var wasConfirmedToClient = simulator.OrdersDone.Contains(commandKey);
            if (wasConfirmedToClient && !MayRepeat(simulator.NewlyRaised[i].Node, isFromEarlierView))
                return "an order is carried out again, although its client was told that it is done";

            var isFirstExecution = !_lastViewByCommand.ContainsKey(commandKey);
            if (isFirstExecution) _unconfirmed.Add(commandKey);
            if (!isFromEarlierView) _lastViewByCommand[commandKey] = packedViewId;
        }

        return null;
    }

    /// <summary>Whether an exemption allows this coordinator to execute a completed command again.</summary>
    private bool MayRepeat(NodeId coordinator, bool isFromEarlierView)
    {
        if (isFromEarlierView) return StaleDecisionExemption.ExcusesEarlierView(truth, isInEarlierView: true);
        if (ReplicatedStateLostExemption.Excuses(truth)) return true;
        return truth.Quorate(coordinator)
            ? UnfencedPairExemption.ExcusesRepetition(truth, coordinator)
            : QuorumIgnoredExemption.Excuses(truth);
    }

    /// <summary>
    /// Records the view in which each command was confirmed to its client. Suppose that view 5 executes a command, and
    /// view 7 finds it in a member's log and confirms it. The coordinator of view 6 never had the key, and may still
    /// execute the command. Recording view 7 makes that execution count as one from an earlier view.
    /// </summary>
    private void RecordConfirmations(IExactTruth simulator)
    {
        for (var i = _unconfirmed.Count - 1; i >= 0; i--)
        {
            var key = _unconfirmed[i];
            if (!simulator.OrdersDone.Contains(key)) continue;
            _unconfirmed.RemoveAt(i);
            foreach (var node in truth.Nodes)
                if (truth.Quorate(node) && truth.ViewOf(node) is { } view)
                    _lastViewByCommand[key] = Math.Max(_lastViewByCommand[key], view.Id.Packed);
        }
    }
}
