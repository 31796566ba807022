using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// Explores all orders in which the nodes of one seed can receive their inputs. The orders form a tree of choice
/// points, which is searched depth first by repeating the run for each leaf.
/// <para>
/// The tree is pruned with sleep sets (Godefroid 1996). Two inputs are independent if they are for different nodes and
/// neither touched state that nodes share. Swapping two adjacent independent inputs changes nothing, so an order that
/// differs from an explored order only by such swaps is skipped. The sleep set of a choice point holds the inputs that
/// would begin such an order. No state is skipped, so a check made in every state still covers all reachable states.
/// </para>
/// </summary>
/// <param name="useSleepSets">False tries every order, to measure what the reduction saves.</param>
internal sealed class DepthFirstOrder(bool useSleepSets) : IDeliveryOrder
{
    /// <summary>
    /// The value of <c>_depth</c> once <see cref="Window"/> is over. It matches no choice point of the path, so nothing
    /// more is recorded.
    /// </summary>
    private const int PastWindow = int.MaxValue;

    // The choice points of the current order, and how many of them the current run has passed.
    private readonly List<ChoicePoint> _path = [];
    private int _depth;

    /// <summary>The time window of the current run. Outside it, inputs are delivered in the default order.</summary>
    public RaceWindow Window { get; set; } = new(TimeSpan.Zero, span: null);

    /// <summary>Returns the index in <paramref name="due"/> of the input to deliver. The default is 0.</summary>
    public int Next(IReadOnlyList<DueInput> due, long now, bool shared)
    {
        // The argument 'shared' says whether the previous input touched shared state. That is known only after its
        // delivery, so record it now for the previous choice point.
        var hasPreviousChoice = _depth > 0 && _depth <= _path.Count;
        if (hasPreviousChoice) _path[_depth - 1].RecordShared(shared);
        if (!Window.HasBegun(now)) return 0;
        if (Window.IsOver(now))
        {
            _depth = PastWindow;
            return 0;
        }

        // Several due inputs race each other.
        if (due.Count > 1) Window.OnRace(now);

        // A run repeats the recorded choice points, and adds new ones once it is past them.
        if (_depth == _path.Count) _path.Add(new ChoicePoint([.. due], GetSleepSet()));
        var choicePoint = _path[_depth];
        _depth++;
        Invariant.That(choicePoint.Due.Count == due.Count);
        // Every continuation from here is equivalent to an explored order, so abandon the run.
        if (choicePoint.IsExhausted) throw new RedundantRunException();
        return choicePoint.ChosenIndex;
    }

    /// <summary>Moves to the next order. False if there is none left.</summary>
    public bool MoveToNextOrder()
    {
        _depth = 0;
        while (_path.Count > 0 && !_path[^1].MoveToNextOrder(useSleepSets)) _path.RemoveAt(_path.Count - 1);
        return _path.Count > 0;
    }

    private List<DueInput> GetSleepSet() => useSleepSets && _depth > 0 ? _path[_depth - 1].GetNextSleepSet() : [];

    /// <summary>A choice point: a state in which inputs are due, and which of them have been tried.</summary>
    private sealed class ChoicePoint
    {
        // The sleep set: inputs that need not be tried here, because an equivalent order has been explored.
        private readonly List<DueInput> _sleepSet;
        private readonly List<bool> _tried;

        // Whether the chosen input touched shared state. That is assumed until the run reports otherwise.
        private bool _touchedSharedState = true;

        public ChoicePoint(List<DueInput> due, List<DueInput> sleepSet)
        {
            Due = due;
            _sleepSet = sleepSet;
            _tried = [.. due.Select(sleepSet.Contains)];
            ChosenIndex = _tried.IndexOf(false);
        }

        public List<DueInput> Due { get; }

        public int ChosenIndex { get; private set; }

        /// <summary>Whether every choice here leads to an order equivalent to one that was already tried.</summary>
        public bool IsExhausted => ChosenIndex < 0;

        public void RecordShared(bool shared) => _touchedSharedState = shared;

        /// <summary>Chooses the next input that has not been tried here. Returns false if there is none.</summary>
        public bool MoveToNextOrder(bool useSleepSets)
        {
            if (IsExhausted) return false;
            _tried[ChosenIndex] = true;
            // An input that touched shared state never sleeps, because it is dependent on every other.
            if (useSleepSets && !_touchedSharedState) _sleepSet.Add(Due[ChosenIndex]);
            _touchedSharedState = true;
            ChosenIndex = _tried.IndexOf(false);
            return !IsExhausted;
        }

        /// <summary>
        /// The sleep set of the next choice point: the sleeping inputs that are independent of the chosen one.
        /// </summary>
        public List<DueInput> GetNextSleepSet() =>
            _touchedSharedState ? [] : [.. _sleepSet.Where(sleeper => sleeper.Node != Due[ChosenIndex].Node)];
    }
}
