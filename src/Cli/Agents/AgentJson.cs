using System.Text.Json.Serialization;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>Writes the descriptions of resource agents in a versioned JSON format.</summary>
internal static partial class AgentJson
{
    private const string Format = "ocf-agents-1";

    public static void WriteAll(IReadOnlyList<DescribedAgent> agents, Stream stream)
    {
        var entries = agents.Select(agent => new AgentEntry(
            agent.Agent.ToString(), agent.Description?.ShortText, agent.Description?.IsPromotable ?? false,
            NullIfEmpty(agent.Faults)));
        JsonText.Write(stream, new ListDocument(Format, entries), AgentContext.Default.ListDocument);
    }

    public static void WriteOne(DescribedAgent agent, Stream stream)
    {
        var description = agent.Description;
        var document = new AgentDocument(
            Format, agent.Agent.ToString(), description?.Version, description?.ShortText, description?.LongText,
            description?.Parameters.Select(ToEntry), description?.Actions.Select(ToEntry), NullIfEmpty(agent.Faults));
        JsonText.Write(stream, document, AgentContext.Default.AgentDocument);
    }

    private static ParameterEntry ToEntry(AgentParameter parameter) => new(
        parameter.Name, parameter.Type, parameter.Default, parameter.IsRequired,
        JsonText.NullIfEmpty(parameter.UniqueGroup), parameter.IsReloadable, parameter.IsDeprecated,
        Options: NullIfEmpty(parameter.Choices), Description: parameter.ShortText, Details: parameter.LongText);

    private static ActionEntry ToEntry(AdvertisedAction action) => new(
        action.Name,
        action.Timeout is { } timeout ? JsonText.ToSeconds(timeout) : null,
        action.Interval is { } interval ? JsonText.ToSeconds(interval) : null,
        action.Depth > 0 ? action.Depth : null, JsonText.NullIfEmpty(action.Role));

    private static IReadOnlyList<string>? NullIfEmpty(IReadOnlyList<string> texts) => texts.Count == 0 ? null : texts;

    /// <summary>The list of all agents.</summary>
    private sealed record ListDocument(string Format, IEnumerable<AgentEntry> Agents);

    /// <summary>An agent in the list. Its description is written even if it is null.</summary>
    private sealed record AgentEntry(
        string Name, [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Description,
        bool Promotable, IEnumerable<string>? Faults);

    /// <summary>The full description of one agent.</summary>
    private sealed record AgentDocument(
        string Format, string Name, string? Version, string? Description, string? Details,
        IEnumerable<ParameterEntry>? Parameters, IEnumerable<ActionEntry>? Actions, IEnumerable<string>? Faults);

    /// <summary>A parameter that an agent accepts.</summary>
    private sealed record ParameterEntry(
        string Name, string Type, string? Default, bool Required, string? UniqueGroup, bool Reloadable,
        bool Deprecated, IEnumerable<string>? Options, string Description, string Details);

    /// <summary>An action that an agent advertises.</summary>
    private sealed record ActionEntry(
        string Name, decimal? TimeoutSeconds, decimal? IntervalSeconds, int? Depth, string? Role);

    /// <summary>The generated serializer. It omits properties that are null.</summary>
    [JsonSourceGenerationOptions(
        GenerationMode = JsonSourceGenerationMode.Serialization, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonSerializable(typeof(ListDocument)), JsonSerializable(typeof(AgentDocument))]
    private sealed partial class AgentContext : JsonSerializerContext;
}
