using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Where the steps of a scenario happen: the simulator or the lab.</summary>
internal interface IStage
{
    ClusterConfiguration Cluster { get; }

    /// <summary>Since the run began.</summary>
    TimeSpan Now { get; }

    /// <summary>What conditions are asked about.</summary>
    IFacts Facts { get; }

    IActs Acts { get; }

    /// <summary>What the scenario leaves open, the seed decides.</summary>
    IChoices Choices { get; }

    /// <summary>Keeps the run going while it holds: a step that is done has yet to bring nodes back.</summary>
    Func<bool>? IsRecoveryPending { get; set; }

    void After(TimeSpan delay, Action then);

    /// <summary>At once, or as soon as the condition holds.</summary>
    void When(Func<bool> condition, Action then);

    /// <summary>Adds something to the story of the run.</summary>
    /// <param name="node">The node that it is about; null for the cluster.</param>
    void Report(NodeId? node, Happening what);

    void Report(string kind, NodeId? node, string text) => Report(node, new Told(kind, text));

    /// <summary>A step has done something: time to look at conditions and claims.</summary>
    void Changed();

    /// <summary>A step begins to carry out a verb.</summary>
    /// <param name="done">What is to be done at its end.</param>
    /// <returns>The same, with whatever the stage wants to do then.</returns>
    Action Begins(Verb verb, Step step, Action done);

    /// <summary>What a verb comes to in this run, before it is carried out.</summary>
    void Decided(Decision decision);

    /// <summary>Does something to the scenario's <c>other-cluster</c>.</summary>
    void EnterOtherCluster(Action<IStage> act);

    void Fail(string why);

    /// <summary>Ends the run.</summary>
    void Stop();
}

/// <summary>What a verb comes to in one run of its step.</summary>
/// <param name="Verb">As the scenario has it, or a swarm drew it.</param>
/// <param name="Deeds">The same made concrete (<see cref="Scenarios.Verb.Decide"/>).</param>
/// <param name="For">After so long it is undone; null: it is not, or does that by itself.</param>
/// <param name="HitsNobody">It is about nodes, and makes no difference to any of them.</param>
internal sealed record Decision(Verb Verb, IReadOnlyList<Verb> Deeds, TimeSpan? For, Step Step, bool HitsNobody)
{
    /// <summary>
    /// Whether the verb acts on something. That may be a process that does not run, or a node that boots.
    /// </summary>
    public bool HasEffect { get; init; } = !HitsNobody;
}
