using System.Xml.Linq;
using Ocf.Kernel;
using Ocf.Pacemaker;
using static Ocf.Pacemaker.ClusterFiles;

namespace Ocf.TestbedCli;

/// <summary>
/// It is used for the advice of a rehearsal of an imported Pacemaker cluster.
/// Writes changes of a CIB (Pacemaker's configuration) as commands of pcs(8) or crm(8), to be pasted into a shell.
/// </summary>
internal sealed class PacemakerScript(PacemakerOrigin origin)
{
    private readonly List<string> _lines = [];
    private bool _hasUnsafeWord;

    /// <summary>
    /// The commands. Empty if a word from the input files would break a line or be mistaken for an option.
    /// </summary>
    public IReadOnlyList<string> Lines => _hasUnsafeWord ? [] : [.. _lines.Distinct()];

    public static string Seconds(TimeSpan time) => $"{(long)Math.Ceiling(time.TotalSeconds)}s";

    /// <summary>
    /// Adds a command or a comment. Each interpolated value is a word or a list of words, and is quoted for the shell.
    /// </summary>
    public void Add(FormattableString line)
    {
        object?[] arguments = [.. line.GetArguments().Select(QuoteWords)];
        _lines.Add(string.Format(null, line.Format, arguments).TrimEnd());
    }

    /// <summary>Adds whichever of two equivalent commands belongs to the administrator's tool.</summary>
    public void Add(FormattableString pcs, FormattableString crm) => Add(origin.UsesCrm ? crm : pcs);

    /// <summary>
    /// Sets a cluster property under the name that the CIB already uses for it, because a newer name overrides an older
    /// one.
    /// </summary>
    public void SetProperty(string name, string value)
    {
        if (origin.Files.FindOption(name) is { } pair) name = GetAttribute(pair, "name");
        Add($"pcs property set {name}={value}", $"crm configure property {name}={value}");
    }

    public void SetMeta(XElement resource, string name, string value) => Add(
        $"pcs resource meta {IdOf(resource)} {name}={value}", $"crm resource meta {IdOf(resource)} set {name} {value}");

    /// <param name="value">Null removes the parameter.</param>
    public void SetParameter(XElement device, string name, string? value)
    {
        var id = IdOf(device);
        if (value is null) Add($"pcs stonith update {id} {name}=", $"crm resource param {id} delete {name}");
        else Add($"pcs stonith update {id} {name}={value}", $"crm resource param {id} set {name} {value}");
    }

    public void ClearBans(string resource) => Add($"pcs resource clear {resource}", $"crm resource clear {resource}");

    /// <summary>
    /// Makes a monitor check the primitive at the given interval, in the role in which it serves clients. An existing
    /// monitor of that role is changed, or only enabled if it is disabled. Otherwise a new one is added.
    /// </summary>
    public void SetMonitor(XElement primitive, TimeSpan interval)
    {
        var servingMonitor = origin.ServingMonitorsOf(primitive).MinBy(IntervalOf);
        // Pacemaker identifies an operation by its name and interval, so no two monitors may share an interval.
        while (origin.MonitorsOf(primitive).Any(each => each != servingMonitor && IntervalOf(each) == interval))
            interval += TimeSpan.FromSeconds(1);
        if (servingMonitor is not null)
        {
            var isDisabled = CibValue.ParseBoolean(GetAttribute(servingMonitor, "enabled")) == false;
            if (isDisabled) UpdateOperation(primitive, servingMonitor, "enabled", "true");
            else UpdateOperation(primitive, servingMonitor, "interval", Seconds(interval));
            return;
        }

        var id = IdOf(primitive);
        var time = Seconds(interval);
        // Pacemaker before 2.1 knows only the role name "Master", and pcs 0.12 only "Promoted". So follow the CIB.
        var usesOldRoleNames = origin.Files.Configuration.Descendants().Any(each =>
            each.Name == "master" || each.Attributes().Any(item => item.Value is "Master" or "Slave"));
        var role = usesOldRoleNames ? "Master" : "Promoted";
        if (origin.IsPromotable(primitive))
            Add(
                $"pcs resource op add {id} monitor interval={time} role={role}",
                $"crm configure monitor {id}:{role} {time}");
        else if (GetAttribute(primitive, "class") == "stonith")
            Add($"pcs stonith update {id} op monitor interval={time}", $"crm configure monitor {id} {time}");
        else Add($"pcs resource op add {id} monitor interval={time}", $"crm configure monitor {id} {time}");

        static TimeSpan? IntervalOf(XElement monitor) => CibValue.ParseDuration(GetAttribute(monitor, "interval"));
    }

