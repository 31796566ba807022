using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The base class of clients whose requests and answers are reported to the checkers (<see cref="ProgramTalked"/>).
/// MODEL: a client is woken for up to 40 turns, and then leaves or dies.
/// </summary>
internal abstract class JudgedClient(ClientWorkload workload, NodeId node, RandomSource random) : IWorkingClient
{
    /// <summary>
    /// The number of the client's first call. Later requests use it to refer to what that call joined.
    /// </summary>
    protected const ulong FirstCall = 1;

    private long _turns = random.Between(1, 40);
    private IClientLink? _link;
    private ulong _last = FirstCall - 1;
    private bool _isOver;

    protected RandomSource RandomSource => random;

    protected ulong LastCall => _last;

    /// <summary>Whether the client is waiting for an answer that the cluster must give.</summary>
    protected bool IsWaiting { get; set; }

    /// <summary>Connects to the node, sends the first request, and schedules the first turn.</summary>
    public void Begin(ClientRequest first)
    {
        _link = workload.Stage.Connect(node, this);
        Ask(first);
        workload.Work(this, random);
    }

    public void OnWake()
    {
        if (_isOver) return;
        // At the end of the workload a waiting client stays alive, so that a missing answer is detected.
        var isFinished = !IsWaiting;
        if (workload.HasMore)
        {
            isFinished = _turns <= 0;
            _turns--;
        }

        if (isFinished)
        {
            Ended();
            return;
        }

        if (workload.HasMore) OnTurn();
        workload.Work(this, random);
    }

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        Note(answer);
        Receive(answer);
    }

    public void Ended()
    {
        if (_isOver) return;
        _isOver = true;
        Note(what: null);
        var hasDied = random.Below(2) == 0;
        _link?.End(FirstCall, hasDied);
        _link?.End(_last, hasDied);
        _link?.Close();
        workload.BeginAnother(random);
    }

    /// <summary>Called at each turn while the workload is active, so that the client can send requests.</summary>
    protected abstract void OnTurn();

    protected abstract void Receive(ClientAnswer answer);

    /// <summary>Reports a request to the checkers, and sends it as a new call.</summary>
    /// <returns>The number of the call.</returns>
    protected ulong Ask(ClientRequest request)
    {
        Note(request);
        _link?.Ask(++_last, request);
        return _last;
    }

    /// <summary>Reports a request or an answer; null reports that the client has ended.</summary>
    private void Note(Message? what) => workload.Stage.Note(node, new ProgramTalked(this, what));
}
