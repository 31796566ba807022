using System.Buffers.Text;
using System.Globalization;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Names and encodes a database's entries in the replicated state. A database has one "record", which says which copies
/// are current, and one "report" for each node, with the progress of that node's copy. The entries are stored as
/// attributes, so that the resource manager has their current values before it promotes a copy (paper 4.4.5).
/// </summary>
internal static class DatabaseKeys
{
    public const string RecordName = ClusterEntry.DatabaseRecordName;

    public static string GetKeyPrefix(string resource) =>
        new AttributeName(AttributeName.DatabaseScope, resource, Name: "").Key;

    public static string GetRecordKey(string resource) => GetKeyPrefix(resource) + RecordName;

    public static string GetReportKey(string resource, NodeId node) => GetKeyPrefix(resource) + GetReportName(node);

    public static string GetReportName(NodeId node) =>
        string.Create(CultureInfo.InvariantCulture, $"{ClusterEntry.DatabaseCopyPrefix}{node.Index}");

    public static string Encode<T>(T value) where T : class, IWirePart<T> =>
        Convert.ToBase64String(value.Pack().Bytes.Span);

    /// <summary>
    /// Decodes an entry. Returns null if it is absent or unreadable, because an administrator can write anything there.
    /// </summary>
    public static T? Parse<T>(string? text) where T : class, IWirePart<T>
    {
        if (text is null || !Base64.IsValid(text)) return null;
        var payload = new Payload(Convert.FromBase64String(text));
        return payload.DecodesAs<T>(_ => true) ? payload.Unpack<T>() : null;
    }
}
