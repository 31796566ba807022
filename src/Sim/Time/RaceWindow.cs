namespace Ocf.Sim;

/// <summary>
/// The span of virtual time in which one run of a search tries other input orders. Also counts the run's choice points.
/// A race is a moment at which several inputs are due, so that the search can choose their order.
/// </summary>
/// <param name="from">
/// The start of the window. If null, the window opens at the first fault, and its length counts from the first race
/// after that fault. Nodes notice a fault only after a timeout, so a short window would otherwise close before they
/// exchange a message.
/// </param>
/// <param name="span">The length of the window; null for the rest of the run.</param>
internal sealed class RaceWindow(TimeSpan? from, TimeSpan? span)
{
    // In ticks. Each is null while it is not known, and comparing a time with null gives false.
    private long? _startTicks = from?.Ticks;
    private long? _endTicks = (from + span)?.Ticks;

    /// <summary>
    /// The number of moments in this run at which the search had more than one choice.
    /// </summary>
    public int ChoicePoints { get; private set; }

    public bool HasBegun(long now) => now >= _startTicks;

    public bool IsOver(long now) => now >= _endTicks;

    public void OnFault(long now) => _startTicks ??= now;

    public void OnChoice() => ChoicePoints++;

    public void OnRace(long now)
    {
        _endTicks ??= now + span?.Ticks;
        OnChoice();
    }
}
