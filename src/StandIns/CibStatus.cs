using System.Xml.Linq;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>
/// Writes the state of nodes and resources into a CIB (Pacemaker's XML document of configuration and status). It also
/// reads that state back, because agents pipe <c>cibadmin</c> into <c>crm_mon</c>.
/// </summary>
/// <remarks>
/// A CIB does not store the state of an instance, but a history of operations from which the state follows. So each
/// active instance gets one made-up operation that leads to its state, and one for any action in progress. A node's
/// id in the CIB is its number plus one. <c>CibXml.Create</c> gets an element's name, and then the names and values of
/// its attributes in turn.
/// </remarks>
internal static class CibStatus
{
    /// <summary>The call id and the status that Pacemaker gives an operation in progress.</summary>
    private const int Pending = -1;

    /// <summary>The exit code that Pacemaker gives an operation in progress.</summary>
    private const int NoResult = 193;

    public static void Write(XElement cib, ClusterStatus status, IReadOnlyList<ListedAttribute> attributes)
    {
        cib.SetAttributeValue("have-quorum", status.Details.IsQuorate ? 1 : 0);
        foreach (var definition in cib.Section("nodes").Elements())
        foreach (var node in status.Nodes.Where(each => each.Name == definition.Get("uname")))
        {
            definition.SetAttributeValue("id", node.Number + 1);
            if (node.IsRemote) definition.SetAttributeValue("type", "remote");
            // Pacemaker calls the coordinator the DC.
            if (node.Name == status.Coordinator) cib.SetAttributeValue("dc-uuid", node.Number + 1);
            if (node.IsStandby) CibAttributes.TryWrite(cib, new(AttributeName.Permanent, node.Name, "standby"), "on");
            if (node.IsInMaintenance)
                CibAttributes.TryWrite(cib, new(AttributeName.Permanent, node.Name, "maintenance"), "on");
            cib.GetOrAdd("status").Add(BuildNodeState(node, status, attributes));
        }

        foreach (var primitive in cib.Section("resources").Descendants("primitive").ToList())
        foreach (var resource in status.Resources.Where(each => each.Id == primitive.Get("id")))
        {
            OverrideMetaAttribute(
                primitive, "target-role", isOff: resource.IsDisabled, offValue: "Stopped", onValue: "Started");
            OverrideMetaAttribute(
                primitive, "is-managed", isOff: !resource.IsManaged, offValue: "false", onValue: "true");
        }

        // Add the constraints that operators' commands have created. Their ids begin with "cli-".
        foreach (var each in status.Details.Bans.Concat(status.Details.Moves))
            if (each.Id.StartsWith("cli-", StringComparison.Ordinal))
                cib.Section("constraints").Add(CibXml.Create(
                    "rsc_location", "id", each.Id, "rsc", each.Resource, "node", each.Node, "score", each.Score));
    }

    /// <summary>Reads the nodes and their states. Each node's number is its id in the CIB.</summary>
    public static IEnumerable<NodeSummary> ReadNodes(XElement cib) =>
        from node in cib.Section("nodes").Elements("node")
        let state = cib.GetOrAdd("status").Elements("node_state").FindById(node.Get("id"))
        let isOnline = state?.Get("crmd") == "online"
        let sets = node.Elements("instance_attributes")
        select new NodeSummary(
            Name: node.Get("uname"),
            IsMember: isOnline,
            HasReported: isOnline,
            IsStandby: CibXml.IsTrue(CibXml.FindPairValue(sets, "standby")),
            IsInMaintenance: CibXml.IsTrue(CibXml.FindPairValue(sets, "maintenance")),
            Number: node.GetNumber("id"),
            IsRemote: node.Get("type") == "remote",
            IsUnclean: !isOnline && state?.Get("expected") != "down",
            IsPending: false);

    /// <summary>
    /// Reads the active instances of a primitive. In a unique clone or a bundle, their ids end with an instance number.
    /// </summary>
    public static IEnumerable<InstanceSummary> ReadInstances(XElement cib, string id) =>
        from node in cib.GetOrAdd("status").Elements("node_state")
        from history in node.Descendants("lrm_resource")
        let name = history.Get("id")
        // A numbered name such as db-0 is an instance of db only if no other resource has that name as its id.
        where name == id || (IsNumberedInstance(name, id) && CibXml.ResourcesIn(cib).FindById(name) is null)
        let lastOperation = history.Elements().MaxBy(each => each.GetNumber("call-id"))
        let state = GetStateAfter(lastOperation)
        where state != ResourceState.Stopped
        select new InstanceSummary(node.Get("uname"), state, FailCount: 0, Reason: "");