    /// <summary>Changes one setting of an operation, and keeps its others.</summary>
    public void UpdateOperation(XElement primitive, XElement operation, string name, string value)
    {
        var id = IdOf(primitive);
        var action = GetAttribute(operation, "name");
        var operationsOfAction =
            primitive.Elements("operations").Elements().Where(each => GetAttribute(each, "name") == action).ToList();
        var attributes = operation.Attributes().Select(each => (Name: each.Name.LocalName, each.Value));
        var nestedSettings = operation.Descendants("nvpair")
            .Select(item => (Name: GetAttribute(item, "name"), Value: GetAttribute(item, "value")));
        // pcs resets every setting that the command does not repeat, so list the new setting and all unchanged ones.
        var unchangedSettings = attributes.Concat(nestedSettings)
            .Where(each => each.Name is not ("id" or "name") && each.Name != name)
            .Select(each => $"{each.Name}={MaskSecret(each.Name, each.Value)}");
        var settings = unchangedSettings.Prepend($"{name}={value}");
        // False if the operation is defined elsewhere, such as in a template, or does not exist yet.
        var isOnPrimitive = operationsOfAction.Contains(operation);
        if (origin.UsesCrm)
        {
            // 'crm configure set' addresses the operation by a path with dots, so the resource's id must have none. If
            // several operations share the action, the path finds one only by the id that crmsh would generate for it
            // (RESOURCE-ACTION-INTERVAL). In all other cases the administrator has to edit the resource.
            var path = operationsOfAction.Count > 1
                ? $"{id}.{action}.{GetAttribute(operation, "interval")}"
                : $"{id}.{action}";
            // Only XML input is certain to have the operations' ids. For other input, assume the generated id.
            var isSelectable =
                operationsOfAction.Count == 1 || !origin.IsXml || IdOf(operation) == path.Replace('.', '-');
            if (isOnPrimitive && !id.Contains('.') && isSelectable) Add($"crm configure set {path}.{name} {value}");
            else Add($"crm configure edit {id}  # and write: op {action} {settings}");
        }
        else if (isOnPrimitive && operationsOfAction.Count == 1)
            Add($"pcs resource update {id} op {action} {settings}");
        else
        {
            // 'pcs resource update' changes only the first operation of an action, so it cannot address this one.
            // Remove the operation if the primitive has it, and add it anew.
            var oldSettings = operation.Attributes().Where(each => $"{each.Name}" is not ("id" or "name"))
                .Select(each => $"{each.Name}={each.Value}");
            if (isOnPrimitive) Add($"pcs resource op remove {id} {action} {oldSettings}");
            // pcs accepts a second operation with the same action and role only with --force.
            var hasOtherWithSameRole = operationsOfAction.Exists(
                each => each != operation && GetAttribute(each, "role") == GetAttribute(operation, "role"));
            if (hasOtherWithSameRole) Add($"pcs resource op add {id} {action} {settings} --force");
            else Add($"pcs resource op add {id} {action} {settings}");
        }
    }

    /// <summary>
    /// Returns the value to print. Passwords are replaced by a placeholder, because reports get passed around.
    /// </summary>
    private static string MaskSecret(string name, string value) =>
        Secrets.IsSecret(name, value) ? $"YOUR_{name.ToUpperInvariant()}" : value;

    private string QuoteWords(object? argument)
    {
        var words = argument as IEnumerable<string> ?? [$"{argument}"];
        return string.Join(' ', words.Select(Quote));
    }

    /// <summary>Quotes a word for the shell. An unsafe word also suppresses all <see cref="Lines"/>.</summary>
    private string Quote(string word)
    {
        _hasUnsafeWord |= word.StartsWith('-') || word.Any(char.IsControl);
        var isPlain = word != "" && word.All(each => char.IsAsciiLetterOrDigit(each) || "_-.,:/=%@+".Contains(each));
        return isPlain ? word : $"'{word.Replace("'", @"'\''")}'";
    }
}
