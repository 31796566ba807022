using System.Collections.Concurrent;
using System.Text;

namespace Ocf.Mpi;

/// <summary>
/// Decides when an MPI job is over and with which exit code, by the rules of MPICH's <c>mpiexec</c>. A rank is one
/// process of the job.
/// </summary>
internal sealed class JobOutcome(MpiJob job)
{
    /// <summary>
    /// The most rank failures to report. One is too few, because a rank that aborts on a broken connection can be
    /// reported before the loss that broke it.
    /// </summary>
    private const int MaxReasons = 8;

    private readonly ConcurrentQueue<(int Code, string Reason)> _failures = [];
    private readonly HashSet<int> _finalizedRanks = [];
    private readonly HashSet<int> _failedRanks = [];

    // The last rank that exited without MPI_Finalize. That is a failure only if some rank of the job uses MPI.
    private (int Rank, int Code)? _earlyExit;
    private bool _usesMpi;
    private int _exitedCount;
    private int _combinedExitCode;

    public bool HasFailed => !_failures.IsEmpty;

    public bool IsDecided => HasFailed || _exitedCount == job.Size;

    /// <summary>Records a failure of the job. May be called on any thread.</summary>
    public void Fail(int code, string reason) => _failures.Enqueue((code, reason));

    /// <summary>
    /// Returns the bitwise OR of the ranks' exit codes. If the job has failed, throws with the first failure's code.
    /// </summary>
    public int ExitCodeOrThrow()
    {
        if (!_failures.TryPeek(out var first)) return _combinedExitCode;
        var reasons = string.Join("; ", _failures.Select(each => each.Reason));
        throw new CommandFailure(first.Code, $"the job was ended: {reasons}");
    }

    public void OnMessage(JobMessage message)
    {
        var (kind, rank, code, data) = message;
        if (kind == JobMessageKind.Initialized) _usesMpi = true;
        if (kind == JobMessageKind.Finalized) _finalizedRanks.Add(rank);
        if (kind == JobMessageKind.Failed) FailRank(rank, code, Encoding.UTF8.GetString(data.Span));
        // A waitpid status has the signal in its lowest 7 bits, and the exit code in its second byte.
        if (kind == JobMessageKind.Exited) OnExited(rank, signal: code & 0x7f, code: code >> 8);
        // The other ranks would wait for ever for one that exited early, even if it exited before they initialized MPI.
        if (_usesMpi && _earlyExit is { } early)
            FailRank(early.Rank, Math.Max(early.Code, 1), $"exited with code {early.Code} before MPI_Finalize");
    }

    private void OnExited(int rank, int signal, int code)
    {
        _exitedCount++;
        _combinedExitCode |= code;
        if (signal != 0) FailRank(rank, signal, $"was killed by signal {signal}");
        else if (!_finalizedRanks.Contains(rank)) _earlyExit = (rank, code);
    }

    private void FailRank(int rank, int code, string reason)
    {
        if (_failedRanks.Count < MaxReasons && _failedRanks.Add(rank))
            Fail(code, $"rank {rank} on {job.NodeOf(rank)} {reason}");
    }
}
