using System.Buffers.Text;
using System.Globalization;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The entries of a database in the replicated state. They are attributes, so the manager has them current before it
/// promotes (paper 4.4.5).
/// </summary>
internal static class DatabaseKeys
{
    public const string RecordName = ClusterEntry.DatabaseRecord;

    public static string PrefixOf(string resource) => new AttributeName(AttributeName.Database, resource, "").Key;

    public static string Record(string resource) => PrefixOf(resource) + RecordName;

    public static string Report(string resource, NodeId node) => PrefixOf(resource) + ReportName(node);

    public static string ReportName(NodeId node) =>
        string.Create(CultureInfo.InvariantCulture, $"{ClusterEntry.DatabaseCopy}{node.Index}");

    public static string TextOf<T>(T value) where T : class, IWirePart<T> =>
        Convert.ToBase64String(value.Pack().Bytes.Span);

    /// <summary>An administrator can write anything there. What cannot be read counts as absent.</summary>
    public static T? Parse<T>(string? text) where T : class, IWirePart<T> =>
        text is not null && Base64.IsValid(text) && new Payload(Convert.FromBase64String(text)) is var bytes
        && bytes.Holds<T>(_ => true)
            ? bytes.Unpack<T>()
            : null;
}
