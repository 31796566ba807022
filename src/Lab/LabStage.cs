using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Lets a scenario's steps run in the lab, by giving them its clock, its observed facts and its actions.
/// </summary>
/// <param name="onDecided">Is called before a verb is carried out.</param>
internal sealed class LabStage(LabCluster lab, Action<ResolvedVerb> onDecided, Action<string> fail, Action stop)
    : IScenarioHost
{
    public ClusterConfiguration Cluster => lab.Cluster;

    public TimeSpan Now => lab.Loop.Now;

    public IFacts Facts => lab.Truth;

    public IFaultInjector Injector { get; } = new LabFaultInjector(lab);

    public IChoices Choices => lab.Choices;

    public Func<bool>? IsRecoveryPending { get; set; }

    public void Schedule(TimeSpan delay, Action action) => lab.Loop.After(delay, action);

    public void RunWhen(Func<bool> condition, Action action) => lab.Loop.When(condition, action);

    /// <summary>Never called, because <see cref="LabLimits"/> refuses a scenario with a second site.</summary>
    public void RunOnOtherCluster(Action<IScenarioHost> action) =>
        throw new InvariantViolation("a lab has one cluster");

    public void Report(NodeId? node, Happening timelineEvent) => lab.Report(node, timelineEvent);

    /// <summary>Does nothing, because the lab's loop already judges the run after each action.</summary>
    public void NotifyChanged()
    {
    }

    public Action OnVerbStarting(Verb verb, Step step, Action onDone) => onDone;

    public void RecordDecision(ResolvedVerb resolvedVerb) => onDecided(resolvedVerb);

    public void Fail(string reason) => fail(reason);

    public void Stop() => stop();
}
