using System.Globalization;
using System.Text.RegularExpressions;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Cli;

/// <summary>
/// A simulated result of an operation, in the syntax of <c>crm_simulate</c>: <c>vip_monitor_10000@alice=7</c>. The
/// interval is in milliseconds.
/// </summary>
/// <remarks>
/// <c>Task</c> is Pacemaker's word for the agent's action, such as <c>monitor</c>. The result can be applied to the
/// scheduler's input, which has the form of Pacemaker's status section, or to a forecast of an Ocf cluster.
/// </remarks>
internal sealed partial record InjectedFailure(string Resource, string Task, long IntervalMs, string Node, int ExitCode)
{
    /// <summary>The OCF exit code for success.</summary>
    private const int SuccessCode = 0;

    /// <summary>The OCF exit code "not running", which is the expected result of a probe.</summary>
    private const int NotRunningCode = 7;

    /// <summary>The resource's id without the instance number of a clone, such as <c>db</c> for <c>db:1</c>.</summary>
    private string BaseResourceId => Resource.Split(':')[0];

    private bool IsProbe => Task == "monitor" && IntervalMs == 0;

    public static InjectedFailure Parse(string text)
    {
        var match = OperationPattern().Match(text);
        if (!match.Success)
            throw new CommandFailure(
                Cli.ExitCode.Usage, $"'{text}' is no operation, such as vip_monitor_10000@alice=7");
        var groups = match.Groups;
        return new InjectedFailure(
            Resource: groups[1].Value,
            Task: groups[2].Value,
            IntervalMs: long.Parse(groups[3].Value, CultureInfo.InvariantCulture),
            Node: groups[4].Value,
            ExitCode: int.Parse(groups[5].Value, CultureInfo.InvariantCulture));
    }

    /// <summary>Returns the input with this result added to the node's operation history and fail count.</summary>
    public SchedulerInput Apply(SchedulerInput input)
    {
        var nodeRecord = input.Status.FirstOrDefault(each => each.Name == Node || each.Id == Node)
            ?? throw new CommandFailure(Cli.ExitCode.NoSuchObject, $"there is no node '{Node}'");
        var definition =
            input.Resources.SelectMany(SelfAndDescendants).FirstOrDefault(each => each.Id == BaseResourceId)
                ?? throw new CommandFailure(Cli.ExitCode.NoSuchObject, $"there is no resource '{Resource}'");
        var history = nodeRecord.Resources.FirstOrDefault(each => each.Id == Resource) ?? new ResourceRecord(
            Resource, definition.Class, definition.Provider, definition.Type, Container: null, Operations: []);
        // The injected result replaces any earlier one of the same action and interval.
        var otherOperations = history.Operations.Where(IsOtherOperation);
        var injectedOperation = CreateOperationRecord(input.Now, history);
        var updatedHistory = history with { Operations = [.. otherOperations, injectedOperation] };
        var updatedNodeRecord = nodeRecord with
        {
            Resources = [.. nodeRecord.Resources.Where(each => each.Id != Resource), updatedHistory],
            Attributes = [CreateFailCountAttributes(input.Now, nodeRecord), .. nodeRecord.Attributes],
        };
        return input with { Status = [.. input.Status.Select(each => each == nodeRecord ? updatedNodeRecord : each)] };
    }

    /// <summary>Reports this result to a forecast. Throws if the resource does not have the operation.</summary>
    public void Apply(Forecast forecast, ClusterConfiguration cluster)
    {
        var resourceIndex = cluster.FindResource(BaseResourceId);
        if (resourceIndex < 0)
            throw new CommandFailure(Cli.ExitCode.Usage, $"'{Resource}' has no agent; name a resource inside it");
        List<AgentAction> actions = [AgentAction.Monitor, AgentAction.Start, AgentAction.Stop];
        if (cluster.Resources[resourceIndex].IsPromotable) actions.AddRange(AgentAction.Promote, AgentAction.Demote);
        if (cluster.Resources[resourceIndex].AllowsMigration)
            actions.AddRange(AgentAction.MigrateTo, AgentAction.MigrateFrom);
        var actionNames = actions.ConvertAll(action => action.Word());
        if (!actionNames.Contains(Task))
            throw new CommandFailure(
                Cli.ExitCode.Usage, $"'{Task}' is no operation of {Resource}; it has {string.Join(", ", actionNames)}");
        if (cluster.FindNode(Node) is { } node)
            forecast.InjectResult(resourceIndex, node, actions[actionNames.IndexOf(Task)], IsProbe, ExitCode);
    }

    private static IEnumerable<ResourceDefinition> SelfAndDescendants(ResourceDefinition definition) =>
        definition.Children.SelectMany(SelfAndDescendants).Prepend(definition);

    private bool IsOtherOperation(OperationRecord operation) =>
        operation.Task != Task || operation.IntervalMs != IntervalMs;

    private OperationRecord CreateOperationRecord(long now, ResourceRecord history)
    {
        var expectedCode = IsProbe ? NotRunningCode : SuccessCode;
        // Call numbers order a resource's operations, so the highest number makes this one the latest.
        var nextCall = history.Operations.Select(each => each.Call).DefaultIfEmpty(0).Max() + 1;
        // Pacemaker stores a resource's most recent failure under this id.
        return new(
            $"{Resource}_last_failure_0", Task, IntervalMs, ExitCode, expectedCode, OperationStatus.Done, nextCall, now,
            Digest: null, RestartDigest: null, RestartParameters: null, MigrateSource: null, MigrateTarget: null);
    }

    /// <summary>
    /// Creates the node attributes that record this failure. A failed start sets the fail count to infinity, and any
    /// other failure adds one.
    /// </summary>
    private AttributeBlock CreateFailCountAttributes(long now, NodeRecord nodeRecord)
    {
        var id = $"{BaseResourceId}#{Task}_{IntervalMs}";
        var previousCount = nodeRecord.Attributes.SelectMany(block => block.Values)
            .FirstOrDefault(pair => pair.Key == "fail-count-" + id).Value ?? "0";
        // A fail count has the syntax of a score, which Written.Score parses.
        var count = Task == "start"
            ? "INFINITY"
            : (Written.Score(previousCount) + 1).ToString(CultureInfo.InvariantCulture);
        return new AttributeBlock("injected", Score: 0, Rule: null,
        [
            KeyValuePair.Create("fail-count-" + id, count),
            KeyValuePair.Create("last-failure-" + id, now.ToString(CultureInfo.InvariantCulture)),
        ]);
    }

    /// <summary>Matches <c>RESOURCE_TASK_INTERVAL@NODE=EXITCODE</c>, with one group for each part.</summary>
    [GeneratedRegex(@"^(\S+)_([a-z]+|migrate_to|migrate_from)_(\d+)@([^=]+)=(\d+)$")]
    private static partial Regex OperationPattern();
}
