namespace Ocf.Scenarios;

/// <summary>The coverage probes for the outcomes of resource agent actions.</summary>
/// <remarks>
/// A <see cref="Probe"/> is a situation that test runs should reach. Its name begins with the component, here
/// "instantiation", which calls the agents on a node. Within the names below, "a probe" has the glossary's meaning: a
/// single monitor that finds whether a resource runs.
/// </remarks>
public static class AgentProbes
{
    public static Probe StartSucceeded { get; } = new("instantiation: a start succeeded");

    public static Probe StartFailed { get; } = new("instantiation: a start failed");

    public static Probe StartTimedOut { get; } = new("instantiation: a start timed out");

    public static Probe StopSucceeded { get; } = new("instantiation: a stop succeeded");

    public static Probe StopFailed { get; } = new("instantiation: a stop failed");

    public static Probe StopTimedOut { get; } = new("instantiation: a stop timed out");

    public static Probe Promoted { get; } = new("instantiation: a promotion succeeded");

    public static Probe Demoted { get; } = new("instantiation: a demotion succeeded");

    public static Probe RoleChangeFailed { get; } = new("instantiation: a promotion or demotion failed");

    public static Probe MigrationFailed { get; } = new("instantiation: a live migration failed");

    /// <summary>An agent was notified about the other instances of its clone.</summary>
    public static Probe ToldOfPeers { get; } = new("instantiation: an agent was told of its peers");

    public static Probe Reloaded { get; } = new("instantiation: changed parameters were taken up");

    public static Probe ReloadFailed { get; } = new("instantiation: changed parameters could not be taken up");

    public static Probe StopWithoutQuorum { get; } = new("instantiation: a stop without quorum");

    public static Probe ProbeFoundRunning { get; } = new("instantiation: a probe found it running");

    public static Probe ProbeFoundStopped { get; } = new("instantiation: a probe found it stopped");

    public static Probe MonitorFailed { get; } = new("instantiation: a monitor failed");

    public static Probe MonitorTimedOut { get; } = new("instantiation: a monitor timed out");

    public static Probe AgentKilled { get; } = new("instantiation: died with an action under way");

    public static IReadOnlyList<Probe> All { get; } =
    [
        StartSucceeded, StartFailed, StartTimedOut, StopSucceeded, StopFailed, StopTimedOut, StopWithoutQuorum,
        Promoted, Demoted, RoleChangeFailed, ToldOfPeers, MigrationFailed, Reloaded, ReloadFailed,
        ProbeFoundRunning, ProbeFoundStopped, MonitorFailed, MonitorTimedOut, AgentKilled,
    ];
}
