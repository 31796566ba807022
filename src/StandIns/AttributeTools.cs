using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>
/// Implements the stand-ins for Pacemaker's <c>crm_attribute</c>, <c>crm_master</c> and <c>attrd_updater</c>, with
/// which resource agents read and write node attributes, promotion scores and cluster options.
/// </summary>
/// <remarks>
/// An <see cref="AttributeName"/> has a scope, an owner (a node, or a set of cluster options) and a name. A transient
/// attribute has Pacemaker's lifetime "reboot", and a permanent one "forever". A call first reads a listing from the
/// node, which has the cluster's nodes and the attributes with the requested name. It then prints or writes a value.
/// <para>
/// The store is either a <see cref="LiveCib"/>, which is the running cluster, or a <see cref="FileCib"/>, which is the
/// XML file that <c>CIB_file</c> names. In a file, every value is simply read and written. In the running cluster, the
/// cluster properties are read-only, and a write of standby, maintenance or terminate is an operator's command.
/// </para>
/// </remarks>
internal sealed class AttributeTools(
    ToolCall call, ICibStore store, AgentCaller caller, TextWriter output, CancellationToken cancellation)
{
    /// <summary>
    /// An agent may write cluster options of its own, but not Pacemaker's cluster properties: Ocf would only store the
    /// value, and the cluster would not behave differently. <see cref="WriteAsync"/> therefore rejects the properties.
    /// It recognizes a property by finding it in the CIB that Ocf generates or, because that CIB does not list them
    /// all, by one of these name prefixes.
    /// </summary>
    private static readonly string[] UnlistedPropertyPrefixes =
    [
        "stonith-", "fencing-", "fence-reaction", "concurrent-fencing", "priority-fencing-", "shutdown-", "batch-limit",
        "migration-limit", "node-action-limit", "node-health-", "start-failure-is-fatal", "stop-orphan-",
        "cluster-recheck-", "cluster-delay", "enable-acl", "enable-startup-probes", "load-threshold",
    ];

    /// <summary>
    /// Whether the call reads or writes a promotion score, by <c>crm_master</c> or <c>crm_attribute --promotion</c>.
    /// </summary>
    private bool IsPromotion => call.Tool == "crm_master" || call.Has("promotion");

    private bool IsWrite => call.Has("update") || call.Has("delete");

    /// <summary>Parses a duration of at most an hour. The unit is seconds unless another one is given.</summary>
    public static TimeSpan ParseDuration(string text)
    {
        var digitCount = text.TakeWhile(char.IsAsciiDigit).Count();
        var millisecondsPerUnit = text[digitCount..].Trim() switch
        {
            "ms" or "msec" => 1L,
            "" or "s" or "sec" => 1000,
            "m" or "min" => 60_000,
            "h" or "hr" => 3_600_000,
            _ => 0,
        };
        if (millisecondsPerUnit > 0 && int.TryParse(text[..digitCount], out var count))
        {
            var milliseconds = count * millisecondsPerUnit;
            if (milliseconds <= SetAttribute.MaxDelay.TotalMilliseconds) return TimeSpan.FromMilliseconds(milliseconds);
        }

        throw new CommandFailure(ExitCode.Usage, $"'{text}' is no time of at most an hour, such as 5s");
    }

    public async Task RunCrmAttributeAsync()
    {
        var requestedName = IsPromotion ? GetPromotionScoreName() : call.Require("name");
        var scope = ChooseScope();
        // A transient write depends on no other attribute. It passes the empty name, which reads only the nodes, and so
        // need not wait until this node has received the current attributes.
        var isTransientWrite = IsWrite && scope == AttributeName.Transient;
        var listing = await store.ReadAttributesAsync(isTransientWrite ? "" : requestedName);
        // Below protocol level PromotionBans, promotion scores are always transient. Level zero means that the node is
        // in no view, so that the level is unknown.
        var lacksPermanentScores = listing.Level is > 0 and < FeatureLevel.PromotionBans;
        if (IsPromotion && lacksPermanentScores) scope = AttributeName.Transient;
        var owner =
            scope == CibAttributes.OptionsScope ? ChooseOptionSet(listing) : listing.ResolveNode(call["node"]).Name;
        var name = new AttributeName(scope, owner, requestedName);
        if (!IsWrite)
        {
            await QueryAsync(listing, name);
            return;
        }

        await WriteAsync(listing, name, TimeSpan.Zero);
        if (name.Scope == AttributeName.Transient) return;

        // Remove a transient score from before an upgrade, because it would hide the new permanent one.
        var transient = name with { Scope = AttributeName.Transient };
        if (IsPromotion && listing.Attributes.Find(transient) is not null)
            await store.SetAsync(listing, transient, value: null);
        if (call.Has("delete") && !call.Has("quiet") && listing.Attributes.Find(name) is not null)
            output.WriteLine($"Deleted {DescribeCibLocation(listing, name)}-{requestedName} name={requestedName}");
    }

    public async Task RunAttrdUpdaterAsync()
    {
        var delay = ParseDuration(call["delay"] ?? "0");
        // Pacemaker stores a delay with an attribute (--update-delay), and rewrites all attributes on --refresh. Ocf
        // does neither. So --refresh and a stored delay of zero do nothing, and any other stored delay is unsupported.
        if (call.Has("update-delay") && delay > TimeSpan.Zero) throw new UnsupportedCall(call.ToString());
        if (call.Has("update-delay") || call.Has("refresh")) return;
        var requestedName = call.Require("name");
        var listing = await store.ReadAttributesAsync(IsWrite ? "" : requestedName);
        // Pacemaker's tool ignores --lifetime too.
        var name = new AttributeName(AttributeName.Transient, listing.ResolveNode(call["node"]).Name, requestedName);
        if (IsWrite)
        {
            await WriteAsync(listing, name, delay);
            return;
        }

        // The read returned only attributes of this name. With --all, list those of every node.
        var found =
            listing.Attributes.Where(each => call.Has("all") ? each.Name.Scope == name.Scope : each.Name == name);
        if (!found.Any())
        {
            // Report "not found" only if this node has all attributes. Otherwise RequireComplete throws.
            store.RequireComplete();
            throw NotFoundError(name);
        }

        foreach (var each in found)
            output.WriteLine($"name=\"{requestedName}\" host=\"{each.Name.Owner}\" value=\"{each.Value}\"");
    }

    private static CommandFailure NotFoundError(AttributeName name) =>
        new(ExitCode.NoSuchObject, $"there is no {name.Name}");

    /// <summary>Describes an attribute's place in the CIB, in the words of Pacemaker's "Deleted" message.</summary>
    private static string DescribeCibLocation(AttributesListed listing, AttributeName name) => name.Scope switch
    {
        CibAttributes.OptionsScope => $"crm_config option: id={CibAttributes.IdOfSet(name.Owner)}",
        CibAttributes.NodeUtilization => $"nodes attribute: id=nodes-{listing.ResolveNode(name.Owner).Id}-utilization",
        _ => $"nodes attribute: id=nodes-{listing.ResolveNode(name.Owner).Id}",
    };

    /// <summary>Returns the name of the attribute that holds the resource's promotion score.</summary>
    private string GetPromotionScoreName()
    {
        var named = call["resource"] ?? call["promotion"];
        var resource = string.IsNullOrEmpty(named) ? caller.Resource : named;
        if (resource is null) throw new CommandFailure(ExitCode.Usage, "outside an agent, name the resource");

        // Drop the instance number of a clone, as in "db:0".
        return AttributeName.PromotionScore(node: "", resource.Split(':')[0]).Name;
    }

    /// <summary>Chooses the attribute's scope from --type or --lifetime, or else from the other options.</summary>
    private string ChooseScope() => (call["type"] ?? call["lifetime"]) switch
    {
        _ when call.Has("utilization") => CibAttributes.NodeUtilization,
        "reboot" or "status" => AttributeName.Transient,
        "forever" or "nodes" => AttributeName.Permanent,
        // By default a score is transient with crm_attribute --promotion, but permanent with crm_master. This arm takes
        // the former, so IsPromotion in the next arm is true only for crm_master.
        null when call.Has("promotion") => AttributeName.Transient,
        null when IsPromotion || call.Has("node") => AttributeName.Permanent,
        null or CibAttributes.OptionsScope => CibAttributes.OptionsScope,
        var other => throw new UnsupportedCall($"{call.Tool} --type {other}"),
    };

    /// <summary>
    /// Chooses the set of a cluster option: the set that the call names, else one that already has the option, else the
    /// default set.
    /// </summary>
    private string ChooseOptionSet(AttributesListed listing)
    {
        if (call["set-name"] is { } set) return CibAttributes.OwnerOfSet(set);
        var existing = listing.Attributes.FirstOrDefault(each => each.Name.Scope == CibAttributes.OptionsScope);
        return existing?.Name.Owner ?? CibAttributes.DefaultSet;
    }

    private async Task QueryAsync(AttributesListed listing, AttributeName name)
    {
        var value = listing.Attributes.Find(name) ?? await FindConfiguredAsync(name);
        // Use the default, or report "not found", only if this node has all attributes. Otherwise this throws.
        if (value is null) store.RequireComplete();
        value ??= call["default"] ?? throw NotFoundError(name);
        var section = name.Scope switch
        {
            AttributeName.Transient => "status",
            CibAttributes.OptionsScope => name.Scope,
            _ => "nodes",
        };
        output.WriteLine(call.Has("quiet") ? value : $"scope={section}  name={name.Name} value={value}");
    }

    /// <summary>
    /// Looks up a value that Pacemaker stores as an attribute, but Ocf keeps in the cluster file or as an operator's
    /// command.
    /// </summary>
    private async Task<string?> FindConfiguredAsync(AttributeName name)
    {
        if (store is not LiveCib) return null;
        if (name.Scope == CibAttributes.OptionsScope)
        {
            var configuration = await store.ReadConfigurationAsync();
            return CibXml.FindPairValue(configuration.Section(name.Scope).Elements(), name.Name);
        }

        if (name.Scope == CibAttributes.NodeUtilization)
            return CibAttributes.Read(await store.ReadConfigurationAsync()).Find(name);
        if (name.Name is "standby" or "maintenance") return CibAttributes.Read(await store.ReadAsync()).Find(name);
        return null;
    }

    private async Task WriteAsync(AttributesListed listing, AttributeName name, TimeSpan delay)
    {
        var value = call.Has("delete") ? null : call["update"];
        // Pacemaker reads "value++" and "value+=N" as increments.
        if (value?.StartsWith("value+", StringComparison.Ordinal) == true)
            throw new UnsupportedCall($"{call.Tool} --update value++");
        if (name.Scope == CibAttributes.OptionsScope && store is LiveCib)
        {
            var isClusterProperty =
                UnlistedPropertyPrefixes.Any(name.Name.StartsWith) || await FindConfiguredAsync(name) is not null;
            if (isClusterProperty) throw new UnsupportedCall($"{call.Tool} on the cluster property {name.Name}");
        }

        var isOperatorCommand = name.Name is "standby" or "maintenance" or "terminate";
        if (store is LiveCib && isOperatorCommand)
            await RunOperatorCommandAsync(name, CibXml.IsTrue(value));
        else
            await store.SetAsync(listing, name, value, delay);
    }

    /// <summary>
    /// Runs a write of standby, maintenance or terminate as a command. It does not wait for resources to move, because
    /// the cluster may first wait for the calling agent to exit.
    /// </summary>
    private Task RunOperatorCommandAsync(AttributeName name, bool isOn)
    {
        if (name.Name == "terminate" && isOn) return NodeTools.FenceAsync(name.Owner, call.Tool, store, cancellation);
        var action = (name.Name, name.Scope) switch
        {
            ("standby", AttributeName.Permanent) => isOn ? OperatorAction.Standby : OperatorAction.Unstandby,
            ("maintenance", AttributeName.Permanent) =>
                isOn ? OperatorAction.Maintenance : OperatorAction.Unmaintenance,
            _ => throw new UnsupportedCall($"{call.Tool} --name {name.Name} --lifetime {name.Scope}"),
        };
        return store.Cluster.Orders
            .RunAsync(new ClusterCommand(action, Node: name.Owner) { NoWait = true }, cancellation);
    }
}
