using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// Asks each node of the view whether its machine can run a new cluster file, before the file is committed. A member
/// that lacked a key or an address would stay on the old revision and be excluded. Safety does not depend on the
/// answers (section 4.7 of the design paper).
/// </summary>
/// <remarks>
/// The messages call this check a "trial". This node checks the file itself with <c>TryFile</c>, and sends each peer
/// the file's first <c>TrialPart</c>. The peer asks for each further part with <c>TrialPartWanted</c>, and finally
/// answers with a <c>TrialResult</c>. A timer sends the current parts again, in case a message was lost.
/// </remarks>
internal sealed class MemberPreflightCheck(ChangeContext context, ParsedFile file)
{
    /// <summary>
    /// The longest wait for answers. A machine may have to wait for its name service, and then for a fence agent's
    /// meta-data.
    /// </summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(20);

    // Identifies this check in its messages, its timer, and the call that checks the file on this node.
    private readonly long _id = context.NextId();
    private readonly ViewId _view = context.View?.Id ?? ViewId.None;

    // By node index: the part of the file that the node needs next, and the node's result.
    private readonly int[] _nextPart = new int[NodeSet.Capacity];
    private readonly TrialResult?[] _results = new TrialResult?[NodeSet.Capacity];
    private NodeSet _queriedNodes;
    private NodeSet _awaitedNodes;

    // The time that is left for answers. Each tick of the timer subtracts one heartbeat interval.
    private TimeSpan _remainingTime;

    public bool IsFinished => _awaitedNodes.IsEmpty || _remainingTime <= TimeSpan.Zero;

    public IEnumerable<Objection> Objections => _queriedNodes.Select(FindObjection).OfType<Objection>();

    /// <summary>The result on this machine; null until it has arrived.</summary>
    public FileTried? LocalResult { get; private set; }

    private int PartCount => (file.Text.Length + TrialPart.MaxText - 1) / TrialPart.MaxText;

    /// <param name="timeout">The timeout of the request. At least half of it is left for the commit.</param>
    public void Begin(TimeSpan timeout, Effects effects)
    {
        var peers =
            context.Level >= FeatureLevel.MemberTrials ? context.PresentNodes & file.Cluster.AllNodes : NodeSet.Empty;
        _queriedNodes = peers + context.Self;
        _awaitedNodes = _queriedNodes;
        _remainingTime = new TimeSpan(Math.Min(timeout.Ticks / 2, MaxWait.Ticks));
        effects.Ask(new TryFile(_id, file.Text));
        SendPartsAndRestartTimer(effects);
    }

    public void Step(in Input input, Effects effects)
    {
        if (IsFinished) return;
        switch (input.Event)
        {
            case FileTried ownResult when ownResult.Id == _id:
                OnLocalResult(ownResult);
                break;
            case TrialResult result when (result.View, result.Trial) == (_view, _id):
                RecordResult(input.From, result);
                break;
            case TrialPartWanted(var view, var trial, var index)
                when (view, trial) == (_view, _id) && index > _nextPart[input.From.Index] && index < PartCount:
                OnPartRequested(input.From, index, effects);
                break;
            case ChangeTimer timer when timer.Id == _id:
                OnTimer(effects);
                break;
        }
    }

    private void OnLocalResult(FileTried result)
    {
        LocalResult = result;
        RecordResult(context.Self, new TrialResult(_view, _id, result.Error, result.Doubt, result.Key));
    }

    private void OnPartRequested(NodeId from, int index, Effects effects)
    {
        _nextPart[from.Index] = index;
        SendPart(from, effects);
    }

    private void OnTimer(Effects effects)
    {
        _remainingTime -= context.Configuration.Timing.Heartbeat;
        if (!IsFinished) SendPartsAndRestartTimer(effects);
    }

    private void RecordResult(NodeId node, TrialResult result)
    {
        _results[node.Index] = result;
        _awaitedNodes -= node;
    }

    /// <summary>Sends each peer that has not answered the part that it needs next, and sets the timer again.</summary>
    private void SendPartsAndRestartTimer(Effects effects)
    {
        foreach (var node in (_awaitedNodes & context.PresentNodes) - context.Self) SendPart(node, effects);
        effects.After(context.Configuration.Timing.Heartbeat, new ChangeTimer(_id));
    }

    private void SendPart(NodeId to, Effects effects)
    {
        var start = _nextPart[to.Index] * TrialPart.MaxText;
        var text = file.Text[start..Math.Min(file.Text.Length, start + TrialPart.MaxText)];
        effects.Send(to, new TrialPart(_view, _id, _nextPart[to.Index], PartCount, text));
    }

    /// <summary>
    /// Returns the objection that follows from a node's result, if any. The objection for an error cannot be forced,
    /// because the node could not run the file anyway. Otherwise an operator who forces some other objection would
    /// override the error too.
    /// </summary>
    private Objection? FindObjection(NodeId node)
    {
        var name = context.Configuration.NameOf(node);
        var nodeResult = _results[node.Index];
        // Key is a digest of the key that a node has found. All nodes must have found the same key as this node.
        var ownResult = _results[context.Self.Index];
        return (nodeResult, ownResult) switch
        {
            (null, _) => new(
                $"'{name}' has not answered whether it can run this file; see its log, and try again",
                CanBeForced: true),
            ({ Error: not "" and var error }, _) => new($"'{name}' cannot run this file: {error}"),
            ({ Key: var key }, { Error: "", Key: var ownKey }) when key != ownKey => new(
                $"'{name}' has another key in {file.KeyFiles.FirstOrDefault()} than "
                + $"'{context.Configuration.NameOf(context.Self)}'; copy one key to all nodes", CanBeForced: true),
            ({ Doubt: not "" and var warning }, _) => new($"on '{name}', {warning}", CanBeForced: true),
            _ => null,
        };
    }
}
