using System.Xml.Linq;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>
/// Recognises the constraint that DRBD's fence-peer handler creates. It forbids promotion on every node where an
/// attribute differs from a given value.
/// </summary>
/// <remarks>
/// The constraint has this form, which allows the promotion of <c>db-clone</c> only on the node n1:
/// <code><![CDATA[
/// <rsc_location id="..." rsc="db-clone">
///   <rule role="Promoted" score="-INFINITY">
///     <expression attribute="#uname" operation="ne" value="n1"/>
///   </rule>
/// </rsc_location>
/// ]]></code>
/// </remarks>
internal static class BanConstraint
{
    /// <summary>
    /// Converts the constraint to a promotion ban, evaluating its rule with the node attributes of this CIB. Returns
    /// null for any other form of constraint.
    /// </summary>
    public static PromotionBan? Read(XElement constraint, XElement cib)
    {
        // The constraint must have just two attributes (id and rsc), and one rule.
        if (constraint.Name != "rsc_location" || constraint.Attributes().Count() != 2) return null;
        if (constraint.Elements().ToList() is not [var rule] || !IsPromotionBanRule(rule)) return null;
        // The resource must be an anonymous clone of a group or of a primitive.
        if (CibXml.ResourcesIn(cib).FindById(constraint.Get("rsc")) is not { Name.LocalName: "clone" } clone)
            return null;
        if (CibXml.IsTrue(CibXml.FindMetaAttribute(clone, "globally-unique"))) return null;
        var clonedResource = clone.Element("group") ?? clone.Element("primitive");
        if (clonedResource is null) return null;

        // The rule bans a node only if all expressions hold there, so one matching value exempts the node.
        var exemptNodes =
            cib.Section("nodes").Elements().Where(node => rule.Elements().Any(each => Exempts(each, node)));
        var ban = new PromotionBan(
            clonedResource.Get("id"), constraint.Get("id"), [.. exemptNodes.Select(node => node.Get("uname"))],
            constraint.ToString(SaveOptions.DisableFormatting));
        // The ban is stored as an attribute, so its ids must make a valid attribute name.
        return ban.AttributeName.IsValid ? ban : null;
    }

    /// <summary>Whether the rule forbids the promoted role where all of its "not equal" expressions hold.</summary>
    private static bool IsPromotionBanRule(XElement rule)
    {
        if (rule.Name != "rule") return false;
        var forbidsPromotion = rule.Get("role") is "Master" or "Promoted" && rule.Get("score") == "-INFINITY";
        var isConjunction = rule.Get("boolean-op") is "" or "and";
        return forbidsPromotion && isConjunction && rule.Elements().All(IsNotEqualExpression);
    }

    /// <summary>
    /// Whether the element tests an attribute for inequality. Of the built-in attributes, which begin with '#', only
    /// the node's name is supported.
    /// </summary>
    private static bool IsNotEqualExpression(XElement element) =>
        element.Name == "expression" && element.Get("operation") == "ne"
        && element.Get("attribute") is "#uname" or [not '#', ..];

    /// <summary>Whether the node has the expression's value, so that the ban does not apply to it.</summary>
    private static bool Exempts(XElement expression, XElement node)
    {
        var attribute = expression.Get("attribute");
        var nodeValue = attribute == "#uname"
            ? node.Get("uname")
            : CibXml.FindPairValue(node.Elements("instance_attributes"), attribute);
        return string.Equals(nodeValue, expression.Get("value"), StringComparison.OrdinalIgnoreCase);
    }
}
