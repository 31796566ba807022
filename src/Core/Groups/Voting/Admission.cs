using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The admission rule of a voting group whose voters vote on each client that applies to become a voter (paper 4.3.4;
/// the n-phase join of IBM's RSCT Group Services). For each applicant, the group creates a <see cref="Proposal"/> with
/// these values.
/// </summary>
/// <param name="Limit">The time that each voter has in each phase, at most a day.</param>
/// <param name="ApprovesByDefault">Whether a voter that is lost or misses the time limit counts as approving.</param>
/// <param name="NeedsMajority">More than half of the weight is enough. Otherwise all voters must agree.</param>
[Wire]
public sealed partial record Admission(TimeSpan Limit, bool ApprovesByDefault = false, bool NeedsMajority = false);
