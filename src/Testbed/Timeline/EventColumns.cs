using System.Text;
using System.Text.Json;
using Ocf.Kernel;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Encodes the events of a run as JSON columns, which are compact and fast to load. Event numbers and times are
/// delta-encoded, and names and payloads are indexes into string tables. If a run has more than <see cref="MaxEvents"/>
/// events, only every Nth heartbeat is kept, and the effects of an omitted event are attributed to its cause. If that
/// is not enough, the beginning of the run is omitted too.
/// </summary>
internal sealed class EventColumns
{
    /// <summary>The number of events that a browser loads in a second and draws smoothly.</summary>
    private const int MaxEvents = 250_000;

    private readonly TimelineRun _run;

    /// <summary>The recording indexes of the events on the page. An event's number is its index plus one.</summary>
    private readonly List<int> _kept = [];

    /// <summary>
    /// By event number, the one-based position on the page. An omitted event has the position of its cause, or 0.
    /// </summary>
    private readonly int[] _place;

    /// <summary>By event number, the one-based index of the first component step that handled it, or 0.</summary>
    private readonly int[] _firstStep;

    private readonly TextTable _types = new();
    private readonly TextTable _payloads = new();
    private readonly TextTable _actions = new();

    public EventColumns(TimelineRun run, int maxEvents = MaxEvents)
    {
        _run = run;
        var events = run.Recording.Events;
        _place = new int[events.Count + 1];
        _firstStep = new int[events.Count + 1];
        for (var i = run.Recording.Steps.Count; i > 0; i--) _firstStep[run.Recording.Steps[i - 1].Number] = i;
        var beats = events.Count(one => IsBeat(one.Content));
        var others = events.Count - beats;
        var room = Math.Max(1, maxEvents - others);
        // Round up, so that the remaining heartbeats fit.
        KeepEvery = events.Count <= maxEvents ? 1 : (beats + room - 1) / room;
        Choose(Math.Max(0, others - maxEvents));
    }

    /// <summary>
    /// The time before which events are omitted, because there were too many even without heartbeats.
    /// </summary>
    public long From { get; private set; }

    /// <summary>The page keeps every Nth heartbeat, where N is this value. 1 keeps all.</summary>
    public int KeepEvery { get; }

    /// <summary>Returns the zero-based index of an event on the page, or null if it was omitted.</summary>
    public int? PlaceOf(long number)
    {
        var place = _place[number];
        return place > 0 && _kept[place - 1] == number - 1 ? place - 1 : null;
    }

    /// <summary>
    /// Writes the columns: <c>n</c> number, <c>t</c> time, <c>c</c> distance to the cause, <c>s</c> a message's time in
    /// flight, <c>y</c> type, <c>a</c> node, <c>f</c> sender, <c>o</c> component, <c>p</c> payload, and <c>w</c>
    /// handlers. The array <c>u</c> lists the positions of the messages that no component handled.
    /// </summary>
    public void Write(Stream stream)
    {
        using var json = new Utf8JsonWriter(stream);
        json.WriteStartObject();
        Column(json, "n", Differences(one => one.Number));
        Column(json, "t", Differences(one => one.Time));
        Column(json, "c", _kept.Select(DistanceToCause));
        Column(json, "s", _kept.Select(at => Flight(Event(at))));
        Column(json, "y", _kept.Select(at => (long)_types.Place(TypeOf(Event(at)))));
        Column(json, "a", _kept.Select(at => Index(Event(at).Node)));
        Column(json, "f", _kept.Select(at => Index(Event(at).From)));
        Column(json, "o", _kept.Select(at => Event(at).Component + 1L));
        Column(json, "p", _kept.Select(at => (long)PayloadOf(Event(at).Content)));
        Column(json, "w", _kept.Select(at => (long)HandlersOf(at)));
        Column(json, "u", _kept.Where(IsUnheard).Select(at => (long)_place[at + 1]));
        WriteLost(json);
        _types.Write(json, "types");
        _payloads.Write(json, "payloads");
        _actions.Write(json, "deeds");
        json.WriteEndObject();
    }

