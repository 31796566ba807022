using System.Text.Json;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>Writes the descriptions of resource agents in a versioned JSON format.</summary>
internal static class AgentJson
{
    private const string Format = "ocf-agents-1";

    public static void WriteAll(IReadOnlyList<DescribedAgent> agents, Stream stream)
    {
        using var json = new Utf8JsonWriter(stream, JsonText.Options);
        json.WriteStartObject();
        json.WriteString("format", Format);
        json.WriteStartArray("agents");
        foreach (var agent in agents)
        {
            json.WriteStartObject();
            json.WriteString("name", agent.Agent.ToString());
            json.WriteString("description", agent.Description?.ShortText);
            json.WriteBoolean("promotable", agent.Description?.IsPromotable ?? false);
            WriteFaults(agent, json);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    public static void WriteOne(DescribedAgent agent, Stream stream)
    {
        using var json = new Utf8JsonWriter(stream, JsonText.Options);
        json.WriteStartObject();
        json.WriteString("format", Format);
        json.WriteString("name", agent.Agent.ToString());
        if (agent.Description is { } description)
        {
            json.WriteString("version", description.Version);
            json.WriteString("description", description.ShortText);
            json.WriteString("details", description.LongText);
            json.WriteStartArray("parameters");
            foreach (var parameter in description.Parameters) WriteParameter(parameter, json);
            json.WriteEndArray();
            json.WriteStartArray("actions");
            foreach (var action in description.Actions) WriteAction(action, json);
            json.WriteEndArray();
        }

        WriteFaults(agent, json);
        json.WriteEndObject();
    }

    private static void WriteParameter(AgentParameter parameter, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteString("name", parameter.Name);
        json.WriteString("type", parameter.Type);
        if (parameter.Default is { } value) json.WriteString("default", value);
        json.WriteBoolean("required", parameter.IsRequired);
        if (parameter.UniqueGroup != "") json.WriteString("uniqueGroup", parameter.UniqueGroup);
        json.WriteBoolean("reloadable", parameter.IsReloadable);
        json.WriteBoolean("deprecated", parameter.IsDeprecated);
        WriteArrayIfAny("options", parameter.Choices, json);
        json.WriteString("description", parameter.ShortText);
        json.WriteString("details", parameter.LongText);
        json.WriteEndObject();
    }

    private static void WriteAction(AdvertisedAction action, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteString("name", action.Name);
        if (action.Timeout is { } timeout) json.WriteNumber("timeoutSeconds", JsonText.ToSeconds(timeout));
        if (action.Interval is { } interval) json.WriteNumber("intervalSeconds", JsonText.ToSeconds(interval));
        if (action.Depth > 0) json.WriteNumber("depth", action.Depth);
        if (action.Role != "") json.WriteString("role", action.Role);
        json.WriteEndObject();
    }

    private static void WriteFaults(DescribedAgent agent, Utf8JsonWriter json) =>
        WriteArrayIfAny("faults", agent.Faults, json);

    private static void WriteArrayIfAny(string name, IReadOnlyList<string> texts, Utf8JsonWriter json)
    {
        if (texts.Count == 0) return;
        json.WriteStartArray(name);
        foreach (var text in texts) json.WriteStringValue(text);
        json.WriteEndArray();
    }
}
