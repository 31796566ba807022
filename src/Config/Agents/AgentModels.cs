namespace Ocf.Scenarios;

/// <summary>
/// Simulation models of resource agents, by agent name. They come from the <c>agents</c> section of a scenario, or from
/// a file that <c>ocf agent measure</c> writes.
/// </summary>
/// <param name="usual">The model for unknown agents, or null for <see cref="AgentModel.Usual"/>.</param>
public sealed class AgentModels(AgentModel? usual = null)
{
    private const string MeasuredFile = "measured-agents.yaml";

    private static readonly Lazy<AgentModels> LazyMeasured = new(() => EmbeddedFile.Read(MeasuredFile, Read));

    private readonly SortedDictionary<string, AgentModel> _models = new(StringComparer.Ordinal);

    /// <summary>The models that were measured for Debian's agents.</summary>
    public static AgentModels Measured => LazyMeasured.Value;

    public IReadOnlyCollection<KeyValuePair<string, AgentModel>> All => _models;

    /// <summary>Returns the agent's model, or the default model if the agent is unknown.</summary>
    public AgentModel Of(string agent) => _models.GetValueOrDefault(agent, usual ?? AgentModel.Usual);

    public void Set(string agent, AgentModel model) => _models[agent] = model;

    /// <summary>Returns the models of the given agents only, and skips unknown agents.</summary>
    public AgentModels Only(IEnumerable<string> agents)
    {
        var subset = new AgentModels();
        foreach (var agent in agents)
            if (_models.TryGetValue(agent, out var model))
                subset.Set(agent, model);
        return subset;
    }

    /// <summary>Reads a file with nothing but these models.</summary>
    public static ReadResult<AgentModels> Read(string text, string fileName) => FileReader.Read(
        text, fileName, static (root, values) =>
        {
            if (values.Mapping(root, "the file") is not { } file) return null;
            var models = Read(values, file.Require("agents"));
            file.Finish();
            return models;
        });

    internal static AgentModels Read(ValueReader values, YamlNode? node)
    {
        var models = new AgentModels();
        foreach (var item in values.List(node, "'agents'"))
        {
            if (values.MappingWithId(item, "agent") is not { } agent) continue;
            if (values.Scalar(agent.Require("agent"), "'agent'") is not { } name) continue;
            var defaults = AgentModel.Usual;
            var model = new AgentModel(
                values.Span(agent.Get("start"), "'start'") ?? defaults.Start,
                values.Span(agent.Get("stop"), "'stop'") ?? defaults.Stop,
                values.Span(agent.Get("monitor"), "'monitor'") ?? defaults.Monitor)
            {
                Promote = values.Span(agent.Get("promote"), "'promote'"),
                Demote = values.Span(agent.Get("demote"), "'demote'"),
                IsPrimaryUntilStopped =
                    values.Flag(agent.Get("primary-until-stopped"), "'primary-until-stopped'", otherwise: false),
                Fails = values.Percent(agent.Get("fails"), "'fails'") ?? Probability.Never,
                Attributes = AgentAttribute.Read(values, agent.Get("attributes")),
            };
            agent.Finish();
            if (!models._models.TryAdd(name.Value, model))
                values.Diagnostics.Error(name.Place, Codes.DuplicateName, $"'{name.Value}' is listed twice");
        }

        return models;
    }
}
