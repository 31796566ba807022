using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// A part of a packed cluster file that is not committed. The receiver checks whether it can run the file; that check
/// is called a trial (<see cref="MemberPreflightCheck"/>).
/// </summary>
/// <param name="Trial">The id of the trial. It increases with each file that the sender checks in that view.</param>
[Wire(40, 17), Since(FeatureLevel.MemberTrials)]
internal sealed partial record TrialPart(
    ViewId View,
    long Trial,
    [Max(TrialPart.MaxCount)] int Index,
    [Max(TrialPart.MaxCount)] int Count,
    [Max(TrialPart.MaxText)] string Text) : Message
{
    /// <summary>Parts are small, because a message is lost if any of its packets is.</summary>
    public const int MaxText = 4096;

    public const int MaxCount = RevisionEntries.MaxParts * StateLimits.Value / MaxText;
}

/// <summary>Asks the sender of a <see cref="TrialPart"/> for the next one.</summary>
[Wire(40, 18), Since(FeatureLevel.MemberTrials)]
internal sealed partial record TrialPartWanted(ViewId View, long Trial, [Max(TrialPart.MaxCount)] int Index) : Message;

/// <summary>Reports whether the sender's machine can run the file of a trial.</summary>
/// <param name="Error">Why it cannot run the file; else empty.</param>
/// <param name="Doubt">
/// A warning: the machine lacks something that the file names, but could run the file anyway. Empty if there is none.
/// </param>
/// <param name="Key">A digest of the key that the file refers to, as found on that machine.</param>
[Wire(40, 19), Since(FeatureLevel.MemberTrials)]
internal sealed partial record TrialResult(
    ViewId View, long Trial, [Max(800)] string Error, [Max(800)] string Doubt, [Fixed64] ulong Key) : Message;