    /// <summary>
    /// Sets a meta attribute to match the status, because an operator's command overrides the cluster file.
    /// </summary>
    private static void OverrideMetaAttribute(
        XElement primitive, string name, bool isOff, string offValue, string onValue)
    {
        var isConfiguredOff = CibXml.FindMetaAttribute(primitive, name) == offValue;
        if (isOff == isConfiguredOff) return;
        var set = primitive.GetOrAdd("meta_attributes", "id", $"{primitive.Get("id")}-meta_attributes");
        set.Elements().Where(pair => pair.Get("name") == name).Remove();
        set.Add(CibXml.Create(
            "nvpair", "id", $"{set.Get("id")}-{name}", "name", name, "value", isOff ? offValue : onValue));
    }

    /// <summary>Whether the name is the id followed by an instance number, as in <c>db:0</c> or <c>db-0</c>.</summary>
    private static bool IsNumberedInstance(string name, string id) => name.StartsWith(id, StringComparison.Ordinal)
        && name[id.Length..] is [':' or '-', .. var number] && uint.TryParse(number, out _);

    /// <summary>
    /// Derives an instance's state from its last operation. The OCF exit code 0 means success, 7 "not running", and 8
    /// "running promoted".
    /// </summary>
    private static ResourceState GetStateAfter(XElement? lastOperation) =>
        (lastOperation?.Get("operation"), lastOperation?.Get("rc-code")) switch
        {
            (null, _) or ("stop", "0") or ("monitor", "7") => ResourceState.Stopped,
            ("promote", "0") or ("monitor", "8") => ResourceState.Promoted,
            (_, "0") => ResourceState.Started,
            ("start" or "migrate_from", _) when lastOperation?.GetNumber("op-status") == Pending =>
                ResourceState.Starting,
            _ => ResourceState.Failed,
        };

    /// <summary>Builds a node's <c>node_state</c> element, with the histories of its resources.</summary>
    private static XElement BuildNodeState(
        NodeSummary node, ClusterStatus status, IReadOnlyList<ListedAttribute> attributes)
    {
        // "expected" is the state in which Pacemaker expects the node to be.
        // DRBD resumes writing when its peer is expected down, so report "down" only for a node that is known off.
        var expected = node.Condition == NodeCondition.Offline && status.Details.View is not null ? "down" : "member";
        var state = CibXml.Create(
            "node_state", "id", node.Number + 1, "uname", node.Name, "in_ccm", node.IsMember,
            "crmd", node.IsMember ? "online" : "offline", "join", node.IsMember ? "member" : "down",
            "expected", expected);
        var histories = state.GetOrAdd("lrm", "id", node.Number + 1).GetOrAdd("lrm_resources");
        foreach (var resource in status.Resources)
        {
            // The resources of a peer that has not reported are unknown. If the peer's attribute says that it has the
            // promoted instance, list that instance. Otherwise a replica would find no primary, and try to take over.
            var isUnreportedPeer = !node.HasReported && node.Name != status.Details.Node;
            if (isUnreportedPeer && attributes.Find(AttributeName.Promoted(node.Name, resource.Id)) is not null)
                histories.Add(BuildHistory(resource, ResourceState.Promoted));
            foreach (var instance in resource.Instances.Where(each => each.Node == node.Name))
                histories.Add(BuildHistory(resource, instance.State));
        }

        return state;
    }

    /// <summary>
    /// Builds the operation history of one instance, or returns null if the instance is not active. The history
    /// includes pending actions, because agents rely on them: podman-etcd deletes a peer's claim if it finds no pending
    /// start for that peer.
    /// </summary>
    private static XElement? BuildHistory(ResourceSummary resource, ResourceState state)
    {
        // "Expected" means that the instance is yet to arrive by live migration.
        if (state is ResourceState.Unknown or ResourceState.Stopped or ResourceState.Expected) return null;
        // An agent's name is class:type or class:provider:type.
        var agent = resource.Agent.Split(':');
        var history = CibXml.Create("lrm_resource", "id", resource.Id, "class", agent[0], "type", agent[^1]);
        if (agent.Length == 3) history.SetAttributeValue("provider", agent[1]);

        // Add the finished operation that has led to the state, and then the one in progress, if any.
        var lastOperation = state is ResourceState.Promoted or ResourceState.Demoting ? "promote" : "start";
        var exitCode = state is ResourceState.Failed or ResourceState.StopFailed ? 1 : 0;
        if (state != ResourceState.Starting) AddOperation("last", lastOperation, call: 1, exitCode, status: 0);
        var pendingOperation = state switch
        {
            ResourceState.Starting => "start",
            ResourceState.Stopping => "stop",
            ResourceState.Promoting => "promote",
            ResourceState.Demoting => "demote",
            _ => null,
        };
        if (pendingOperation is not null) AddOperation(
            id: pendingOperation, operation: pendingOperation, call: Pending, code: NoResult, status: Pending);
        return history;

        void AddOperation(string id, string operation, int call, int code, int status) => history.Add(CibXml.Create(
            "lrm_rsc_op", "id", $"{resource.Id}_{id}_0", "operation", operation, "call-id", call, "rc-code", code,
            "op-status", status, "interval", 0, "transition-key", $"0:0:0:{Guid.Empty}"));
    }
}
