using System.Globalization;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Builds the environment of an agent (paper 4.4.4): the variables that the RA API 1.1 specifies, and further ones that
/// existing agents rely on. Those have Pacemaker's names, because the agents were written for it.
/// </summary>
/// <param name="Root">The installation's directory of agents (OCF_ROOT).</param>
/// <param name="Node">The name of this node.</param>
/// <param name="Commands">The folder of the commands that agents call.</param>
/// <param name="Socket">Where a service reaches its node; empty where no node runs.</param>
/// <param name="Cib">The CIB file that those commands use when no node runs; otherwise empty.</param>
internal sealed record AgentEnvironment(string Root, string Node, string Commands, string Socket = "", string Cib = "")
{
    /// <summary>The version of Pacemaker's features that agents may count on.</summary>
    private const string FeatureSet = "3.16.2";

    /// <summary>Returns the environment of one action, as <c>NAME=value</c> entries.</summary>
    public List<string> Build(AgentInvocation call)
    {
        List<string> environment =
        [
            $"PATH={Commands}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
            "HOME=/root",
            "LC_ALL=C.UTF-8",
            $"OCF_ROOT={Root}",
            "OCF_RA_VERSION_MAJOR=1",
            "OCF_RA_VERSION_MINOR=1",
            $"OCF_RESOURCE_INSTANCE={call.Instance}",
            $"OCF_RESOURCE_TYPE={call.Agent.Type}",
            $"OCF_RESOURCE_PROVIDER={call.Agent.Provider}",
            $"OCF_EXIT_REASON_PREFIX={AgentRun.ReasonPrefix}",
            "OCF_OUTPUT_FORMAT=text",
            $"HA_SBIN_DIR={Commands}",
            $"HA_RSCTMP={Environment.GetEnvironmentVariable("HA_RSCTMP") ?? "/run/resource-agents"}",
            $"OCF_RESKEY_crm_feature_set={FeatureSet}",
        ];
        if (call.Token > 0) environment.Add(string.Create(CultureInfo.InvariantCulture, $"OCF_TOKEN={call.Token}"));
        if (call.Action == "monitor") environment.Add($"OCF_CHECK_LEVEL={FormatNumber(call.Depth)}");
        // An agent that is written in .NET must find the same runtime as the node.
        if (Environment.GetEnvironmentVariable("DOTNET_ROOT") is { } runtime) environment.Add($"DOTNET_ROOT={runtime}");
        // Nodes that share a machine need separate folders for the state files of agents.
        if (Environment.GetEnvironmentVariable("HA_VARRUN") is { } runFolder) environment.Add($"HA_VARRUN={runFolder}");
        if (Socket != "") environment.Add($"OCF_SOCKET={Socket}");
        if (call.Nodes.Count > 0) environment.Add($"OCF_NODES={string.Join(' ', call.Nodes)}");
        if (Cib != "") environment.Add($"CIB_file={Cib}");
        foreach (var (key, value) in call.Parameters) environment.Add($"OCF_RESKEY_{key}={value}");
        foreach (var (key, value) in GetMetaAttributes(call)) environment.Add($"OCF_RESKEY_CRM_meta_{key}={value}");
        return environment;
    }

    /// <summary>Returns the environment with these variables added. Each replaces any entry of the same name.</summary>
    public static List<string> Override(
        IEnumerable<string> environment, IReadOnlyList<KeyValuePair<string, string>> variables) =>
    [
        .. environment.Where(
            line => !variables.Any(each => line.StartsWith($"{each.Key}=", StringComparison.Ordinal))),
        .. variables.Select(each => $"{each.Key}={each.Value}"),
    ];

