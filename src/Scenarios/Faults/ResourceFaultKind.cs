namespace Ocf.Scenarios;

/// <summary>
/// What a resource or its agent does wrong in a scenario. "The code" below is the exit code that the fault specifies.
/// </summary>
public enum ResourceFaultKind
{
    /// <summary>The action fails: the agent exits with the code, and the resource stays as it was.</summary>
    Fail,

    /// <summary>
    /// The action does not end before its timeout, the agent is killed, and the resource stays as it was.
    /// </summary>
    Hang,

    /// <summary>
    /// The agent neither acts nor checks, and exits with the code (0 for start and stop, 7 for monitor). Reporting a
    /// running resource as stopped is the one false report that no cluster survives.
    /// </summary>
    Lie,

    /// <summary>The resource itself stops, once, where it is active. Its agent reports that correctly.</summary>
    Die,

    /// <summary>The action takes long and then has its effect, unless its timeout expires first.</summary>
    Slow,

    /// <summary>
    /// The action does not end and cannot be killed, like a process that waits for a lost file server. It is abandoned
    /// shortly after its timeout. Every later action on that resource and node behaves the same, until the fault ends
    /// or the node loses power.
    /// </summary>
    NeverEnds,

    /// <summary>A start or a stop has its effect, and yet the agent exits with the code.</summary>
    Partial,

    /// <summary>
    /// The resource keeps running and its agent finds no fault, but its own process reports a failure, once.
    /// </summary>
    Report,

    /// <summary>
    /// The node cannot start the agent, as when it is out of memory or a parameter's file is missing.
    /// </summary>
    CannotRun,
}
