using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// Answers the <see cref="MemberPreflightCheck"/> of other nodes, which asks whether this machine could run a cluster
/// file that is not committed yet. The messages call such a check a trial.
/// </summary>
/// <remarks>
/// The sender transmits the file in parts, and this node requests each next part. With the last part, this node has the
/// file checked on its machine, and then sends the result. It keeps one file per sender and has at most one check per
/// sender in progress, so work cannot pile up on a machine that hangs.
/// </remarks>
internal sealed class PreflightCheckResponder(ChangeContext context)
{
    private readonly List<Trial> _checks = [];

    /// <summary>Stores a part of a file, and then asks for the next part or starts the check.</summary>
    public void OnPart(NodeId from, TrialPart part, Effects effects)
    {
        if (part.View != context.View?.Id || context.Level < FeatureLevel.MemberTrials) return;
        var check = _checks.Find(each => each.From == from);
        var isBeingChecked = check is { CallId: not 0, Result: null };
        if (isBeingChecked) return;
        // A part with another view or a higher check id (part.Trial) begins a new check, which replaces the sender's
        // previous check.
        if (check is null || check.View != part.View || check.Id < part.Trial)
        {
            _checks.RemoveAll(each => each.From == from);
            check = new Trial(from, part.View, part.Trial);
            _checks.Add(check);
        }

        // Ignore a late part of an earlier check.
        if (check.Id != part.Trial) return;
        // If the check has finished, the sender has not received the result yet, so repeat it.
        if (check.Result is { } result)
        {
            effects.Send(from, result);
            return;
        }

        // Store only the part that is next in order. The others are duplicates, or will be requested later.
        if (part.Index == check.Parts.Count) check.Parts.Add(part.Text);
        if (check.Parts.Count < part.Count)
        {
            effects.Send(from, new TrialPartWanted(part.View, part.Trial, check.Parts.Count));
            return;
        }

        check.CallId = context.NextId();
        effects.Ask(new TryFile(check.CallId, string.Concat(check.Parts)));
    }

    /// <summary>Sends the result of this machine's check to the node that requested it.</summary>
    public void OnFileChecked(FileTried reply, Effects effects)
    {
        if (_checks.Find(each => each.CallId == reply.Id) is not { } check) return;
        check.Parts.Clear();
        check.Result = new TrialResult(check.View, check.Id, reply.Error, reply.Doubt, reply.Key);
        if (context.PresentNodes.Contains(check.From)) effects.Send(check.From, check.Result);
    }

    /// <summary>The latest check that one node has requested, with the parts of the file received so far.</summary>
    private sealed record Trial(NodeId From, ViewId View, long Id)
    {
        public List<string> Parts { get; } = [];

        /// <summary>
        /// The id of the call that checks the file on this machine, or zero until all parts have arrived.
        /// </summary>
        public long CallId { get; set; }

        public TrialResult? Result { get; set; }
    }
}
