using Ocf.Configuration;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// An <c>&lt;alert&gt;</c> of a CIB (Pacemaker's XML configuration): a program that is run for cluster events.
/// </summary>
/// <param name="Kinds">The selected kinds of events. Empty if the alert has no selection.</param>
/// <param name="Attributes">The names of the node attributes whose changes are selected.</param>
internal sealed record CibAlert(
    CibAlertSettings Settings,
    IReadOnlyList<AlertKind> Kinds,
    IReadOnlyList<string> Attributes,
    IReadOnlyList<CibAlertSettings> Recipients)
{
    public static CibAlert Read(CibElement alert, AttributeReader attributeReader)
    {
        var selection = alert.ReadChild("select");
        var attributes =
            selection?.ReadChild(GetSelectorElementName(AlertKind.Attributes))?.ReadChildren("attribute") ?? [];
        return new CibAlert(
            ReadSettings(alert, "path"),
            [.. Enum.GetValues<AlertKind>()
                .Where(kind => selection?.ReadChild(GetSelectorElementName(kind)) is not null)],
            [.. attributes.Select(each => each.IgnoreAttributes("id").GetText("name"))],
            [.. alert.ReadChildren("recipient").Select(each => ReadSettings(each, "value"))]);

        CibAlertSettings ReadSettings(CibElement element, string valueAttribute) => new(
            element.IgnoreAttributes("id", "description"), element.GetText(valueAttribute),
            attributeReader.ReadBlocks(element, "meta_attributes"),
            attributeReader.ReadBlocks(element, "instance_attributes"));
    }

    /// <summary>Returns the name of the element that selects a kind of event, such as <c>select_nodes</c>.</summary>
    public static string GetSelectorElementName(AlertKind kind) => $"select_{Alert.FormatKind(kind)}";
}

/// <summary>The settings that an alert and a recipient have in common.</summary>
/// <param name="Value">The <c>path</c> of an alert, or the <c>value</c> of a recipient.</param>
internal sealed record CibAlertSettings(
    CibElement Element, string Value, IReadOnlyList<AttributeBlock> Meta, IReadOnlyList<AttributeBlock> Parameters);
