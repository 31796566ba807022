using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The rule of a voting group whose voters decide on each new one (paper 4.3.4; the n-phase join of RSCT). The group
/// makes the <see cref="Proposal"/> for each applicant, with these values.
/// </summary>
/// <param name="Limit">The time that each voter has in each phase, at most a day.</param>
[Wire]
public sealed partial record Admission(TimeSpan Limit, bool ApprovesByDefault = false, bool NeedsMajority = false);
