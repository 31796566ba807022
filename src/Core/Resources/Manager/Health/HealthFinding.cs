namespace Ocf.Resources;

/// <summary>How much attention something needs, least first.</summary>
internal enum HealthLevel
{
    /// <summary>It is not meant to run. No cluster has this level.</summary>
    Inactive,
    Ok,
    Unknown,
    Warning,
    Critical,
}

/// <summary>Something that needs an administrator's attention.</summary>
/// <param name="Problem">Such as "resource down", or a whole sentence.</param>
/// <param name="Subject">The node, resource or device; empty if the problem says it all.</param>
/// <param name="Reason">A clause; may be empty.</param>
internal sealed record HealthFinding(HealthLevel Level, string Problem, string Subject = "", string Reason = "")
{
    public IReadOnlyList<Remedy> Remedies { get; init; } = [];

    public string Text => Subject == "" ? Problem : $"{Problem}: {Subject}";
}

internal static class HealthLevels
{
    /// <summary>As JSON, metrics, traps and alerts spell it.</summary>
    public static string Word(this HealthLevel level) => level.ToString().ToLowerInvariant();
}