    /// <summary>Selects the events to keep.</summary>
    /// <param name="skipped">
    /// How many events to omit at the beginning. The end is kept, because that is where a run fails.
    /// </param>
    private void Choose(int skipped)
    {
        var beats = 0;
        for (var at = 0; at < _run.Recording.Events.Count; at++)
        {
            var isBeat = KeepEvery > 1 && IsBeat(Event(at).Content);
            bool isOmitted;
            if (isBeat)
            {
                isOmitted = beats % KeepEvery != 0;
                beats++;
            }
            else
            {
                isOmitted = skipped > 0;
                skipped--;
            }

            if (isOmitted)
            {
                // Attribute the effects of the omitted event to its cause.
                _place[at + 1] = _place[Event(at).Cause];
                if (!isBeat) From = Event(at).Time;
                continue;
            }

            _kept.Add(at);
            _place[at + 1] = _kept.Count;
        }
    }

    /// <summary>
    /// Writes the lost packets: <c>e</c> position of the event, <c>t</c> delta-encoded time, <c>f</c> sender, <c>a</c>
    /// receiver, <c>y</c> type, <c>p</c> payload, and <c>cut</c> whether the link was cut.
    /// </summary>
    private void WriteLost(Utf8JsonWriter json)
    {
        LostPacket[] lost =
            [.. _run.Recording.Lost.Where((packet, at) => at % KeepEvery == 0 || !IsBeat(packet.Message))];
        json.WriteStartObject("lost");
        Column(json, "e", lost.Select(packet => (long)_place[packet.Number]));
        Column(json, "t", lost.Select((packet, index) => packet.Time - (index == 0 ? 0 : lost[index - 1].Time)));
        Column(json, "f", lost.Select(packet => Index(packet.From)));
        Column(json, "a", lost.Select(packet => Index(packet.To)));
        Column(json, "y", lost.Select(packet => (long)_types.Place(TypeOf(RecordedKind.Message, packet.Message))));
        Column(json, "p", lost.Select(packet => (long)PayloadOf(packet.Message)));
        Column(json, "cut", lost.Select(packet => packet.WasCut ? 1L : 0L));
        json.WriteEndObject();
    }

    private RecordedEvent Event(int at) => _run.Recording.Events[at];

    /// <summary>Returns how many positions before an event its cause is on the page, or 0 if it has none.</summary>
    private long DistanceToCause(int at, int index)
    {
        var causePosition = _place[Event(at).Cause];
        return causePosition > 0 ? index + 1L - causePosition : 0;
    }

    private IEnumerable<long> Differences(Func<RecordedEvent, long> of) =>
        _kept.Select((at, index) =>
            of(Event(at)) - (index == 0 ? 0 : of(Event(_kept[index - 1]))));

    private long Flight(RecordedEvent recorded)
    {
        if (recorded.Kind != RecordedKind.Message || recorded.Cause == 0) return 0;
        return recorded.Time - Event((int)recorded.Cause - 1).Time;
    }

    private static bool IsBeat(Event? content) => PageWords.Class(content) == PageWords.Heartbeat;

    private bool IsUnheard(int at) => Event(at).Kind == RecordedKind.Message && _firstStep[at + 1] == 0;

    /// <summary>
    /// Describes which components handled the event, and what each received. Returns the text's index plus one, or 0
    /// for none.
    /// </summary>
    private int HandlersOf(int at)
    {
        if (_firstStep[at + 1] == 0 || IsBeat(Event(at).Content)) return 0;
        var steps = _run.Recording.Steps;
        var text = new StringBuilder();
        for (var i = _firstStep[at + 1] - 1; i < steps.Count && steps[i].Number == at + 1; i++)
            text.Append(text.Length == 0 ? "" : ", ").Append(steps[i].Component).Append(' ')
                .Append(PageWords.Name(steps[i].Happened));
        return _actions.Place(text.ToString()) + 1;
    }

    private static string TypeOf(RecordedEvent recorded) => TypeOf(recorded.Kind, recorded.Content);

    private static string TypeOf(RecordedKind kind, Event? content) =>
        $"{kind.ToString().ToLowerInvariant()} {PageWords.Class(content)} {PageWords.Name(kind, content)}";

    /// <summary>
    /// Returns the payload's index plus one, or 0 for none. The payload of a heartbeat timer is omitted, because it
    /// holds only its own time, which is of no interest and would never repeat in the string table.
    /// </summary>
    private int PayloadOf(Event? content) =>
        content is null or Nodes.BeatDue ? 0 : _payloads.Place(PageWords.Payload(content)) + 1;

    /// <summary>Returns the node's index plus one, or 0 for none.</summary>
    private static long Index(NodeId? node) => node is { } id ? id.Index + 1L : 0;

    public static void Column(Utf8JsonWriter json, string name, IEnumerable<long> values)
    {
        json.WriteStartArray(name);
        foreach (var value in values) json.WriteNumberValue(value);
        json.WriteEndArray();
    }
}
