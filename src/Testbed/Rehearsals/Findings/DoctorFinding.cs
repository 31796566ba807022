using Ocf.Pacemaker;

namespace Ocf.Cli;

/// <summary>A finding of <c>ocf doctor</c> in the files of a rehearsal.</summary>
/// <param name="Whose">Null for a <c>cluster.yaml</c>.</param>
/// <param name="Commands">See <see cref="Advice.Commands"/>.</param>
internal sealed record DoctorFinding(Finding Finding, Attribution? Whose, IReadOnlyList<string> Commands);
