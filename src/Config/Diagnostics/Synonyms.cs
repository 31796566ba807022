namespace Ocf.Scenarios;

/// <summary>Suggests Ocf's key for a word that users know from other systems.</summary>
internal static class Synonyms
{
    /// <summary>Returns a sentence to append to an error message; null if there is no hint for the word.</summary>
    public static string? For(string word) => word switch
    {
        "stonith-enabled" => FormatSuggestion("fencing-enabled"),
        "stonith-timeout" => FormatSuggestion("fencing-timeout"),
        "two_node" => FormatSuggestion("two-node"),
        "wait_for_all" => FormatSuggestion("wait-for-all"),
        "no_quorum_policy" => FormatSuggestion("no-quorum-policy"),
        "interval" => FormatSuggestion("monitor"),
        "primitive" => FormatSuggestion("agent"),
        "instance_attributes" => FormatSuggestion("params"),
        "duration" => FormatSuggestion("for"),
        "split" => FormatSuggestion("partition"),
        "reboot" => FormatSuggestion("restart"),
        "stop-node" => FormatSuggestion("power-off"),
        // These keys are valid under 'properties', so they must have been written elsewhere.
        "fencing-enabled" or "no-quorum-policy" or "maintenance-mode" => " It belongs under 'properties'.",
        _ => null,
    };

    private static string FormatSuggestion(string word) => $" Did you mean '{word}'?";
}
