using System.Text.Json;
using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>How every output names the kinds of changes.</summary>
internal static class ChangeNames
{
    /// <summary>Such as <c>node-joined</c>.</summary>
    public static string Name(this ChangeKind kind) => JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString());
}
