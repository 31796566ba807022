using System.Text.Json;
using System.Text.Json.Nodes;
using Ocf.Nodes;

namespace Ocf.Cli;

/// <summary>Writes the output of <c>ocf quorum</c> as JSON.</summary>
internal static class QuorumJson
{
    public static void Write(QuorumReport report, Stream stream)
    {
        using var json = new Utf8JsonWriter(stream, JsonText.Options);
        new JsonObject
        {
            ["format"] = "ocf-quorum-1",
            ["local"] = report.Node,
            ["quorate"] = report.IsQuorate,
            ["rule"] = report.Rule,
            ["changing"] = report.IsChanging,
            ["votes"] = report.PresentVotes,
            ["expectedVotes"] = report.ExpectedVotes,
            ["witness"] = report.Witness is { } witness ? ToJson(witness) : null,
            ["nodes"] = new JsonArray([.. report.Nodes.Select(ToJson)]),
            ["zones"] = new JsonArray([.. report.Zones.Select(ToJson)]),
            ["warnings"] = new JsonArray([.. report.Warnings.Select(each => (JsonNode)$"{report.Node} {each}")]),
        }.WriteTo(json);
    }

    private static JsonObject ToJson(WitnessReport witness) => new()
    {
        ["kind"] = witness.IsDisk ? "disk" : "device",
        ["name"] = witness.Name,
        ["state"] = QuorumText.FormatWitnessState(witness),
    };

    private static JsonObject ToJson(VoterReport node) => new()
    {
        ["name"] = node.Name,
        ["votes"] = node.Votes,
        ["member"] = node.IsMember,
        ["tieBreaker"] = node.IsTieBreaker,
        ["ifLost"] = FormatLossEffect(node.Loss),
    };

    private static JsonObject ToJson(ZoneReport zone) =>
        new() { ["name"] = zone.Name, ["quorate"] = zone.IsQuorate, ["ifLost"] = FormatLossEffect(zone.Loss) };

    private static string? FormatLossEffect(LossEffect effect) =>
        effect == LossEffect.Unknown ? null : JsonNamingPolicy.KebabCaseLower.ConvertName(effect.ToString());
}
