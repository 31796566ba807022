using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>An administrator has the members of this node's view go on without the absent ones.</summary>
/// <param name="Lost">All absent members: the administrator confirms that they are off. Empty for a dry run.</param>
/// <param name="File">The running cluster file, with <c>votes: 0</c> for the nodes that the dry run names.</param>
/// <param name="By">For the history of the configuration.</param>
/// <param name="AfterEpoch">An epoch that the lost nodes are known to have reached; else zero.</param>
[Wire(40, 12), Since(3)]
internal sealed partial record RecoverCluster(
    NodeSet Lost, [Max(ChangeConfiguration.MaxFile)] Payload File, [Max(255)] string By,
    [Since(FeatureLevel.Ancestry), Max((long)EpochGaps.MaxEpoch)] ulong AfterEpoch = 0) : HostedRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;

    internal override string? Audited => Lost.IsEmpty ? null : "cluster recover";
}

/// <summary>The answer to a <see cref="RecoverCluster"/>. The restart of the node may overtake it.</summary>
/// <param name="Refusal">Why nothing is done; else empty.</param>
/// <param name="Voteless">The members that lose their votes.</param>
/// <param name="Revision">That of the configuration afterwards.</param>
/// <param name="IsUndated">
/// The survivors have no date from which to count, so only <see cref="RecoverCluster.AfterEpoch"/> makes them pass an
/// earlier recovery that they know nothing of.
/// </param>
[Wire(40, 13), Since(3)]
internal sealed partial record RecoveryPlan(
    [Max(2000)] string Refusal,
    NodeSet Survivors = default,
    NodeSet Lost = default,
    NodeSet Voteless = default,
    ulong Revision = 0,
    [Since(FeatureLevel.Ancestry)] bool IsUndated = false) : ClientAnswer
{
    internal override string Audited => Refusal == "" ? "done" : $"refused: {Refusal}";
}

/// <summary>A node sends it to itself behind a change of its history, to learn that it is durable.</summary>
[Wire(40, 14), Since(3)]
internal sealed partial record GenerationStored : Message;

/// <summary>The node restarts with the history that it has stored.</summary>
internal sealed record GenerationEnded(string Why) : LifeOver(Why);
