namespace Ocf.Configuration;

/// <summary>
/// An alert agent that the monitor of each node calls for events (paper 4.6). The settings are named as in Pacemaker.
/// </summary>
/// <param name="Attributes">The node attributes whose changes the agent is called for. Empty means all.</param>
internal sealed record Alert(
    string Id,
    string Path,
    IReadOnlyList<AlertKind> Kinds,
    IReadOnlyList<string> Attributes,
    AlertOptions Options,
    IReadOnlyList<AlertRecipient> Recipients)
{
    /// <summary>The limit for all alerts together. An alert without recipients counts as one.</summary>
    public const int MaxRecipients = 32;

    /// <summary>The maximum size of one recipient's strings, so that all recipients fit into one answer.</summary>
    public const int MaxBytes = 16 << 10;

    public static TimeSpan MaxTimeout { get; } = TimeSpan.FromHours(1);

    public static IReadOnlyList<AlertKind> DefaultKinds { get; } =
        [AlertKind.Nodes, AlertKind.Fencing, AlertKind.Resources];

    /// <summary>Returns the kind as the cluster file spells it.</summary>
    public static string FormatKind(AlertKind kind) => kind.ToString().ToLowerInvariant();

    /// <summary>Whether a parameter of that name would hide a variable that describes the event.</summary>
    public static bool IsReservedParameter(string name) =>
        name.StartsWith("CRM_alert_", StringComparison.Ordinal)
        || name.StartsWith("CRM_notify_", StringComparison.Ordinal);
}

/// <summary>The kinds of events that an alert can select.</summary>
internal enum AlertKind
{
    Nodes,
    Fencing,
    Resources,
    Attributes,
}

/// <summary>A recipient of an alert: an address, a file or whatever else the agent understands.</summary>
/// <param name="Options">
/// The alert's options with the recipient's overrides applied. The parameters in them are only the recipient's own.
/// </param>
internal sealed record AlertRecipient(string Value, AlertOptions Options);

/// <summary>The options that an alert sets, and that each of its recipients may override.</summary>
internal sealed record AlertOptions(
    bool IsEnabled, TimeSpan Timeout, string TimestampFormat, IReadOnlyList<KeyValuePair<string, string>> Parameters)
{
    public static AlertOptions Default { get; } = new(
        IsEnabled: true, TimeSpan.FromSeconds(30), "%H:%M:%S.%06N", Parameters: []);
}
