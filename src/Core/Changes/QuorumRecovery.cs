using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Recovers a cluster that has lost its quorum, by starting a new <see cref="ClusterGeneration"/> on an operator's
/// command. Lost nodes stay in the configuration without a vote, so that they still receive the survivors' heartbeats.
/// </summary>
/// <remarks>
/// A recovery takes two requests. A dry run returns the plan, which names the lost nodes and those that lose their
/// votes. The second request confirms the lost nodes, and carries the cluster file with the new votes. This node then
/// writes the new generation, and restarts with that file.
/// <para>
/// The generation is durable before the new votes are. A crash in between leaves a node without quorum, and the
/// operator repeats the command.
/// </para>
/// </remarks>
internal sealed class QuorumRecovery(ChangeContext context, RevisionFollower revisionFollower)
{
    // The generation that this node has written; null until a recovery begins.
    private ClusterGeneration? _nextGeneration;
    private bool _supportsGenerations;

    // The request that waits for its answer, or null.
    private RecoverCluster? _request;

    // The id of the call that parses the request's file, and its reply.
    private long _parseCallId;
    private FileParsed? _parsedFile;

    /// <summary>Whether a recovery request is waiting for its answer.</summary>
    public bool HasPendingRequest => _request is not null;

    /// <summary>
    /// Whether the next generation has been written, so that this incarnation is only waiting to end.
    /// </summary>
    public bool IsRestarting => _nextGeneration is not null;

    /// <summary>Returns the configuration with zero votes for the given nodes.</summary>
    public static ClusterConfiguration WithoutVotes(ClusterConfiguration cluster, NodeSet nodes) =>
        WithVotes(cluster, nodes, votes: 0);

    /// <summary>Returns the configuration with the votes that it has after the planned recovery.</summary>
    public static ClusterConfiguration WithPlannedVotes(ClusterConfiguration cluster, RecoveryPlan plan) =>
        WithVotes(WithoutVotes(cluster, plan.Voteless), plan.NewVoters, votes: 1);

    private static ClusterConfiguration WithVotes(ClusterConfiguration cluster, NodeSet nodes, int votes)
    {
        var changed = cluster.Nodes.Select(
            (each, i) => nodes.Contains(new NodeId((byte)i)) ? each with { Votes = votes } : each);
        return cluster with { Nodes = [.. changed] };
    }

