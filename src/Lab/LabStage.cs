using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Lets a scenario's steps run in the lab, by giving them its clock, its observed facts and its actions.
/// </summary>
/// <param name="onDecided">Is called before a verb is carried out.</param>
internal sealed class LabStage(LabCluster lab, Action<Decision> onDecided, Action<string> fail, Action stop) : IStage
{
    public ClusterConfiguration Cluster => lab.Cluster;

    public TimeSpan Now => lab.Loop.Now;

    public IFacts Facts => lab.Truth;

    public IActs Acts { get; } = new LabActs(lab);

    public IChoices Choices => lab.Choices;

    public Func<bool>? IsRecoveryPending { get; set; }

    public void After(TimeSpan delay, Action then) => lab.Loop.After(delay, then);

    public void When(Func<bool> condition, Action then) => lab.Loop.When(condition, then);

    /// <summary>Never called, because <see cref="LabLimits"/> refuses a scenario with a second site.</summary>
    public void EnterOtherCluster(Action<IStage> act) => throw new InvariantViolation("a lab has one cluster");

    public void Report(NodeId? node, Happening what) => lab.Report(node, what);

    /// <summary>Does nothing, because the lab's loop already judges the run after each action.</summary>
    public void Changed()
    {
    }

    public Action Begins(Verb verb, Step step, Action done) => done;

    public void Decided(Decision decision) => onDecided(decision);

    public void Fail(string why) => fail(why);

    public void Stop() => stop();
}
