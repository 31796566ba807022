using System.Runtime.CompilerServices;
using Microsoft.Coyote.Specifications;
using Ocf.Scenarios;
using Monitor = Microsoft.Coyote.Specifications.Monitor;

namespace Ocf.Sim.Coyote;

/// <summary>
/// Reports the invariants and claims of a run to Coyote as its monitors. The monitors contain no rules: the simulator's
/// checkers judge each event, and end the run at the first violation. A failing monitor aborts its operation
/// immediately, so it receives the verdict only after the run's result and trace are complete.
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
    /// Passes the verdict of a run to the monitors. A liveness failure sends no event, which leaves its monitor hot.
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
    /// The liveness monitor. Coyote reports an iteration that ends in the hot state. Coyote's temperature limit counts
    /// scheduling steps, which are unrelated to time, so the checkers' limit in virtual time applies instead.
    /// </summary>
    private sealed class Liveness : Monitor
    {
        [Start, Hot, OnEventGotoState(typeof(LivenessSatisfied), typeof(Settled))]
        private sealed class AwaitingProgress : State;

        [Cold]
        private sealed class Settled : State;
    }
}
