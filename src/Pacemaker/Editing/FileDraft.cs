using System.Xml.Linq;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>
/// Lets a pcs-style command from the command line edit the resources of a YAML cluster file. The resources are copied
/// into a <see cref="PcsDraft"/> as elements of a CIB (Pacemaker's XML configuration), and the command runs on those
/// elements. This class remembers the original values, so that the caller can write the changes back to the file.
/// </summary>
internal sealed class FileDraft
{
    public const string MetaSetName = "meta_attributes";
    public const string ParameterSetName = "instance_attributes";

    /// <summary>The source position of all words and elements, because a command line has no place in a file.</summary>
    private static readonly CibWord DummyPosition = new(Text: "", Line: 1, Column: 1, UnquotedLength: 0);

    private readonly YamlMapping _file;
    private readonly string[] _words;

    // For each primitive or group element, the entry of the file from which it was copied.
    private readonly Dictionary<XElement, YamlMapping> _origins = [];

    // For each set of meta attributes or parameters, its name-value pairs before the command ran.
    private readonly Dictionary<XElement, Dictionary<string, string>> _previousPairs = [];

    /// <param name="includeAllResources">
    /// Whether to include all resources. If false, only those that the command names are included, with their groups.
    /// </param>
    public FileDraft(YamlMapping file, IReadOnlyList<string> words, bool includeAllResources = false)
    {
        _file = file;
        // In the draft, the clone of the resource X has the id X-clone. Use that id for each word that names a clone.
        _words = [.. words.Select(word => ResourceTree.ResolveCloneName(file, word) is { } id ? $"{id}-clone" : word)];
        var mentionedWords = _words.ToHashSet();
        CopiedEntries =
        [
            .. from resource in file.ItemsOf("resources").OfType<YamlMapping>()
               let id = resource.TextOf("id")
               where includeAllResources
                   || mentionedWords.Overlaps([id, $"{id}-clone", .. ResourceTree.MembersOf(resource)])
               select resource,
        ];
        foreach (var resource in CopiedEntries) AddTopLevelResource(resource);
    }

    public PcsDraft Pcs { get; } = new();

    /// <summary>The entries of <c>resources</c> that were copied into the draft before the command ran.</summary>
    public IReadOnlyList<YamlMapping> CopiedEntries { get; }

    public XElement? Find(string id) => Pcs.Find(id);

    /// <summary>
    /// Returns the entry of the file from which a primitive or group was created, or null for a new resource.
    /// </summary>
    public YamlMapping? OriginOf(XElement resource) => _origins.GetValueOrDefault(resource);

    /// <summary>
    /// Returns the name-value pairs that the command has changed in one set of the resource: <see cref="MetaSetName"/>
    /// or <see cref="ParameterSetName"/>. A removed pair has an empty value.
    /// </summary>
    public IEnumerable<(string Name, string Value)> GetChangedPairs(XElement resource, string setName)
    {
        if (resource.Element(setName) is not { } set) return [];
        var previous = _previousPairs.GetValueOrDefault(set) ?? [];
        var current = ReadPairs(set);
        var removed = previous.Keys.Except(current.Keys).Select(name => (name, ""));
        return removed.Concat(current.Except(previous).Select(pair => (pair.Key, pair.Value)));
    }

    /// <summary>
    /// Applies the command to the draft. <paramref name="subject"/> is the command's first word, which follows
    /// <c>ocf</c>.
    /// </summary>
    /// <param name="runCommand">Parses and runs the command. Returns false if it does not know the command.</param>
    /// <exception cref="CibFault">The command is wrong, or has words that the reader has not used.</exception>
    public void Apply(string subject, Func<CibStatement, PcsFlags, bool> runCommand)
    {
        var (positionalWords, flags) = PcsFlags.Split([.. _words.Prepend(subject).Select(DummyPosition.WithText)]);
        var words = new CibStatement(positionalWords);
        if (!runCommand(words, flags))
            throw DummyPosition.CreateFault($"there is no such command; see 'ocf {subject} --help'");
        if (words.Next is { } unusedWord)
            throw unusedWord.CreateFault(
                $"{unusedWord.DisplayText} is not understood at this place; a setting is written as NAME=VALUE");
        if (flags.Unconsumed is [var flag, ..])
            throw flag.CreateFault($"{flag.DisplayText} has no meaning in this command");
    }

    /// <summary>Converts an error of the pcs reader into the error that the user of the command sees.</summary>
    public EditFault ToEditFault(CibFault fault)
    {
        // Missing is set only if an id names no object of the kinds that the command accepts.
        if (fault.Missing is not var (id, kinds)) return new EditFault(EditFaultKind.Misread, fault.Problem);
        return Pcs.Find(id) is { } found
            ? new EditFault(EditFaultKind.Misread, $"'{id}' is a {found.Name}; name a {kinds} here")
            : ResourceTree.CreateUnknownResourceFault(_file, id);
    }

    private static Dictionary<string, string> ReadPairs(XElement set) =>
        set.Elements("nvpair").ToDictionary(each => each.AttributeText("name"), each => each.AttributeText("value"));

    /// <summary>
    /// Adds a top-level resource to the draft. A clone and its resource are one entry of the file, so both elements get
    /// that entry's meta attributes.
    /// </summary>
    private void AddTopLevelResource(YamlMapping resource)
    {
        var parent = Pcs.Section("resources");
        var cloneOptions = ((YamlMapping)DatabaseResourceReader.ApplyImpliedSettings(resource)).Find("clone");
        if (cloneOptions is not null)
        {
            parent = Pcs.Add(parent, DummyPosition.CreateElement("clone", ("id", $"{resource.TextOf("id")}-clone")));
            AddPairs(parent, MetaSetName, cloneOptions, resource.Find("meta"));
        }

        AddResource(parent, resource, cloneOptions);
    }

    private void AddResource(XElement parent, YamlMapping resource, YamlNode? cloneOptions)
    {
        var isGroup = resource.Find("group") is not null;
        var element =
            Pcs.Add(
                parent, DummyPosition.CreateElement(isGroup ? "group" : "primitive", ("id", resource.TextOf("id"))));
        _origins[element] = resource;
        AddPairs(element, MetaSetName, cloneOptions, resource.Find("meta"));
        AddPairs(element, ParameterSetName, resource.Find("params"));
        foreach (var member in resource.ItemsOf("group").OfType<YamlMapping>())
            AddResource(element, member, cloneOptions: null);
    }

    /// <summary>Adds the mappings' scalar entries to a set of the owner, and remembers them as original.</summary>
    private void AddPairs(XElement owner, string setName, params YamlNode?[] mappings)
    {
        var set = owner.GetOrAddChild(setName);
        foreach (var (name, value) in mappings.OfType<YamlMapping>().SelectMany(each => each.Entries))
            if (value is YamlScalar text)
                set.Add(DummyPosition.CreateElement("nvpair", ("name", name.Value), ("value", text.Value)));
        _previousPairs[set] = ReadPairs(set);
    }
}
