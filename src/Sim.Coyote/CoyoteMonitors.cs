using System.Runtime.CompilerServices;
using Microsoft.Coyote.Specifications;
using Ocf.Scenarios;
using Monitor = Microsoft.Coyote.Specifications.Monitor;

namespace Ocf.Sim.Coyote;

/// <summary>
/// Reports the verdict of a simulated run to Microsoft's testing tool Coyote, through Coyote's monitors. The monitors
/// contain no rules: the simulator's checkers judge each event, and end the run at the first violation. A failing
/// monitor aborts the calling code at once, so the verdict is passed only after the result and trace are complete.
/// </summary>
internal static class CoyoteMonitors
{
    /// <summary>
    /// Whether monitors can be used. Coyote builds them and its bug report by reflection, which a native build lacks.
    /// </summary>
    public static bool AreAvailable => RuntimeFeature.IsDynamicCodeSupported;

    public static void Register()
    {
        if (!AreAvailable) return;
        Specification.RegisterMonitor<Safety>();
        Specification.RegisterMonitor<Liveness>();
    }

    /// <summary>
    /// Passes the verdict of a run to the monitors. For a liveness failure no event is sent, so the liveness monitor
    /// stays in its "hot" state, which Coyote reports as a failure.
    /// </summary>
    /// <param name="failure">The first failure of the run; null if it passed.</param>
    public static void ReportVerdict(Failure? failure)
    {
        if (!AreAvailable) return;
        if (failure is null) Specification.Monitor<Liveness>(new LivenessSatisfied());
        else if (failure.Kind != FailureKind.Liveness) Specification.Monitor<Safety>(new SafetyViolation(failure));
    }

    private sealed class SafetyViolation(Failure failure) : Monitor.Event
    {
        public string Text => $"{failure.Id}: {failure.Explanation}";
    }

    private sealed class LivenessSatisfied : Monitor.Event;

    private sealed class Safety : Monitor
    {
        private void OnViolated(Event violated) => Assert(false, "{0}", ((SafetyViolation)violated).Text);

        [Start, OnEventDoAction(typeof(SafetyViolation), nameof(OnViolated))]
        private sealed class Holding : State;
    }

    /// <summary>
    /// The liveness monitor. Coyote reports a run that ends in the state marked <c>Hot</c>. Coyote can also limit how
    /// long a monitor stays hot, but counts that in scheduling steps, so the checkers' limit in virtual time is used.
    /// </summary>
    private sealed class Liveness : Monitor
    {
        [Start, Hot, OnEventGotoState(typeof(LivenessSatisfied), typeof(Settled))]
        private sealed class AwaitingProgress : State;

        [Cold]
        private sealed class Settled : State;
    }
}
