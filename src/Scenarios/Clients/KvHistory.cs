using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Records the requests and answers of key-value clients in the history and in the run's trace, and measures their
/// latencies and outages.
/// </summary>
/// <remarks>The history is the list of invocations and completions that a consistency checker later judges.</remarks>
internal sealed class KvHistory(IClientEnvironment environment, string workloadId, bool keepsLatencies) : IClientTimes
{
    private readonly List<long> _latencies = [];
    private readonly List<long> _outages = [];
    private bool _hasAnswered;

    // When the first unanswered request of the current outage was made; -1 if there is no outage.
    private long _outageStart = -1;

    public History History { get; } = new();

    public IReadOnlyList<long> Latencies => _latencies;

    bool IClientTimes.IsOutageOpen => _outageStart >= 0;

    public void RecordInvocation(KvRequest request) =>
        AddEntry(request, EntryType.Invoke, ArgumentOf(request), error: "");

    /// <summary>
    /// Records how a request ended. A request without a definite answer begins an outage, unless the service has never
    /// answered yet.
    /// </summary>
    public void RecordCompletion(KvRequest request, EntryType type, string error = "")
    {
        var isSuccessfulRead = request.Function == KvFunction.Read && type == EntryType.Ok;
        AddEntry(request, type, isSuccessfulRead ? ToHistoryValue(request.Result) : ArgumentOf(request), error);
        var hasDefiniteAnswer = type == EntryType.Ok || request.IsRefused;
        if (hasDefiniteAnswer) RecordAnswer(request);
        else if (_hasAnswered && _outageStart < 0) _outageStart = request.InvokedAt;
    }

    /// <summary>Returns the durations of the outages in microseconds. An open outage counts up to now.</summary>
    public IReadOnlyList<long> Outages() =>
        _outageStart < 0 ? _outages : [.. _outages, ToMicroseconds(environment.Now - _outageStart)];

    private void RecordAnswer(KvRequest request)
    {
        var now = environment.Now;
        if (_outageStart >= 0) _outages.Add(ToMicroseconds(now - _outageStart));
        _outageStart = -1;
        _hasAnswered = true;
        if (keepsLatencies) _latencies.Add(ToMicroseconds(now - request.InvokedAt));
    }

    private void AddEntry(KvRequest request, EntryType type, HistoryValue value, string error)
    {
        var now = environment.Now;
        var process = request.Client.Process;
        var function = FormatFunction(request.Function);
        var key = $"k{request.Key}";
        var rejection = History.Add(
            new HistoryEntry(now * TimeSpan.NanosecondsPerTick, process, type, function, key, value, error));
        Invariant.That(rejection is null);
        environment.Trace($"{workloadId}: {process} {type} {function} {key} {value}");
    }

    private static HistoryValue ArgumentOf(KvRequest request) => request.Function switch
    {
        KvFunction.Read => HistoryValue.None,
        KvFunction.Write => HistoryValue.Of(request.NewValue),
        // Compare-and-set ("cas") has two arguments.
        _ => new HistoryValue.Many([ToHistoryValue(request.Expected), HistoryValue.Of(request.NewValue)]),
    };

    private static HistoryValue ToHistoryValue(long? value) =>
        value is { } number ? HistoryValue.Of(number) : HistoryValue.None;

    private static string FormatFunction(KvFunction function) => function switch
    {
        KvFunction.Read => "read",
        KvFunction.Write => "write",
        _ => "cas",
    };

    private static long ToMicroseconds(long ticks) => ticks / TimeSpan.TicksPerMicrosecond;
}
