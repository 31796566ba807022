using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A program whose requests and answers are told to the checkers (<see cref="ProgramTalked"/>). MODEL: it takes up to
/// 40 turns and then leaves or dies.
/// </summary>
internal abstract class JudgedProgram(ProgramWorkload workload, SimNode node, Dice dice) : IWorkingProgram
{
    /// <summary>The number of its first call.</summary>
    protected const ulong Place = 1;

    private long _turns = dice.Between(1, 40);
    private ClientCall _last;
    private bool _isOver;

    protected Dice Dice => dice;

    /// <summary>The cluster owes it an answer.</summary>
    protected bool IsWaiting { get; set; }

    public void Begin(ClientRequest first)
    {
        _last = node.Programs.Connect(this) with { Number = Place - 1 };
        Ask(first);
        workload.Work(this, dice);
    }

    public void GoOn()
    {
        if (_isOver) return;
        // Towards the end no program dies while it waits, or an answer that never comes would not be missed.
        if (workload.HasMore ? _turns-- <= 0 : !IsWaiting)
        {
            Ended();
            return;
        }

        if (workload.HasMore) TakeTurn();
        workload.Work(this, dice);
    }

    public void Told(ClientAnswer answer, bool isLast)
    {
        Note(answer);
        Hear(answer);
    }

    public void Ended()
    {
        if (_isOver) return;
        _isOver = true;
        Note(null);
        node.Programs.Disconnect(_last);
        var hasDied = dice.Below(2) == 0;
        node.Schedule(0, NodeInput.Command, 0, new CallEnded(_last with { Number = Place }, hasDied));
        node.Schedule(0, NodeInput.Command, 0, new CallEnded(_last, hasDied));
        workload.BeginAnother(dice);
    }

    protected abstract void TakeTurn();

    protected abstract void Hear(ClientAnswer answer);

    protected void Ask(ClientRequest request)
    {
        Note(request);
        _last = _last with { Number = _last.Number + 1 };
        node.Schedule(0, NodeInput.Command, 0, request with { Call = _last });
    }

    private void Note(Message? what) => workload.World.Truth.Beliefs.Raised(node.Id, new ProgramTalked(this, what));
}
