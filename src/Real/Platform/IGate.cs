namespace Ocf.Real;

/// <summary>
/// The lock at which threads meet, and where they wait for each other. A seam: a test puts one in its place that says
/// in which order they come.
/// </summary>
internal interface IGate
{
    void Enter();

    void Exit();

    /// <summary>Lets the gate go and waits for a pulse, as one step. A thread that wakes has the gate.</summary>
    /// <param name="milliseconds">How long at most; -1 for ever.</param>
    void Wait(int milliseconds);

    /// <summary>Wakes one that waits, if one does.</summary>
    void Pulse();
}

/// <summary>Has a gate for as long as a <c>using</c> lasts.</summary>
internal readonly ref struct GateHold
{
    private readonly IGate _gate;

    public GateHold(IGate gate)
    {
        _gate = gate;
        gate.Enter();
    }

    public void Dispose() => _gate.Exit();
}
