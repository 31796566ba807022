namespace Ocf.Scenarios;

/// <summary>
/// Writes the models of resource agents, such as how long their actions take, in the YAML syntax that
/// <see cref="AgentModels"/> reads.
/// </summary>
public static class AgentModelsWriter
{
    /// <returns>The YAML text, or an empty string if there are no models.</returns>
    public static string Write(AgentModels models) =>
        BuildTree(models) is { } tree ? YamlWriter.Write(new MappingBuilder().Add("agents", tree).Mapping) : "";

    internal static YamlSequence? BuildTree(AgentModels models) => models.All.Count == 0
        ? null
        : new YamlSequence(Place: default, [.. models.All.Select(each => BuildTree(each.Key, each.Value))]);

    private static YamlMapping BuildTree(string agent, AgentModel model) => new MappingBuilder()
        .Add("agent", agent)
        .AddSpan("start", model.Start)
        .AddSpan("stop", model.Stop)
        .AddSpan("monitor", model.Monitor)
        .AddSpan("promote", model.Promote)
        .AddSpan("demote", model.Demote)
        .AddFlag("primary-until-stopped", model.IsPrimaryUntilStopped)
        .AddPercent("fails", model.Fails == Probability.Never ? null : model.Fails)
        .Add("attributes", AgentAttribute.Write(model.Attributes))
        .Mapping;
}
