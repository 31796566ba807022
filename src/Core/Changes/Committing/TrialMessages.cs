using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>A part of a packed cluster file that is not committed. The receiver checks whether it can run it.</summary>
/// <param name="Trial">It grows with each file that the sender has checked in that view.</param>
[Wire(40, 17), Since(FeatureLevel.MemberTrials)]
internal sealed partial record TrialPart(
    ViewId View,
    long Trial,
    [Max(TrialPart.MaxCount)] int Index,
    [Max(TrialPart.MaxCount)] int Count,
    [Max(TrialPart.MaxText)] string Text) : Message
{
    /// <summary>A message is lost with any of its packets, so a part has few.</summary>
    public const int MaxText = 4096;

    public const int MaxCount = RevisionEntries.MaxParts * StateLimits.Value / MaxText;
}

/// <summary>Asks the sender of a <see cref="TrialPart"/> for the next one.</summary>
[Wire(40, 18), Since(FeatureLevel.MemberTrials)]
internal sealed partial record TrialPartWanted(ViewId View, long Trial, [Max(TrialPart.MaxCount)] int Index) : Message;

/// <summary>What the sender's machine makes of the file in these parts.</summary>
/// <param name="Error">Why it cannot run the file; else empty.</param>
/// <param name="Doubt">What it would run without; else empty.</param>
/// <param name="Key">A digest of the key that the file names there.</param>
[Wire(40, 19), Since(FeatureLevel.MemberTrials)]
internal sealed partial record TrialResult(
    ViewId View, long Trial, [Max(800)] string Error, [Max(800)] string Doubt, [Fixed64] ulong Key) : Message;
