using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>
/// Records which settings an import has consumed, and collects its remarks. <see cref="Finish"/> walks the whole input
/// and reports the rest, so a setting that no translation knows cannot be dropped silently.
/// </summary>
/// <remarks>
/// An import translates a Pacemaker CIB and a corosync.conf into a cluster file, and uses this class as follows:
/// <list type="number">
/// <item>Each translation marks the name-value pairs (<c>nvpair</c>, or "pair") that it has consumed.</item>
/// <item>
/// Where something cannot be translated exactly, the translation adds a remark for the user. The remark's impact says
/// what is affected, from fencing down to cosmetic.
/// </item>
/// <item>
/// <see cref="Finish"/> passes each remaining setting, with its context, to <c>Leftovers.Classify</c>. That returns the
/// impact and reason for a remark, or null if the setting is harmless.
/// </item>
/// </list>
/// </remarks>
internal sealed class ImportLedger(string file, CibTree tree)
{
    private readonly List<ImportRemark> _remarks = [];

    // The pairs that were translated.
    private readonly HashSet<CibElement> _consumed = [];

    // The pairs that had no effect somewhere. This matters only for a pair that was not consumed anywhere else.
    private readonly HashSet<CibElement> _overridden = [];

    // The elements that were reported as left out, with everything inside them.
    private readonly HashSet<CibElement> _omitted = [];

    // The elements by id. References are excluded, because their id is that of the element that they refer to. Nodes
    // are excluded because they are never looked up by id.
    private readonly ILookup<string?, CibElement> _byId = tree.Root.Subtree
        .Where(each => each.Name is not ("resource_ref" or "obj_ref" or "node")).ToLookup(each => each.Peek("id"));

    /// <summary>Returns the CIB element that a remark is about, or null if the CIB has no such element.</summary>
    /// <param name="source">The element itself, its id, or an object that was read from it, such as a node.</param>
    public CibElement? FindElement(object? source) => source switch
    {
        null or CibElement => source as CibElement,
        string id => _byId[id].FirstOrDefault(),
        _ => tree.Origins.GetValueOrDefault(source),
    };

    /// <summary>Marks an <c>nvpair</c> as translated, or as covered by a remark of its own.</summary>
    public void MarkConsumed(CibElement pair) => _consumed.Add(pair);

    /// <summary>Marks an <c>nvpair</c> as having no effect in one of the places where it would apply.</summary>
    public void MarkOverridden(CibElement pair) => _overridden.Add(pair);

    /// <summary>Adds a remark at the line of its source, or at the start of the CIB if that is unknown.</summary>
    /// <param name="source">An element, its id, or an object read from it. See <see cref="FindElement"/>.</param>
    public void AddRemark(object? source, ImportImpact impact, string message) =>
        AddRemark(file, (FindElement(source) ?? tree.Root).Line, impact, message);

    public void AddRemark(CorosyncSection section, string key, ImportImpact impact, string message) =>
        AddRemark(section.File, section.Lines.GetValueOrDefault(key, section.Line), impact, message);

    /// <summary>Adds a remark about a weakness that the Pacemaker cluster has too.</summary>
    public void AddInherited(object source, ImportImpact impact, string message)
    {
        AddRemark(source, impact, message);
        _remarks[^1] = _remarks[^1] with { IsInherited = true };
    }

    /// <summary>Adds a remark about a value that the files lack and that the import has guessed.</summary>
    public void AddAssumption(object? source, ImportImpact impact, string message)
    {
        AddRemark(source, impact, message);
        _remarks[^1] = _remarks[^1] with { IsAssumption = true };
    }

    /// <summary>
    /// Adds a remark about an operation's timeout. The operation is null if the CIB does not define it.
    /// </summary>
    public void AddTimeoutRemark(CibElement? operation, string resource, ImportImpact impact, string message)
    {
        AddRemark(operation ?? FindElement(resource), impact, message);
        _remarks[^1] = _remarks[^1] with { NamesDefaultTimeout = operation is null };
    }

    /// <summary>Reports that an element is left out. This one remark covers everything inside the element.</summary>
    public void ReportOmitted(object source, ImportImpact impact, string message)
    {
        AddRemark(source, impact, message);
        if (FindElement(source) is { } element) _omitted.Add(element);
    }

    /// <summary>Reports every setting that was not consumed.</summary>
    /// <returns>All remarks, the most severe first. At equal impact, those about the CIB come first.</returns>
    public List<ImportRemark> Finish(IEnumerable<CorosyncSection> sections)
    {
        ReportUnconsumed(tree.Root, ImportImpact.Operation);
        foreach (var section in sections) ReportUnconsumed(section);
        return [.. _remarks.Distinct().OrderBy(each => (each.Impact, each.File != file, each.Line))];
    }

