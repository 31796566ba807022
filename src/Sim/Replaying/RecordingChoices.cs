using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>Records the choices that another source makes.</summary>
public sealed class RecordingChoices(IChoices inner) : IChoices
{
    // By the index of a stream in the recording: the index of the same stream in the inner source.
    private readonly List<int> _innerStreams = [];

    public ChoiceRecording Recording { get; } = new();

    public int Open(string domain, string owner)
    {
        _innerStreams.Add(inner.Open(domain, owner));
        return Recording.OpenStream(domain, owner);
    }

    public long Choose(int stream, long count)
    {
        var choice = inner.Choose(_innerStreams[stream], count);
        Recording.Add(stream, count, choice);
        return choice;
    }

    /// <summary>
    /// Wraps a delivery order so that its decisions are recorded as choices too, which is how they are replayed.
    /// </summary>
    public Reordering? Record(Reordering? reordering) => reordering?.Order is { } order
        ? reordering with { Order = () => new RecordedOrder(this, order()) }
        : reordering;

    /// <summary>Lets another delivery order pick the next input, and records each pick among several inputs.</summary>
    private sealed class RecordedOrder : IDeliveryOrder
    {
        private readonly RecordingChoices _choices;
        private readonly IDeliveryOrder _order;
        private readonly int _stream;

        public RecordedOrder(RecordingChoices choices, IDeliveryOrder order)
        {
            _choices = choices;
            _order = order;
            _stream = choices.Open(RandomDeliveryOrder.Domain, owner: "");
        }

        public int Next(IReadOnlyList<DueInput> due, long now, bool shared)
        {
            var chosen = _order.Next(due, now, shared);
            if (due.Count > 1) _choices.Recording.Add(_stream, due.Count, chosen);
            return chosen;
        }
    }
}
