using System.Text.RegularExpressions;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;
using Ocf.Resources;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>Provides the name, category and payload text of an event on the timeline page.</summary>
internal static partial class PageWords
{
    /// <summary>
    /// The category of periodic traffic. The page hides it by default, and thins it out if a run is too long.
    /// </summary>
    public const string Heartbeat = "heartbeat";

    private const string Membership = "membership";
    private const string Fencing = "fence";
    private const string Resources = "resource";

    public static string GetName(RecordedKind kind, Event? content) =>
        content is null ? kind.ToString() : GetName(content);

    public static string GetName(Event content) => EventWords.NameOf(content);

    /// <summary>Returns the category of an event, such as heartbeat, membership, fence or resource.</summary>
    /// <remarks>
    /// Periodic traffic is recognized by its type, and other messages by their component. Most remaining events are
    /// grouped by their namespace. A null event, which is not the input of a node, is in the category "outside".
    /// </remarks>
    public static string GetCategory(Event? content) => content is null ? "outside" : EventWords.Inner(content) switch
    {
        Nodes.Heartbeat or Acknowledge or BeatDue or SilenceDue or ResendDue or SizeProbe { IsRoutine: true }
            or KeepAlive or KeepAliveDue =>
            Heartbeat,
        // Each component owns a range of FamilySize message tags, and the range's number is its family.
        Message message => GetCategory(message.Tag / WireForm.FamilySize),
        PowerReply or FenceDue or FenceOverdue or NoticesDue => Fencing,
        var inner => inner.GetType().Namespace switch
        {
            "Ocf.Nodes" => Membership,
            "Ocf.Resources" => Resources,
            "Ocf.Hosting" => "agent",
            var other => (other ?? "").Split('.')[^1].ToLowerInvariant(),
        },
    };

    /// <summary>Formats the fields of an event as <c>Name = value</c>, by trimming the record's own text.</summary>
    public static string FormatPayload(Event content)
    {
        var text = content.ToString();
        // A record prints a list as its type name, such as System.String[]. Replace each such name with an ellipsis.
        var typeNameStart = text.IndexOf("System.", StringComparison.Ordinal);
        while (typeNameStart >= 0)
        {
            var end = text.IndexOfAny([',', '}'], typeNameStart);
            var rest = end < 0 ? "" : text[end..];
            // Keep the blank before a closing brace.
            if (rest.StartsWith('}')) rest = " " + rest;
            text = text[..typeNameStart] + "…" + rest;
            typeNameStart = text.IndexOf("System.", StringComparison.Ordinal);
        }

        // The text is "Type { A = 1, B = 2 }". Keep only what is between the outer braces.
        var open = text.IndexOf('{');
        var close = text.LastIndexOf('}');
        if (open < 0 || close <= open) return "";
        var fields = WireFieldPattern().Replace(text[(open + 1)..close], "").Split(", ");
        // Drop the fields without a value.
        return string.Join(", ", fields.Where(part => !part.TrimEnd().EndsWith('='))).Trim();
    }

    /// <summary>Matches the fields that only concern the wire encoding, which the page omits.</summary>
    [GeneratedRegex(@"\b(Tag = \d+|Channel = \w+)(, )?")]
    private static partial Regex WireFieldPattern();

    /// <summary>
    /// Returns the category of a message from the component that owns its family number. A plug-in's family is unknown
    /// here.
    /// </summary>
    private static string GetCategory(int family) =>
        Composition.Kinds.FirstOrDefault(kind => kind.Family == family)?.Role switch
        {
            null => "other",
            "fencing" => Fencing,
            "instantiation" or "manager" => Resources,
            _ => Membership,
        };
}