    /// <summary>
    /// Describes a setting and its owner. Secret values are omitted, because a remark may end up in a report.
    /// </summary>
    public static string DescribeSetting(string name, string value, CibElement? element)
    {
        // The parameters of an alert or its recipient are all treated as secret.
        var isSecret = Secrets.IsSecret(name, value)
            || element?.Parent is { Name: "instance_attributes", Parent.Name: "alert" or "recipient" };
        // Climb from the pair, through its set, to the element that owns it.
        while (element is { Name: "nvpair" or "instance_attributes" or "meta_attributes" or "utilization" })
            element = element.Parent;
        var owner = element is null or { Name: "cluster_property_set" }
            ? ""
            : $" of {element.Peek("uname") ?? element.Peek("id") ?? $"<{element.Name}>"}";
        return (isSecret ? name : $"{name}={value.ReplaceLineEndings(" ")}") + owner;
    }

    private void AddRemark(string path, int line, ImportImpact impact, string message) =>
        _remarks.Add(new ImportRemark(path, line, message) { Impact = impact });

    private void ReportUnconsumed(CorosyncSection section)
    {
        var defaultImpact = section.Name == SbdImport.SectionName ? ImportImpact.Fencing : ImportImpact.Quorum;
        if (section.IsUnclosed)
            AddRemark(
                section.File, section.Line, defaultImpact,
                $"'{section.Name}' has no closing brace, so settings may be missing: check that the file is complete");
        foreach (var line in section.SkippedLines)
            AddRemark(
                section.File,
                line,
                defaultImpact,
                "this line is left out: it is no setting, or a later line replaces it");

        // Leftovers names a section of corosync.conf as "{section}", and an element of the CIB as "<element>".
        foreach (var (key, value) in section.Values.Where(each => !section.ConsumedKeys.Contains(each.Key)))
            if (Leftovers.Classify($"{{{section.Name}}}", key, value, defaultImpact) is var (impact, reason))
                AddRemark(section, key, impact, $"{key} of '{section.Name}' is left out: {reason}");
    }

    /// <summary>Reports the unconsumed elements, attributes and pairs in a subtree of the CIB.</summary>
    /// <param name="defaultImpact">The impact of an unknown setting in the parent element.</param>
    private void ReportUnconsumed(CibElement element, ImportImpact defaultImpact)
    {
        // An omitted element has been reported already, and the status section is state rather than configuration.
        if (_omitted.Contains(element) || element is { Name: "status", IsRead: true }) return;
        // An unknown setting gets the impact of the part of the CIB that it is in.
        defaultImpact = element.Name switch
        {
            _ when element.Name == "fencing-topology" || element.Peek("class") == "stonith" => ImportImpact.Fencing,
            "crm_config" or "nodes" or "resources" or "constraints" or "rsc_defaults" => ImportImpact.Placement,
            "operations" or "network" => ImportImpact.Operation,
            _ => defaultImpact,
        };
        // An element that no reader has read gets one remark, which covers its content.
        if (element is { IsRead: false, Parent: { } parent })
        {
            // An empty list of access rights loses nothing.
            if (element is { Name: "acls", UnmarkedChildren: [] }) return;
            if (Leftovers.Classify($"<{parent.Name}>", element.Name, "", defaultImpact) is var (impact, reason))
                AddRemark(element, impact, $"<{element.Name}> in <{parent.Name}> is left out: {reason}");
            return;
        }

        if (element is { Name: "nvpair", Parent: { } set } && !_consumed.Contains(element))
            ReportUnconsumedPair(element, set, defaultImpact);

        // Report the attributes whose value no reader has used. An unparsable value gets a reason of its own.
        foreach (var (name, value, line, use) in element.UnreadAttributes)
        {
            if (use == CibUse.Invalid)
                AddRemark(file, line, defaultImpact,
                    $"{DescribeSetting(name, value, element)} is left out: Ocf has no such value");
            else if (Leftovers.Classify($"<{element.Name}>", name, value, defaultImpact) is var (impact, reason))
                AddRemark(file, line, impact, $"{DescribeSetting(name, value, element)} is left out: {reason}");
        }

        foreach (var child in element.UnmarkedChildren) ReportUnconsumed(child, defaultImpact);
    }

    private void ReportUnconsumedPair(CibElement pair, CibElement set, ImportImpact defaultImpact)
    {
        var (name, value) = AttributeReader.ReadPair(pair);
        // These are the context names that the tables of Leftovers use.
        var context = (set.Parent?.Name, set.Name) switch
        {
            ("crm_config", _) => "property",
            ("node", _) => "node",
            ("op" or "op_defaults", _) => "op",
            _ when defaultImpact == ImportImpact.Fencing => "device",
            ("group", "meta_attributes") => "group",
            (_, "meta_attributes") => "meta",
            _ => set.Name,
        };
        (ImportImpact Impact, string Why)? classification;
        if (value is null || _overridden.Contains(pair))
            classification = (ImportImpact.Cosmetic, "it is overridden or applies to nothing, in Pacemaker too");
        else if (set.ReadChild("rule") is not null)
            classification = (
                Attributes.InferImpact(name, defaultImpact), "only a location can depend on the node or the date here");
        else classification = Leftovers.Classify(context, name, value, defaultImpact);

        // A null classification means that the pair is harmless, and does not match this pattern.
        if (classification is var (impact, reason))
            AddRemark(pair, impact, $"{DescribeSetting(name, value ?? "", pair)} is left out: {reason}");
    }
}
