using System.Xml.Linq;
using Ocf.Resources.Scheduling;
using static Ocf.Pacemaker.ClusterFiles;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds the XML from which a part of the typed model was read, so that a mistake in the model can be reported with its
/// line and column.
/// </summary>
internal sealed class MistakeLocator
{
    private readonly ClusterFiles _files;
    private readonly Dictionary<object, XElement> _elementsByConstraint = new(ReferenceEqualityComparer.Instance);
    private readonly ILookup<string, XElement> _locationElementsById;

    public MistakeLocator(ClusterFiles files, SchedulerInput input)
    {
        _files = files;
        var constraintsByElementName = files.Constraints.ToLookup(each => each.Name.LocalName);

        // The model lists orders and colocations in the order of their elements, so they are matched by position.
        foreach (var (order, element) in input.Orders.Zip(constraintsByElementName["rsc_order"]))
            _elementsByConstraint[order] = element;
        foreach (var (colocation, element) in input.Colocations.Zip(constraintsByElementName["rsc_colocation"]))
            _elementsByConstraint[colocation] = element;
        // One element with a pattern or sets becomes several locations, which keep its id.
        _locationElementsById = constraintsByElementName["rsc_location"].ToLookup(IdOf);
    }

    private ILookup<string, XElement> OperationsById => field ??= _files.Configuration.Descendants("op").ToLookup(IdOf);

    /// <summary>Converts a mistake to a finding at its attribute or element, or else at the configuration.</summary>
    public Finding Locate(Mistake mistake)
    {
        var element = FindElement(mistake.Site) ?? _files.Configuration;
        var attribute = mistake.Site.Attribute is { } name ? element.Attribute(name) : null;
        var place = attribute ?? (XObject)element;
        return mistake.IsError
            ? Finding.Error(place, mistake.Problem, mistake.Remedy)
            : Finding.Warning(place, mistake.Problem, mistake.Remedy);
    }

    private XElement? FindElement(MistakeSite site)
    {
        if (site.Option is { } option) return _files.FindOption(option);
        if (site.Constraint is LocationConstraint location) return _locationElementsById[location.Id].FirstOrDefault();
        if (site.Constraint is { } constraint) return _elementsByConstraint.GetValueOrDefault(constraint);
        if (site.Resource is not { } resource || _files.Find(resource.Id) is not { } element) return null;

        // Prefer the name-value pair (nvpair) or the operation inside the resource, if the site names one.
        var inner = site switch
        {
            { Parameter: { } name } => FindPair(element, "instance_attributes", name),
            { Meta: { } name } => FindPair(element, "meta_attributes", name),
            { Operation: { } operation } => FindElement(operation, resource, element),
            _ => null,
        };
        return inner ?? element;
    }

    private XElement? FindPair(XElement resource, string setName, string name) =>
        _files.GetPairs(resource, setName).FirstOrDefault(pair => GetAttribute(pair, "name") == name);

    /// <summary>
    /// Finds an operation's element. The search starts at the operation's position, because operations may lack ids.
    /// It falls back to the whole file, because an operation may belong to another resource and be used by id-ref.
    /// </summary>
    private XElement? FindElement(OperationDefinition operation, ModelResource resource, XElement element)
    {
        var position = resource.Definition.Operations.TakeWhile(each => !ReferenceEquals(each, operation)).Count();
        return _files.GetOperations(element).Skip(position).FirstOrDefault(each => IdOf(each) == operation.Id)
            ?? OperationsById[operation.Id].FirstOrDefault();
    }
}