    /// <summary>Stores a request and its parsed file. <see cref="Advance"/> then carries the request out.</summary>
    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                _supportsGenerations = started.Speaks.Contains(FeatureLevel.Generations);
                break;
            case RecoverCluster request when HasPendingRequest || IsRestarting:
                effects.Answer(request.Call, new RecoveryPlan("another recovery is under way on this node"));
                break;
            case RecoverCluster request:
                OnRequest(request, effects);
                break;
            case FileParsed parsed when parsed.Id == _parseCallId:
                _parsedFile = parsed;
                break;
        }
    }

    /// <summary>
    /// Answers the request with the plan. Unless it is a dry run, the recovery begins if the request names exactly the
    /// absent members, and its file differs from the running one only in the planned votes.
    /// </summary>
    public void Advance(Effects effects)
    {
        if (_request is not { } request) return;

        // Wait until this node has finished applying any other configuration change.
        if (revisionFollower is not { IsIdleOrAwaitingRemoval: true, RunningFile.Cluster: var runningConfiguration })
            return;
        var isDryRun = request.Lost.IsEmpty;
        var isAwaitingParsedFile = !isDryRun && _parsedFile is null;
        if (isAwaitingParsedFile) return;
        _request = null;
        var plan = CreatePlanFor(context.Self);
        var isRecoveryPossible = plan.Refusal == "";
        // The file is parsed unless the request is a dry run.
        if (isRecoveryPossible && _parsedFile is not null)
        {
            if (request.Lost != plan.Lost)
                plan = new RecoveryPlan($"the absent members are {FormatNames(plan.Lost)}; name exactly these");
            else if (_parsedFile.File is { } file
                && SettingList.AreSame(file.Cluster, WithPlannedVotes(runningConfiguration, plan)))
                BeginRecovery(request, plan, file, effects);
            else plan = new RecoveryPlan("the configuration or the members have changed meanwhile; try again");
        }

        effects.Answer(request.Call, plan);
    }

    /// <inheritdoc cref="IChangeStatus.NodesAcceptingRecovery"/>
    public NodeSet AcceptingNodes =>
        (context.View?.Nodes ?? NodeSet.Empty).Where(node => CreatePlanFor(node).Refusal == "");

    private void OnRequest(RecoverCluster request, Effects effects)
    {
        _request = request;
        _parsedFile = null;
        _parseCallId = context.NextId();
        var isDryRun = request.Lost.IsEmpty;
        if (!isDryRun) effects.Ask(new ParseFile(_parseCallId, request.File, request.By));
    }

    /// <summary>
    /// Returns the plan for a recovery that is requested on the given node, or why it would be refused.
    /// </summary>
    private RecoveryPlan CreatePlanFor(NodeId node)
    {
        var cluster = context.Configuration;
        if (context.IsRemote) return new("a remote node only runs resources: ask on a member");
        if (context.View is not { } view) return new("this node has just started; try again in a moment");
        if (view.Nodes.Contains(cluster.MemberNodes)) return new("no member is absent");
        if ((context.Rivals.Serving & cluster.AllNodes) is { IsEmpty: false } serving)
            return new(
                $"the cluster runs on {FormatNames(serving)} with another history, so nothing is lost; if this node "
                    + "has the right data, switch that side off first");
        // Quorum alone is not enough: the replicated state must be up to date too, at the levels that have one.
        var isOperational = context.IsQuorate && (context.IsStateCurrent || view.Level < FeatureLevel.ReplicatedState);
        if (isOperational)
            return new("this partition has quorum and needs no recovery; for a lost node see 'ocf fence confirm'");
        // The level of the view does not matter to a single survivor, because no other member has to follow it.
        var hasOlderSurvivors = view.Level < FeatureLevel.Generations && view.Members.Count > 1;
        if (!_supportsGenerations || hasOlderSurvivors)
            return new("a recovery needs protocol level 3: stop the other survivors, and run this node without "
                + "--max-protocol-level");
        if (view.Id.Epoch > EpochGaps.MaxEpoch) return new("this cluster has no epochs left for a recovery");

        // A newcomer is a member whose store was empty or rolled back. It may have forgotten what earlier views agreed
        // on, so it does not count as a survivor. If all are newcomers, this node still counts if it is a founder of
        // its generation, because the founders supplied that generation's state.
        var survivors = view.Nodes - view.Newcomers;
        if (survivors.IsEmpty && context.Generation?.Role == GenerationRole.Founder) survivors += context.Self;
        if (!survivors.Contains(node))
            return new("this node has never had quorum with its data directory: recover on a node that has, or use "
                + "'ocf cluster restore'");

        // A quorum needs at least one vote (scenario `survivors-without-a-vote-recover`).
        var hasVoter = new Votes(cluster.Nodes).SumOf(survivors) > 0;

        // In a two-node cluster the survivor is a quorum by itself, so no node loses its vote.
        var voteless = PairRules.RecoveryKeepsVotes(cluster) ? NodeSet.Empty : cluster.MemberNodes - survivors;
        // The revision number skips ahead like the epoch, past revisions that the lost nodes may have committed.
        var revision = revisionFollower.NewestRevision + EpochGaps.Recovery / EpochGaps.EpochsPerFileRevision;
        return new RecoveryPlan(
            Refusal: "",
            survivors,
            Lost: cluster.MemberNodes - view.Nodes,
            voteless,
            revision,
            // context.Cluster is the cluster's identity, whose date is needed to estimate the lost nodes' epoch.
            IsUndated: context.Cluster is null,
            NewVoters: hasVoter ? NodeSet.Empty : NodeSet.Of(node));
    }

    /// <summary>Writes the new generation, and then installs the file with the new votes by a restart.</summary>
    private void BeginRecovery(RecoverCluster request, RecoveryPlan plan, ParsedFile file, Effects effects)
    {
        Invariant.That(context.View is not null);

        // Skip past every epoch that the lost nodes may have reached. The generation's number is a packed view id, so
        // that it lies above the ids of all earlier views.
        var epoch = Math.Max(context.EstimateEpochAt(request.Host.Date), request.AfterEpoch) + EpochGaps.Recovery;
        var generationNumber = new ViewId(epoch, plan.Survivors.Lowest).Packed;
        var parent = context.GenerationNumber;
        Invariant.That(generationNumber > parent);
        effects.Raise(new RevisionProgress(
            $"{file.By} recovers the cluster without {FormatNames(plan.Lost)}, as change {plan.Revision}"));
        _nextGeneration =
            new ClusterGeneration(generationNumber, parent, plan.Survivors, plan.Lost, GenerationRole.Founder);
        if (context.Level >= FeatureLevel.Ancestry)
            _nextGeneration = _nextGeneration with
            {
                // Append the parent, and drop the oldest ancestors if the list is full.
                Ancestors =
                    [.. (context.Generation?.Ancestors ?? []).TakeLast(ClusterGeneration.MaxAncestors - 1), parent],
                Date = request.Host.Date,
            };
        effects.Write(new GenerationRecord(_nextGeneration));
        var nextConfiguration =
            file.Cluster with { Agreed = new AgreedText(plan.Revision, file.Text) { IsNew = true } };
        effects.Ask(new InstallRevision(context.NextId(), file, nextConfiguration, IsLive: false));
    }

    private string FormatNames(NodeSet nodes) => string.Join(", ", nodes.Select(context.Configuration.NameOf));
}
