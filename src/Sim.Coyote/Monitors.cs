using System.Runtime.CompilerServices;
using Microsoft.Coyote.Specifications;
using Ocf.Scenarios;
using Monitor = Microsoft.Coyote.Specifications.Monitor;

namespace Ocf.Sim.Coyote;

/// <summary>
/// The invariants and claims of a run as Coyote's monitors. They hold no rule of their own: the simulator's checkers
/// judge each event, and end the run at the first violation. A monitor that fails aborts its operation at once, so it
/// gets the verdict only when the run's result and trace are complete.
/// </summary>
internal static class Monitors
{
    /// <summary>Coyote builds monitors, and its report of a bug, by reflection, which a native program lacks.</summary>
    public static bool AreAvailable => RuntimeFeature.IsDynamicCodeSupported;

    public static void Begin()
    {
        if (!AreAvailable) return;
        Specification.RegisterMonitor<Safety>();
        Specification.RegisterMonitor<Liveness>();
    }

    /// <param name="failure">What the run broke first; null if nothing.</param>
    public static void End(Failure? failure)
    {
        if (!AreAvailable) return;
        if (failure is null) Specification.Monitor<Liveness>(new NothingOverdue());
        else if (failure.Kind != FailureKind.Liveness) Specification.Monitor<Safety>(new Violated(failure));
    }

    private sealed class Violated(Failure failure) : Monitor.Event
    {
        public string Text => $"{failure.Id}: {failure.Explanation}";
    }

    private sealed class NothingOverdue : Monitor.Event;

    private sealed class Safety : Monitor
    {
        private void OnViolated(Event violated) => Assert(false, "{0}", ((Violated)violated).Text);

        [Start, OnEventDoAction(typeof(Violated), nameof(OnViolated))]
        private sealed class Holding : State;
    }

    /// <summary>
    /// Coyote reports an iteration that ends in the hot state. Its temperature counts scheduling steps, which say
    /// nothing about time, so the bound is that of the checkers, in virtual time.
    /// </summary>
    private sealed class Liveness : Monitor
    {
        [Start, Hot, OnEventGotoState(typeof(NothingOverdue), typeof(Settled))]
        private sealed class OwingProgress : State;

        [Cold]
        private sealed class Settled : State;
    }
}
