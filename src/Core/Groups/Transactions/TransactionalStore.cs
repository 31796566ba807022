using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// A node-local key-value store of texts that can take part in transactions (paper 4.3.6), for clients on this node. It
/// is not replicated, so it is only as durable as the node's disk.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class TransactionalStore : IComponent
{
    private readonly StoreTable _table = new();

    // The highest protocol level that this node has seen.
    private int _protocolLevel;

    public static ComponentKind Kind { get; } = new("store", "serialisable", Family: 20)
    {
        Create = _ => new TransactionalStore(),
        Messages =
        [
            ReadStore.Wire, StoreTold.Wire, PrepareBranch.Wire, EndBranch.Wire, BranchTold.Wire, ListBranches.Wire,
            BranchesTold.Wire,
        ],
        Records = [EntryRecord.Wire, BranchRecord.Wire, CommitKeyRecord.Wire],
        Hears = [typeof(ViewInstalled)],
        Commands = [typeof(ReadStore), typeof(PrepareBranch), typeof(EndBranch), typeof(ListBranches)],
    };

    /// <summary>The number of prepared branches.</summary>
    public int Prepared => _table.PreparedBranchNames.Count;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                OnStarted(started, effects);
                break;
            case ViewInstalled installed:
                _protocolLevel = Math.Max(_protocolLevel, installed.View.Level);
                break;
            case PrepareBranch request when _protocolLevel < FeatureLevel.Transactions:
                RefuseUnsupportedPrepare(request, effects);
                break;
            case ReadStore read:
                effects.Answer(read.Call, new StoreTold([.. read.Keys.Select(_table.Read)]));
                break;
            case PrepareBranch prepare:
                effects.Answer(prepare.Call, _table.Prepare(prepare, effects));
                break;
            case EndBranch end:
                OnEndBranch(end, effects);
                break;
            case ListBranches list:
                effects.Answer(list.Call, new BranchesTold([.. _table.PreparedBranchNames]));
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    private void OnStarted(Started started, Effects effects)
    {
        _protocolLevel = started.Level;
        _table.Restore(started, effects);
    }

    private void OnEndBranch(EndBranch end, Effects effects)
    {
        _table.End(end, effects);
        effects.Answer(end.Call, new BranchTold(BranchState.Done, Why: ""));
    }

    private static void RefuseUnsupportedPrepare(PrepareBranch request, Effects effects)
    {
        var reason = "this node has yet to join a cluster whose nodes all have a store";
        effects.Answer(request.Call, new BranchTold(BranchState.Refused, reason));
    }
}
