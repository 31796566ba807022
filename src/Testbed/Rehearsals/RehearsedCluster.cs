using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>A cluster with the times of its agents.</summary>
/// <param name="Text">The parts <c>cluster</c> and <c>agents</c> of the scenarios that rehearse the cluster.</param>
internal sealed record RehearsedCluster(ClusterConfiguration Timed, AgentModels Models, string Text)
{
    /// <summary>
    /// A resource with a history takes the times that it has taken there. Its agent gets a name of its own, because
    /// another resource of the same agent may be much quicker, and have a shorter timeout.
    /// </summary>
    public static RehearsedCluster Of(
        ClusterConfiguration cluster, AgentModels known, IReadOnlyList<RecordedAction> history, DeviceModels devices)
    {
        var models = known.Only(cluster.Resources.Select(resource => resource.Agent));
        var timed = cluster with
        {
            Groups = [.. cluster.Groups.Select(group => group with { Members = [.. group.Members.Select(Time)] })],
        };
        var agents = AgentModelsWriter.Write(models.Only(timed.Resources.Select(resource => resource.Agent)));
        return new RehearsedCluster(timed, models, SimulatedCluster.Write(timed, devices) + agents);

        Resource Time(Resource resource)
        {
            var own = history.Where(each => each.Resource == resource.Id).ToList();
            if (own.Count == 0) return resource;
            var (usual, name) = (known.Of(resource.Agent), $"{resource.Agent}@{resource.Id}");
            models.Set(name, usual with
            {
                Start = Range(own, "start", "promote") ?? usual.Start,
                Stop = Range(own, "stop", "demote") ?? usual.Stop,
                Monitor = Range(own, "monitor") ?? usual.Monitor,
            });
            return resource with { Agent = name };
        }
    }

    /// <inheritdoc cref="RestartTime"/>
    public TimeSpan RestartOf(ResourceGroup service) => RestartTime.Of(Timed.Groups[service.Index], Timed, Models);

    /// <summary>Reads a scenario with these parts.</summary>
    /// <exception cref="CommandFailure">An imported cluster has a setting that Ocf refuses.</exception>
    public static Scenario Read(string text, string name)
    {
        var read = ScenarioReader.Read(text, name);
        return read.Value ?? throw new CommandFailure(
            ExitCode.Usage,
            $"{read.FirstError}. For a cluster of Pacemaker, "
            + "'ocf import' writes a file and shows the place; fix that file, and rehearse it");
    }

    private static SpanDistribution? Range(List<RecordedAction> all, params string[] actions) =>
        all.Where(each => actions.Contains(each.Action)).Select(each => each.Took).ToList() is { Count: > 0 } times
            ? SpanDistribution.Uniform(times.Min(), times.Max())
            : null;
}
