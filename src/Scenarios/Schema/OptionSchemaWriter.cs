using System.Text.Json.Nodes;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Puts the options that <see cref="ResourceOptions"/> declares into the schema of a resource.</summary>
internal static class OptionSchemaWriter
{
    public static void Write(JsonNode? resource)
    {
        Write(resource, ResourceOptions.Operations);
        Write(resource, ResourceOptions.Meta);
        Write(resource, ResourceOptions.Clone);
        Write(resource, ResourceOptions.Process);
        Write(resource, ResourceOptions.Watch);
        var groupProperties = Write(resource, ResourceOptions.Group);
        // The options of a group's members are already listed among the group's, so only their descriptions are added.
        foreach (var option in ResourceOptions.Member.Options)
        {
            var shared =
                groupProperties[option.Name] ?? throw new InvariantViolation($"a group has no '{option.Name}'");
            shared["description"] = $"{shared["description"]} {option.Description}";
        }
    }

    /// <summary>Writes one table of options into its section of the schema, and returns the section's keys.</summary>
    private static JsonNode Write<TOwner>(JsonNode? resource, OptionTable<TOwner> table)
    {
        // Options without a section are keys of the resource itself.
        var section = table.Section == "" ? resource : resource?["properties"]?[table.Section];
        var properties = section?["properties"] ?? throw new InvariantViolation($"a resource has no '{table.Section}'");
        foreach (var option in table.Options)
        {
            var schema = CreateTypeSchema(option.Type);
            schema["description"] = option.Description;

            // A default that is derived from other settings has no fixed value to show.
            if (!option.Traits.HasFlag(OptionTraits.DerivedDefault)
                && ToJsonValue(option.Type, option.GetValue(table.Defaults)) is { } value)
                schema["default"] = value;
            properties[option.Name] = schema;
        }

        return properties;
    }

    private static JsonObject CreateTypeSchema(OptionType type) => type switch
    {
        FlagType => new() { ["type"] = "boolean" },
        TextType => new() { ["type"] = "string" },
        ScoreType => new() { ["$ref"] = "#/definitions/score" },
        DurationType => new() { ["$ref"] = "#/definitions/duration" },
        NumberType(var minimum, int.MaxValue) => new() { ["type"] = "integer", ["minimum"] = minimum },
        NumberType(var minimum, var maximum) =>
            new() { ["type"] = "integer", ["minimum"] = minimum, ["maximum"] = maximum },
        LimitType => new()
        {
            ["anyOf"] = new JsonArray(
                CreateTypeSchema(new NumberType(Min: 0, Score.Infinity)), new JsonObject { ["const"] = "INFINITY" }),
        },
        IChoiceType { Choices: var choices } => new()
        {
            ["enum"] = new JsonArray([.. choices.Select(each => JsonValue.Create(each.Word))]),
            ["enumDescriptions"] = new JsonArray([.. choices.Select(each => JsonValue.Create(each.Meaning))]),
        },
        _ => throw new InvariantViolation($"no schema for {type}"),
    };

    /// <summary>
    /// Converts an option's value to JSON. Returns null for a value that only means that the option is absent.
    /// </summary>
    private static JsonValue? ToJsonValue(OptionType type, object value) => (type, value) switch
    {
        // An empty text, or zero for a number that must be positive, stands for "not set".
        (TextType, "") or (NumberType { Min: > 0 }, 0) => null,
        (FlagType, bool flag) => JsonValue.Create(flag),
        (_, int number) => JsonValue.Create(number),
        _ => JsonValue.Create(type.Format(value)),
    };
}
