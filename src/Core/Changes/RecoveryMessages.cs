using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// An administrator's request that the members of this node's view continue without the absent members.
/// </summary>
/// <param name="Lost">All absent members: the administrator confirms that they are off. Empty for a dry run.</param>
/// <param name="File">The running cluster file, with the votes that the dry run has planned.</param>
/// <param name="By">The author, for the history of the configuration.</param>
/// <param name="AfterEpoch">An epoch that the lost nodes are known to have reached; else zero.</param>
[Wire(40, 12), Since(3)]
internal sealed partial record RecoverCluster(
    NodeSet Lost, [Max(ChangeConfiguration.MaxFile)] Payload File, [Max(255)] string By,
    [Since(FeatureLevel.Ancestry), Max((long)EpochGaps.MaxEpoch)] ulong AfterEpoch = 0) : HostedRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;

    internal override string? AuditText => Lost.IsEmpty ? null : "cluster recover";
}

/// <summary>
/// The answer to a <see cref="RecoverCluster"/>. The node may restart before the answer is delivered.
/// </summary>
/// <param name="Refusal">Why nothing is done; else empty.</param>
/// <param name="Voteless">The members that lose their votes.</param>
/// <param name="Revision">The revision of the configuration after the recovery.</param>
/// <param name="IsUndated">
/// The survivors have no date from which to compute the new epoch, so only <see cref="RecoverCluster.AfterEpoch"/> can
/// raise it above that of an earlier recovery unknown to them.
/// </param>
/// <param name="NewVoters">The node that gets one vote because no survivor has any; else empty.</param>
[Wire(40, 13), Since(3)]
internal sealed partial record RecoveryPlan(
    [Max(2000)] string Refusal,
    NodeSet Survivors = default,
    NodeSet Lost = default,
    NodeSet Voteless = default,
    ulong Revision = 0,
    [Since(FeatureLevel.Ancestry)] bool IsUndated = false,
    [Since(FeatureLevel.VotelessSurvivors)] NodeSet NewVoters = default) : ClientAnswer
{
    internal override string AuditOutcome => Refusal == "" ? "done" : $"refused: {Refusal}";
}

/// <summary>
/// A message that a node sends to itself after writing a change of its history. Its arrival shows that the write is
/// durable.
/// </summary>
[Wire(40, 14), Since(3)]
internal sealed partial record GenerationStored : Message;

/// <summary>Ends this incarnation, so that the node restarts with the history that it has stored.</summary>
internal sealed record GenerationEnded(string Why) : LifeOver(Why);
