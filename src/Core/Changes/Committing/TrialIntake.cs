using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// Answers the <see cref="MemberTrial"/> of other nodes. It keeps one file per sender and has at most one check per
/// sender in progress, so work cannot pile up on a machine that hangs.
/// </summary>
internal sealed class TrialIntake(ChangeContext context)
{
    private readonly List<Trial> _trials = [];

    /// <summary>Stores a part of a file, and then asks for the next part or starts the check.</summary>
    public void OnPart(NodeId from, TrialPart part, Effects effects)
    {
        if (part.View != context.View?.Id || context.Level < FeatureLevel.MemberTrials) return;
        var trial = _trials.Find(each => each.From == from);
        var isBeingChecked = trial is { Call: not 0, Result: null };
        if (isBeingChecked) return;
        if (trial is null || trial.View != part.View || trial.Id < part.Trial)
        {
            _trials.RemoveAll(each => each.From == from);
            trial = new Trial(from, part.View, part.Trial);
            _trials.Add(trial);
        }

        if (trial.Id != part.Trial) return;
        if (trial.Result is { } result)
        {
            effects.Send(from, result);
            return;
        }

        if (part.Index == trial.Parts.Count) trial.Parts.Add(part.Text);
        if (trial.Parts.Count < part.Count)
        {
            effects.Send(from, new TrialPartWanted(part.View, part.Trial, trial.Parts.Count));
            return;
        }

        trial.Call = context.NextId();
        effects.Ask(new TryFile(trial.Call, string.Concat(trial.Parts)));
    }

    /// <summary>Sends the result of this machine's check to the node that requested it.</summary>
    public void OnTried(FileTried tried, Effects effects)
    {
        if (_trials.Find(each => each.Call == tried.Id) is not { } trial) return;
        trial.Parts.Clear();
        trial.Result = new TrialResult(trial.View, trial.Id, tried.Error, tried.Doubt, tried.Key);
        if (context.Present.Contains(trial.From)) effects.Send(trial.From, trial.Result);
    }

    private sealed record Trial(NodeId From, ViewId View, long Id)
    {
        public List<string> Parts { get; } = [];

        /// <summary>
        /// The id of the call that checks the file on this machine, or zero until all parts have arrived.
        /// </summary>
        public long Call { get; set; }

        public TrialResult? Result { get; set; }
    }
}
