using System.Text;
using System.Text.Json;
using Ocf.Kernel;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Encodes the events of a run for the HTML timeline (the "page"), as JSON columns that are compact and fast to load.
/// Event numbers and times are delta-encoded, and names and payloads are indexes into string tables. If a run has more
/// than <see cref="MaxEvents"/> events, only every Nth heartbeat is kept, and the effects of an omitted event are
/// attributed to its cause. If that is not enough, the beginning of the run is omitted too.
/// </summary>
/// <remarks>
/// An event is identified in four ways:
/// <list type="bullet">
/// <item>Its <c>eventIndex</c> counts from 0 among all recorded events.</item>
/// <item>Its number is <c>eventIndex + 1</c>. The number 0 means "no event".</item>
/// <item>Its <c>indexOnPage</c> counts from 0 among the events that the page keeps.</item>
/// <item>Its position is <c>indexOnPage + 1</c>. The position 0 means "no event".</item>
/// </list>
/// </remarks>
internal sealed class EventColumns
{
    /// <summary>The number of events that a browser loads in a second and draws smoothly.</summary>
    private const int MaxEvents = 250_000;

    private readonly TimelineRun _run;

    /// <summary>The <c>eventIndex</c> of each event on the page.</summary>
    private readonly List<int> _keptEventIndexes = [];

    /// <summary>
    /// By event number, the one-based position on the page. An omitted event has the position of its cause, or 0.
    /// </summary>
    private readonly int[] _positionByNumber;

    /// <summary>By event number, the one-based index of the first component step that handled it, or 0.</summary>
    private readonly int[] _firstStepByNumber;

    private readonly TextTable _types = new();
    private readonly TextTable _payloads = new();
    private readonly TextTable _handlers = new();

    public EventColumns(TimelineRun run, int maxEvents = MaxEvents)
    {
        _run = run;
        var events = run.Recording.Events;
        _positionByNumber = new int[events.Count + 1];
        _firstStepByNumber = new int[events.Count + 1];
        // Go backwards, so that the first step of each event is written last and remains.
        for (var i = run.Recording.Steps.Count; i > 0; i--) _firstStepByNumber[run.Recording.Steps[i - 1].Number] = i;

        // Heartbeats get the room that the other events leave.
        var heartbeatCount = events.Count(recorded => IsHeartbeat(recorded.Content));
        var otherCount = events.Count - heartbeatCount;
        var heartbeatBudget = Math.Max(1, maxEvents - otherCount);
        // Round up, so that the remaining heartbeats fit.
        KeepEvery = events.Count <= maxEvents ? 1 : (heartbeatCount + heartbeatBudget - 1) / heartbeatBudget;
        SelectEvents(toSkip: Math.Max(0, otherCount - maxEvents));
    }

    /// <summary>
    /// The time before which events are omitted, because there were too many even without heartbeats.
    /// </summary>
    public long OmittedBefore { get; private set; }

    /// <summary>The page keeps every Nth heartbeat, where N is this value. 1 keeps all.</summary>
    public int KeepEvery { get; }

    /// <summary>Returns the zero-based index of an event on the page, or null if it was omitted.</summary>
    public int? IndexOnPage(long number)
    {
        var position = _positionByNumber[number];
        if (position == 0) return null;
        // An omitted event has the position of its cause, so check that the event at this position is the same one.
        var isKept = _keptEventIndexes[position - 1] == number - 1;
        return isKept ? position - 1 : null;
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
        WriteColumn(json, "n", DeltaEncode(recorded => recorded.Number));
        WriteColumn(json, "t", DeltaEncode(recorded => recorded.Time));
        WriteColumn(json, "c", _keptEventIndexes.Select(DistanceToCause));
        WriteColumn(json, "s", _keptEventIndexes.Select(eventIndex => FlightTicks(EventAt(eventIndex))));
        WriteColumn(json, "y",
            _keptEventIndexes.Select(eventIndex => (long)_types.GetOrAdd(DescribeType(EventAt(eventIndex)))));
        WriteColumn(json, "a", _keptEventIndexes.Select(eventIndex => EncodeNode(EventAt(eventIndex).Node)));
        WriteColumn(json, "f", _keptEventIndexes.Select(eventIndex => EncodeNode(EventAt(eventIndex).From)));
        // The component's index is written plus one, so that 0 means none.
        WriteColumn(json, "o", _keptEventIndexes.Select(eventIndex => EventAt(eventIndex).Component + 1L));
        WriteColumn(
            json, "p", _keptEventIndexes.Select(eventIndex => (long)EncodePayload(EventAt(eventIndex).Content)));
        WriteColumn(json, "w", _keptEventIndexes.Select(eventIndex => (long)EncodeHandlers(eventIndex)));
        WriteColumn(
            json, "u",
            _keptEventIndexes.Where(IsUnhandledMessage).Select(eventIndex => (long)_positionByNumber[eventIndex + 1]));
        WriteLostPackets(json);
        _types.Write(json, "types");
        _payloads.Write(json, "payloads");
        // "deeds" is the page's name for the table of handlers.
        _handlers.Write(json, "deeds");
        json.WriteEndObject();
    }

