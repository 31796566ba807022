using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Models how the agent <c>ocf:heartbeat:pgsql</c> sets attributes on one node. The primary records the data status of
/// each standby and gives it a promotion score. Without a primary, a standby whose status is good raises its own score.
/// </summary>
/// <remarks>
/// MODEL: standbys compare their log positions at once, whereas the real agent needs three monitors. A demoted primary
/// keeps running as a standby, and needs no operator to remove its lock file. If a monitor's write fails, the next
/// monitor repeats it. Like the real agent, the model reads its node's copy of the attributes, however old that is.
/// </remarks>
internal sealed class SimPgsqlAgent(World world, SimNode node, int resource, SimDatabase database)
{
    // The values of the data status.
    private const string Latest = "LATEST";
    private const string Synchronous = "STREAMING|SYNC";
    private const string Asynchronous = "STREAMING|ASYNC";
    private const string Disconnected = "DISCONNECT";

    // The promotion scores: of the primary, of a standby that may take over, and of a copy that must not be promoted.
    private const string PrimaryScore = "1000";
    private const string SuccessorScore = "100";
    private const string NeverPromoteScore = "-INFINITY";

    /// <summary>Whether this copy runs with a good status, and no other such member has more of the log.</summary>
    public bool IsPromotionCandidate
    {
        get
        {
            foreach (var other in Members & world.Truth.Resource(resource).ActiveOn)
                if (HasGoodStatus(other) && database.PositionOf(other) > database.PositionOf(node.Id))
                    return false;
            return world.Truth.IsPresent(resource, node.Id) && HasGoodStatus(node.Id);
        }
    }

    /// <summary>
    /// Whether this copy was added after the first promotion and has not streamed since. Its data is then unknown.
    /// </summary>
    public bool HasUnknownStatus => ReadAttribute(StatusAttributeOf(node.Id)) is null && HasAnyCopyBeenPromoted;

    /// <summary>
    /// Whether some copy is recorded as the primary or as streaming, so that there has been a promotion.
    /// </summary>
    private bool HasAnyCopyBeenPromoted => !world.Configuration.AllNodes
        .Where(other => ReadAttribute(StatusAttributeOf(other)) is not (null or Disconnected)).IsEmpty;

    /// <summary>
    /// The nodes that this node believes present. A quorate node without a view is a remote node, and assumes all.
    /// </summary>
    private NodeSet Members
    {
        get
        {
            if (world.Truth.Beliefs.ViewOf(node.Id) is { } view) return view.Nodes | view.Remotes;
            return world.Truth.Beliefs.IsQuorate(node.Id) ? world.Configuration.AllNodes : NodeSet.Of(node.Id);
        }
    }

    private NodeSet Primaries => world.Truth.Promotion(resource).ActiveOn;

    /// <summary>Marks all other copies as outdated, which must happen before this one accepts a write.</summary>
    /// <param name="onDone">Receives whether the marks were committed.</param>
    public void PreparePromotion(Func<bool> isKilled, Action<bool> onDone) =>
        WriteAttributes(MarkOthersOutdated().GetEnumerator(), isKilled, onDone);

    /// <summary>Sets the attributes that the agent sets before an action exits.</summary>
    public void FinishAction(AgentCall call, Func<bool> isKilled, Action onDone) =>
        WriteAttributes(ListWritesAfter(call).GetEnumerator(), isKilled, _ => onDone());

    private IEnumerable<AttributeValue> MarkOthersOutdated()
    {
        foreach (var other in world.Configuration.AllNodes - node.Id)
        foreach (var change in SetStatusAndScore(other, Disconnected, NeverPromoteScore))
            yield return change;
    }

    /// <summary>
    /// Returns the attributes to write after an action. The sequence is lazy: the code after each <c>yield</c> runs
    /// only once that write has been answered, and so sees the state at that later time.
    /// </summary>
    private IEnumerable<AttributeValue> ListWritesAfter(AgentCall call)
    {
        var isActive = world.Truth.IsPresent(resource, node.Id);
        // The agent sets its own score after an action that changes the instance, and after a probe that finds the
        // instance running. A probe is a monitor with an interval of zero.
        var shouldSetScore = call.Action.ChangesInstance()
            || (isActive && call is { Action: AgentAction.Monitor, Interval.Ticks: 0 });
        if (Primaries.Contains(node.Id))
        {
            if (ReadAttribute(StatusAttributeOf(node.Id)) != Latest)
                yield return new(StatusAttributeOf(node.Id), Latest);
            if (shouldSetScore) yield return new(ScoreAttributeOf(node.Id), PrimaryScore);
            foreach (var other in world.Configuration.AllNodes - node.Id)
            foreach (var change in UpdateStandby(other))
                yield return change;
            yield break;
        }

        if (shouldSetScore) yield return new(ScoreAttributeOf(node.Id), NeverPromoteScore);

        // Without a primary, the best standby raises its own score, so that the cluster promotes it.
        if (call.Action is AgentAction.Start or AgentAction.Monitor && !Primaries.Overlaps(Members)
            && IsPromotionCandidate)
            yield return new(ScoreAttributeOf(node.Id), PrimaryScore);
    }