    /// <summary>Returns the meta attributes, which the agent gets as <c>OCF_RESKEY_CRM_meta_*</c> variables.</summary>
    private IEnumerable<(string Key, string Value)> GetMetaAttributes(AgentInvocation call)
    {
        yield return ("name", call.Action);
        yield return ("timeout", FormatMilliseconds(call.Timeout));
        yield return ("interval", FormatMilliseconds(call.Interval));
        yield return ("on_node", Node);
        // The agents that read the role, sg_persist and mpathpersist, know only its old names.
        if (call.Role != MonitorRole.Started)
            yield return ("role", call.Role switch
            {
                MonitorRole.Promoted => "Master",
                MonitorRole.Unpromoted => "Slave",
                _ => "Stopped",
            });
        // The instances of a globally unique clone are numbered and differ from each other. The replicas of a bundle
        // are numbered too, but are not announced as unique, because IPaddr2 would then share one address among them.
        var unique = call.UniqueInstance is { Owner.IsBundle: false } instance ? instance : null;
        yield return ("globally_unique", unique is null ? "false" : "true");
        if (unique is not null)
        {
            var cloneOptions = unique.Owner;
            yield return ("clone", FormatNumber(unique.Number));
            yield return ("clone_max", FormatNumber(cloneOptions.Max));
            yield return ("clone_node_max", FormatNumber(cloneOptions.NodeMax));
            foreach (var attribute in GetPromotionAttributes(cloneOptions.PromotedMax, cloneOptions.PromotedNodeMax))
                yield return attribute;
        }

        if (call.InClone is { } clone)
        {
            // In an ordinary clone each node runs at most one instance, so its number means nothing to an agent.
            yield return ("clone", "0");
            yield return ("clone_max", FormatNumber(clone.Max));
            yield return ("clone_node_max", "1");
            yield return ("notify", clone.Notifies ? "true" : "false");
            foreach (var attribute in GetPromotionAttributes(clone.PromotedMax, promotedNodeMax: 1))
                yield return attribute;
        }

        if (call.OtherNode is { } other)
        {
            var isSource = call.Action == "migrate_to";
            yield return ("migrate_source", isSource ? Node : other);
            yield return ("migrate_target", isSource ? other : Node);
        }

        if (call.Notification is not { } notification) yield break;
        foreach (var attribute in GetNotifyAttributes(call, notification)) yield return attribute;
    }

    private static IEnumerable<(string Key, string Value)> GetNotifyAttributes(
        AgentInvocation call, AgentNotification notification)
    {
        if (call.Action == "notify")
        {
            yield return ("notify_type", notification.IsBefore ? "pre" : "post");
            yield return ("notify_operation", notification.Operation);
        }

        yield return ("notify_all_uname", string.Join(' ', notification.Instances.Select(each => each.Node)));
        foreach (var (name, instances) in GroupInstances(notification))
        {
            yield return ($"notify_{name}_resource", FormatList(instances.Select(each => each.Resource)));
            yield return ($"notify_{name}_uname", FormatList(instances.Select(each => each.Node)));
        }
    }

    /// <summary>The entries of <c>OCF_NODES</c>: the number, the name and the addresses of each member.</summary>
    public static string[] DescribeNodes(Configuration.ClusterConfiguration cluster) => cluster.MemberNodes.Select(
        node => $"{node.Index},{cluster.NameOf(node)},{string.Join(',', cluster.Nodes[node.Index].Addresses)}");

    private static IEnumerable<(string Key, string Value)> GetPromotionAttributes(int promotedMax, int promotedNodeMax)
    {
        yield return ("promotable", promotedMax > 0 ? "true" : "false");
        if (promotedMax <= 0) yield break;
        // Agents read the old names, the new ones, or both.
        foreach (var roleName in (string[])["promoted", "master"])
        {
            yield return ($"{roleName}_max", FormatNumber(promotedMax));
            yield return ($"{roleName}_node_max", FormatNumber(promotedNodeMax));
        }
    }

    /// <summary>Groups a notification's instances into the lists that agents expect, such as "active".</summary>
    private static IEnumerable<(string Name, NotifiedInstance[] Instances)> GroupInstances(
        AgentNotification notification)
    {
        foreach (var operation in (string[])["start", "stop", "promote", "demote"])
        {
            // An operation's list has the instances for which it is planned anywhere in the whole transition, and the
            // instances on which the announced operation itself is performed (its subjects).
            var affected = notification.Instances.Where(
                each => each.Planned.Contains(operation) || (each.IsSubject && operation == notification.Operation));
            yield return (operation, [.. affected]);
        }

        yield return ("active", [.. notification.Instances.Where(each => each.IsActive)]);
        yield return ("inactive", [.. notification.Instances.Where(each => !each.IsActive)]);
        NotifiedInstance[] promoted = [.. notification.Instances.Where(each => each.IsPromoted)];
        NotifiedInstance[] unpromoted = [.. notification.Instances.Where(each => each.IsActive && !each.IsPromoted)];
        yield return ("promoted", promoted);
        yield return ("master", promoted);
        yield return ("unpromoted", unpromoted);
        yield return ("slave", unpromoted);
    }

    /// <summary>
    /// Joins names into a list. An empty list is one space, because only then does <c>pgsql</c> remove its lock file
    /// when the last instance stops.
    /// </summary>
    private static string FormatList(IEnumerable<string> names) => string.Join(' ', names.DefaultIfEmpty(" "));

    private static string FormatMilliseconds(TimeSpan span) => FormatNumber((long)span.TotalMilliseconds);

    private static string FormatNumber(long number) => number.ToString(CultureInfo.InvariantCulture);
}