    /// <summary>Selects the events to keep.</summary>
    /// <param name="toSkip">
    /// How many events other than heartbeats to omit at the beginning. The end is kept, because a run fails there.
    /// </param>
    private void SelectEvents(int toSkip)
    {
        var heartbeats = 0;
        for (var eventIndex = 0; eventIndex < _run.Recording.Events.Count; eventIndex++)
        {
            var isHeartbeat = KeepEvery > 1 && IsHeartbeat(EventAt(eventIndex).Content);
            bool isOmitted;
            if (isHeartbeat)
            {
                isOmitted = heartbeats % KeepEvery != 0;
                heartbeats++;
            }
            else
            {
                isOmitted = toSkip > 0;
                toSkip--;
            }

            if (isOmitted)
            {
                // Attribute the effects of the omitted event to its cause.
                _positionByNumber[eventIndex + 1] = _positionByNumber[EventAt(eventIndex).Cause];
                if (!isHeartbeat) OmittedBefore = EventAt(eventIndex).Time;
                continue;
            }

            _keptEventIndexes.Add(eventIndex);
            _positionByNumber[eventIndex + 1] = _keptEventIndexes.Count;
        }
    }

    /// <summary>
    /// Writes the lost packets: <c>e</c> position of the event, <c>t</c> delta-encoded time, <c>f</c> sender, <c>a</c>
    /// receiver, <c>y</c> type, <c>p</c> payload, and <c>cut</c> whether the link was cut.
    /// </summary>
    private void WriteLostPackets(Utf8JsonWriter json)
    {
        LostPacket[] lost =
            [.. _run.Recording.Lost.Where((packet, index) => index % KeepEvery == 0 || !IsHeartbeat(packet.Message))];
        json.WriteStartObject("lost");
        WriteColumn(json, "e", lost.Select(packet => (long)_positionByNumber[packet.Number]));
        WriteColumn(json, "t", lost.Select((packet, index) => packet.Time - (index == 0 ? 0 : lost[index - 1].Time)));
        WriteColumn(json, "f", lost.Select(packet => EncodeNode(packet.From)));
        WriteColumn(json, "a", lost.Select(packet => EncodeNode(packet.To)));
        WriteColumn(
            json, "y",
            lost.Select(packet => (long)_types.GetOrAdd(DescribeType(RecordedKind.Message, packet.Message))));
        WriteColumn(json, "p", lost.Select(packet => (long)EncodePayload(packet.Message)));
        WriteColumn(json, "cut", lost.Select(packet => packet.WasCut ? 1L : 0L));
        json.WriteEndObject();
    }

    private RecordedEvent EventAt(int eventIndex) => _run.Recording.Events[eventIndex];

    /// <summary>Returns how many positions before an event its cause is on the page, or 0 if it has none.</summary>
    private long DistanceToCause(int eventIndex, int indexOnPage)
    {
        var causePosition = _positionByNumber[EventAt(eventIndex).Cause];
        return causePosition > 0 ? indexOnPage + 1L - causePosition : 0;
    }

    private IEnumerable<long> DeltaEncode(Func<RecordedEvent, long> valueOf) =>
        _keptEventIndexes.Select((eventIndex, indexOnPage) =>
            valueOf(EventAt(eventIndex)) - (indexOnPage == 0
                ? 0
                : valueOf(EventAt(_keptEventIndexes[indexOnPage - 1]))));

    /// <summary>Returns how long a message took since its cause, the event that sent it; 0 for other events.</summary>
    private long FlightTicks(RecordedEvent recorded)
    {
        if (recorded.Kind != RecordedKind.Message || recorded.Cause == 0) return 0;
        return recorded.Time - EventAt((int)recorded.Cause - 1).Time;
    }

    private static bool IsHeartbeat(Event? content) => PageWords.GetCategory(content) == PageWords.Heartbeat;

    private bool IsUnhandledMessage(int eventIndex) =>
        EventAt(eventIndex).Kind == RecordedKind.Message && _firstStepByNumber[eventIndex + 1] == 0;

    /// <summary>
    /// Describes which components handled the event, and what each received. Returns the text's index plus one, or 0
    /// for none.
    /// </summary>
    private int EncodeHandlers(int eventIndex)
    {
        var eventNumber = eventIndex + 1;
        if (_firstStepByNumber[eventNumber] == 0 || IsHeartbeat(EventAt(eventIndex).Content)) return 0;
        var steps = _run.Recording.Steps;
        var text = new StringBuilder();
        for (var i = _firstStepByNumber[eventNumber] - 1; i < steps.Count && steps[i].Number == eventNumber; i++)
        {
            if (text.Length > 0) text.Append(", ");
            text.Append(steps[i].Component).Append(' ').Append(PageWords.GetName(steps[i].Happened));
        }

        return _handlers.GetOrAdd(text.ToString()) + 1;
    }

    private static string DescribeType(RecordedEvent recorded) => DescribeType(recorded.Kind, recorded.Content);

    private static string DescribeType(RecordedKind kind, Event? content) =>
        $"{kind.ToString().ToLowerInvariant()} {PageWords.GetCategory(content)} {PageWords.GetName(kind, content)}";

    /// <summary>
    /// Returns the payload's index plus one, or 0 for none. The payload of a heartbeat timer is omitted, because it
    /// holds only its own time, which is of no interest and would never repeat in the string table.
    /// </summary>
    private int EncodePayload(Event? content) =>
        content is null or Nodes.BeatDue ? 0 : _payloads.GetOrAdd(PageWords.FormatPayload(content)) + 1;

    /// <summary>Returns the node's index plus one, or 0 for none.</summary>
    private static long EncodeNode(NodeId? node) => node is { } id ? id.Index + 1L : 0;

    public static void WriteColumn(Utf8JsonWriter json, string name, IEnumerable<long> values)
    {
        json.WriteStartArray(name);
        foreach (var value in values) json.WriteNumberValue(value);
        json.WriteEndArray();
    }
}
