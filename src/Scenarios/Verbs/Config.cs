using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A verb that disables, enables, cleans up, refreshes, reloads or restarts a resource.</summary>
/// <param name="Subject">
/// An index in <c>ClusterConfiguration.Groups</c> for <see cref="ConfigChange.Disable"/> and
/// <see cref="ConfigChange.Enable"/>, and in <c>Resources</c> for the other changes.
/// </param>
public sealed record Config(ConfigChange Change, int Subject) : DirectVerb
{
    private static readonly (string Word, ConfigChange Value)[] ChangeNames =
    [
        ("disable", ConfigChange.Disable), ("enable", ConfigChange.Enable), ("cleanup", ConfigChange.Cleanup),
        ("refresh", ConfigChange.Refresh), ("reload", ConfigChange.Reload), ("restart", ConfigChange.Restart),
    ];

    internal static VerbKind Definition { get; } = new(
        "config", VerbFamily.Operator,
        """
        description: "An operator's command at run time: one of these keys. Only disable and enable allow 'for'."
        type: object
        additionalProperties: false
        properties:
          disable: {$ref: "#/definitions/id", description: Stops a resource or group and keeps it stopped.}
          enable: {$ref: "#/definitions/id", description: Lets a resource or group run again.}
          cleanup: {$ref: "#/definitions/id", description: Clears the failures of a resource.}
          refresh: {$ref: "#/definitions/id", description: "Clears the failures of a resource, and probes it again."}
          reload: {$ref: "#/definitions/id", description: Changes a parameter that the agent applies without a restart.}
          restart: {$ref: "#/definitions/id", description: Stops a resource and starts it again.}
        oneOf:
          - {required: [disable]}
          - {required: [enable]}
          - {required: [cleanup]}
          - {required: [refresh]}
          - {required: [reload]}
          - {required: [restart]}
        examples:
          - {disable: vip}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.ForCommand(
                "disable", "An operator disables a resource.", ChaosNeeds.ManagedGroups,
                verb => verb is Config { Change: ConfigChange.Disable },
                draw => new Config(ConfigChange.Disable, draw.RandomManagedGroup)),
            CreateFaultKind("cleanup", "An operator clears the failures of a resource.", ConfigChange.Cleanup),
            CreateFaultKind("refresh", "An operator has a resource probed on every node.", ConfigChange.Refresh),
            CreateFaultKind("reload", "An operator reloads a resource.", ConfigChange.Reload),
            CreateFaultKind("restart-resource", "An operator restarts a resource.", ConfigChange.Restart),
        ],
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    internal override YamlNode Write(StepWriter steps) =>
        new MappingBuilder().Add(Words.Of(ChangeNames, Change), GetSubjectId(steps.Cluster)).Mapping;

    internal override Action Execute(IScenarioHost host)
    {
        var subject = GetSubjectId(host.Cluster);
        var (kind, text, action) = Change switch
        {
            ConfigChange.Disable => ("config", $"{subject} is disabled", OperatorAction.Disable),
            ConfigChange.Enable => ("config", $"{subject} is enabled", OperatorAction.Enable),
            ConfigChange.Refresh => ("refresh", $"{subject} is looked at anew", OperatorAction.Refresh),
            ConfigChange.Reload => ("reload", $"a parameter of {subject} changes", OperatorAction.Reload),
            ConfigChange.Restart => ("restart", $"{subject} is to be started anew", OperatorAction.Restart),
            _ => ("cleanup", $"the failures of {subject} are forgotten", OperatorAction.Cleanup),
        };
        host.Report(kind, node: null, text);
        host.Injector.SendCommand(action, node: default, Subject);

        // Only disable and enable, which target a group, can be undone.
        if (TargetsResource(Change)) return NoUndo;
        var opposite = Change == ConfigChange.Disable ? ConfigChange.Enable : ConfigChange.Disable;
        return () => new Config(opposite, Subject).Execute(host);
    }

    private static ChaosKind CreateFaultKind(string name, string description, ConfigChange change) =>
        ChaosKind.ForCommand(
            name, description, ChaosNeeds.Resources, verb => verb is Config config && config.Change == change,
            draw => new Config(change, draw.Resource), isUndone: false);

    private string GetSubjectId(ClusterConfiguration cluster) =>
        TargetsResource(Change) ? cluster.Resources[Subject].Id : cluster.Groups[Subject].Id;

    private static bool TargetsResource(ConfigChange change) =>
        change is not (ConfigChange.Disable or ConfigChange.Enable);

    private static Config? Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.ReadMapping(value) is not { } config) return null;
        // Getting a key marks it as known, so that Finish reports only the others.
        foreach (var (word, _) in ChangeNames) config.Get(word);
        config.Finish();
        if (config.Mapping.Entries is not [var (key, subjectNode)])
        {
            reading.ReportError(
                value.Place, Codes.NotOneVerb,
                "'config' changes one thing: give it disable, enable, cleanup, refresh, reload or restart");
            return null;
        }

        if (reading.Duration is not null && key.Value is not ("disable" or "enable"))
            reading.ReportError(
                key.Place, Codes.Contradiction, $"'{key.Value}' cannot be undone, so it takes no 'for'");
        foreach (var (word, change) in ChangeNames)
        {
            if (word != key.Value) continue;
            var index =
                TargetsResource(change) ? reading.ResolveResource(subjectNode) : reading.ResolveGroup(subjectNode);
            return index is { } subject ? new Config(change, subject) : null;
        }
        return null;
    }
}

/// <summary>What an operator can change while the cluster runs.</summary>
public enum ConfigChange
{
    /// <summary>A group is stopped and kept stopped.</summary>
    Disable,

    /// <summary>A group may run again.</summary>
    Enable,

    /// <summary>The failures of a resource are cleared.</summary>
    Cleanup,

    /// <summary>The failures of a resource are cleared, and every node probes it.</summary>
    Refresh,

    /// <summary>A parameter changes that the agent of a resource can apply while it runs.</summary>
    Reload,

    /// <summary>A resource is stopped and started again.</summary>
    Restart,
}
