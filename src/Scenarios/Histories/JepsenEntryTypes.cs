namespace Ocf.Scenarios;

/// <summary>Converts between entry types and Jepsen's names for them.</summary>
internal static class JepsenEntryTypes
{
    private static readonly string[] Names = ["invoke", "ok", "fail", "info"];

    public static string GetName(EntryType type) => Names[(int)type];

    public static EntryType? Parse(string? name)
    {
        var index = Array.IndexOf(Names, name);
        return index >= 0 ? (EntryType)index : null;
    }
}
