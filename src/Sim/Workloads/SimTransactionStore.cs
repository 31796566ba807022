using Ocf.Groups;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A simulated database that clients on all nodes use in transactions. A "branch" is the part of a transaction in this
/// store. MODEL: prepared branches and their outcomes survive every fault. The store randomly refuses some branches,
/// and loses some of its answers.
/// </summary>
internal sealed class SimTransactionStore(World world, string name)
{
    // One answer in this many is lost.
    private const int AnswersPerLoss = 50;

    // Of this many requests to prepare, one is refused and one finds the branch read-only.
    private const int PreparesPerRefusal = 15;

    private readonly SortedSet<string> _prepared = new(StringComparer.Ordinal);

    public string Name => name;

    public IEnumerable<string> PreparedBranches => _prepared;

    public BranchReport Execute(BranchOrder order, RandomSource random)
    {
        var state = order.Action switch
        {
            BranchAction.Prepare => Prepare(order.Branch, random),
            BranchAction.CommitAtOnce => CommitAtOnce(order.Branch),
            _ => CommitOrRollBack(order.Branch, order.Action == BranchAction.Commit),
        };
        // Make the checkers look at the new state.
        world.Truth.ChangedAspects |= Aspect.Operators;
        var isAnswerLost = random.Below(AnswersPerLoss) == 0;
        return new BranchReport(name, order.Branch, isAnswerLost ? BranchState.Unreachable : state);
    }

    /// <summary>Rolls back a branch that was not prepared when its connection ended.</summary>
    public void AbortUnprepared(string branch) => world.Transactions.RolledBack(name, branch, world.Simulation.Now);

    private BranchState Prepare(string branch, RandomSource random)
    {
        switch (random.Below(PreparesPerRefusal))
        {
            case 0:
                world.Transactions.RolledBack(name, branch, world.Simulation.Now);
                return BranchState.Refused;
            case 1:
                return BranchState.ReadOnly;
            default:
                _prepared.Add(branch);
                world.Transactions.Prepared(name, branch, world.Simulation.Now);
                return BranchState.Prepared;
        }
    }

    private BranchState CommitAtOnce(string branch)
    {
        world.Transactions.Committed(name, branch, world.Simulation.Now);
        return BranchState.Done;
    }

    /// <summary>Commits or rolls back a branch, which another client may already have ended.</summary>
    private BranchState CommitOrRollBack(string branch, bool isCommit)
    {
        var isPrepared = _prepared.Remove(branch);
        if (isPrepared && isCommit) world.Transactions.Committed(name, branch, world.Simulation.Now);
        else if (isPrepared) world.Transactions.RolledBack(name, branch, world.Simulation.Now);
        // Committing a branch that is not prepared is a violation, unless the branch is already committed.
        else if (isCommit) world.Transactions.CommitsAgain(name, branch);
        return BranchState.Done;
    }
}
