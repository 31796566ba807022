using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The base class of clients whose requests and answers are reported to the checkers (<see cref="ProgramTalked"/>).
/// MODEL: a client gets up to 40 turns, with a pause before each. It then ends, and a new client replaces it.
/// </summary>
internal abstract class CheckedClient(ClientWorkload workload, NodeId node, RandomSource random) : ITimedClient
{
    /// <summary>
    /// The number of the client's first call. Later requests use it to refer to what that call joined.
    /// </summary>
    protected const ulong FirstCall = 1;

    private long _remainingTurns = random.Between(1, 40);
    private IClientConnection? _connection;
    private ulong _lastCallNumber = FirstCall - 1;
    private bool _hasEnded;

    protected RandomSource RandomSource => random;

    protected ulong LastCall => _lastCallNumber;

    /// <summary>Whether the client is waiting for an answer that the cluster must give.</summary>
    protected bool IsWaiting { get; set; }

    /// <summary>Connects to the node, sends the first request, and schedules the first turn.</summary>
    public void Start(ClientRequest firstRequest)
    {
        _connection = workload.Stage.Connect(node, this);
        Send(firstRequest);
        workload.WakeAfterThinkTime(this, random);
    }

    public void OnWake()
    {
        if (_hasEnded) return;
        // While the workload is active, the client ends when its turns are used up. After that, it ends as soon as it
        // awaits no answer. A waiting client stays alive, so that the checkers detect a missing answer.
        bool isFinished;
        if (workload.IsActive)
        {
            isFinished = _remainingTurns <= 0;
            _remainingTurns--;
        }
        else
        {
            isFinished = !IsWaiting;
        }

        if (isFinished)
        {
            OnEnded();
            return;
        }

        if (workload.IsActive) OnTurn();
        workload.WakeAfterThinkTime(this, random);
    }

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        ReportToCheckers(answer);
        Receive(answer);
    }

    /// <summary>
    /// Ends the client and starts its replacement. It is called when the connection ends, and by a client that quits.
    /// </summary>
    public void OnEnded()
    {
        if (_hasEnded) return;
        _hasEnded = true;
        ReportToCheckers(message: null);

        // Half of the clients die without a word, and the others end their calls properly.
        var hasDied = random.Below(2) == 0;
        _connection?.EndCall(FirstCall, hasDied);
        _connection?.EndCall(_lastCallNumber, hasDied);
        _connection?.Close();
        workload.StartReplacementClient(random);
    }

    /// <summary>Called at each turn while the workload is active, so that the client can send requests.</summary>
    protected abstract void OnTurn();

    protected abstract void Receive(ClientAnswer answer);

    /// <summary>Reports a request to the checkers, and sends it as a new call.</summary>
    /// <returns>The number of the call.</returns>
    protected ulong Send(ClientRequest request)
    {
        ReportToCheckers(request);
        _connection?.Send(++_lastCallNumber, request);
        return _lastCallNumber;
    }

    /// <summary>Reports a request or an answer; null reports that the client has ended.</summary>
    private void ReportToCheckers(Message? message) =>
        workload.Stage.RecordExchange(node, new ProgramTalked(this, message));
}
