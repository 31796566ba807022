namespace Ocf.Scenarios;

/// <summary>Converts between entry types and Jepsen's names for them.</summary>
internal static class JepsenWords
{
    private static readonly string[] Types = ["invoke", "ok", "fail", "info"];

    public static string Of(EntryType type) => Types[(int)type];

    public static EntryType? TypeOf(string? word)
    {
        var index = Array.IndexOf(Types, word);
        return index >= 0 ? (EntryType)index : null;
    }
}