    /// <summary>
    /// Updates a standby's status and score on the primary. The simulated database keeps a set of "successors": the
    /// standbys that may take over, and for which synchronous commits wait. The order matters. A standby is added to
    /// the successors before its attributes allow a promotion, and is removed only after they forbid one.
    /// </summary>
    private IEnumerable<AttributeValue> UpdateStandby(NodeId standby)
    {
        // This node may have been demoted while an earlier write was under way.
        if (!Primaries.Contains(node.Id)) yield break;
        var successors = database.SuccessorsOf(node.Id);
        if (!database.StreamingFrom(node.Id).Contains(standby))
        {
            // The standby is disconnected. If it is a successor, write that status even if this node already reads it
            // as disconnected, because an earlier write of another status may still be under way.
            if (successors.Contains(standby)) yield return new(StatusAttributeOf(standby), Disconnected);
            foreach (var change in SetStatusAndScore(standby, Disconnected, NeverPromoteScore)) yield return change;
            database.SetSuccessors(node.Id, database.SuccessorsOf(node.Id) - standby);
            yield break;
        }

        // With synchronous replication, only one standby is synchronous: this one, unless another is already.
        var isSynchronousStandby = database.IsSynchronous && (successors - standby).IsEmpty;
        if (isSynchronousStandby || !database.IsSynchronous) database.SetSuccessors(node.Id, successors + standby);
        // With several asynchronous standbys, none gets a score yet, because it is unknown which will be ahead.
        var score =
            isSynchronousStandby || world.Configuration.AllNodes.Count <= 2 ? SuccessorScore : NeverPromoteScore;
        foreach (var change in SetStatusAndScore(standby, isSynchronousStandby ? Synchronous : Asynchronous, score))
            yield return change;
    }

    /// <summary>Sets another node's status and score. The score of an absent node is left unchanged.</summary>
    private IEnumerable<AttributeValue> SetStatusAndScore(NodeId other, string status, string score)
    {
        if (ReadAttribute(StatusAttributeOf(other)) != status) yield return new(StatusAttributeOf(other), status);
        if (Members.Contains(other) && ReadAttribute(ScoreAttributeOf(other)) is { } currentScore
            && currentScore != score)
            yield return new(ScoreAttributeOf(other), score);
    }

    /// <summary>
    /// Writes the attributes one by one. A write of the node's own attribute always counts as successful, because the
    /// node keeps it until it can be committed.
    /// </summary>
    private void WriteAttributes(IEnumerator<AttributeValue> changes, Func<bool> isKilled, Action<bool> onDone)
    {
        if (!changes.MoveNext())
        {
            onDone(true);
            return;
        }

        var (name, value) = changes.Current;
        if (ReadAttribute(name) != value)
            world.Report(node.Id, new Told("attribute", $"sets {name.Name} of {name.Owner} to {value}"));
        world.Truth.Prohibitions.Attributes.SendRequest(node, new SetAttribute(name, value, TimeSpan.Zero), answer =>
        {
            // Give up if the request got no regular answer, or the agent was killed meanwhile.
            if (answer is not AttributeSet result || isKilled()) return;
            if (result.Outcome == StateOutcome.Done || name.Owner == NameOf(node.Id))
                WriteAttributes(changes, isKilled, onDone);
            else onDone(false);
        });
    }

    /// <summary>
    /// Whether the status allows a promotion. A copy without a status passes, because no copy has a status before the
    /// first promotion.
    /// </summary>
    private bool HasGoodStatus(NodeId member)
    {
        var status = ReadAttribute(StatusAttributeOf(member));
        return status is null or Latest or Synchronous || (status == Asynchronous && !database.IsSynchronous);
    }

    private string? ReadAttribute(AttributeName name) => node.Stack?.Of<IAttributes>().Find(name);

    private AttributeName StatusAttributeOf(NodeId member) => database.StatusAttributeOf(member);

    private AttributeName ScoreAttributeOf(NodeId member) =>
        AttributeName.PromotionScore(NameOf(member), world.Configuration.Resources[resource].Id);

    private string NameOf(NodeId member) => world.Configuration.NameOf(member);
}
