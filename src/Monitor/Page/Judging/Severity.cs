namespace Ocf.Monitor;

/// <summary>How much attention something needs, least first. The style sheet gives each a colour and a sign.</summary>
internal enum Severity
{
    Inactive,
    Ok,
    Unknown,
    Warning,
    Critical,
}
