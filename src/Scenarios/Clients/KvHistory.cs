using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Records the requests and answers of key-value clients in the history and in the run's trace, and measures their
/// latencies and outages.
/// </summary>
internal sealed class KvHistory(IClientStage stage, string workload, bool keepsLatencies) : IClientTimes
{
    private readonly List<long> _latencies = [];
    private readonly List<long> _outages = [];
    private bool _hasAnswered;

    // When the first unanswered request of the current outage was made; -1 if there is no outage.
    private long _outSince = -1;

    public History History { get; } = new();

    public IReadOnlyList<long> Latencies => _latencies;

    bool IClientTimes.IsOutageOpen => _outSince >= 0;

    public void Invoked(KvRequest request) => Add(request, EntryType.Invoke, Given(request), error: "");

    /// <summary>
    /// Records how a request ended. A request without a definite answer begins an outage, unless the service has never
    /// answered yet.
    /// </summary>
    public void Ended(KvRequest request, EntryType type, string error = "")
    {
        var isRead = request.Function == KvFunction.Read && type == EntryType.Ok;
        Add(request, type, isRead ? Value(request.Result) : Given(request), error);
        if (type == EntryType.Ok || request.IsRefused) Answered(request);
        else if (_hasAnswered && _outSince < 0) _outSince = request.InvokedAt;
    }

    /// <summary>Returns the durations of the outages in microseconds. An open outage counts up to now.</summary>
    public IReadOnlyList<long> Outages() =>
        _outSince < 0 ? _outages : [.. _outages, Microseconds(stage.Now - _outSince)];

    private void Answered(KvRequest request)
    {
        var now = stage.Now;
        if (_outSince >= 0) _outages.Add(Microseconds(now - _outSince));
        _outSince = -1;
        _hasAnswered = true;
        if (keepsLatencies) _latencies.Add(Microseconds(now - request.InvokedAt));
    }

    private void Add(KvRequest request, EntryType type, HistoryValue value, string error)
    {
        var now = stage.Now;
        var process = request.Client.Process;
        var function = Name(request.Function);
        var key = $"k{request.Key}";
        var wrong = History.Add(
            new HistoryEntry(now * TimeSpan.NanosecondsPerTick, process, type, function, key, value, error));
        Invariant.That(wrong is null);
        stage.Trace($"{workload}: {process} {type} {function} {key} {value}");
    }

    private static HistoryValue Given(KvRequest request) => request.Function switch
    {
        KvFunction.Read => HistoryValue.None,
        KvFunction.Write => HistoryValue.Of(request.Given),
        _ => new HistoryValue.Many([Value(request.Expected), HistoryValue.Of(request.Given)]),
    };

    private static HistoryValue Value(long? value) => value is { } number ? HistoryValue.Of(number) : HistoryValue.None;

    private static string Name(KvFunction function) => function switch
    {
        KvFunction.Read => "read",
        KvFunction.Write => "write",
        _ => "cas",
    };

    private static long Microseconds(long ticks) => ticks / TimeSpan.TicksPerMicrosecond;
}
