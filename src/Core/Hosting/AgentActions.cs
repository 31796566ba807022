namespace Ocf.Hosting;

/// <summary>Classifies and names the actions of resource agents.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class AgentActions
{
    /// <summary>Whether the action may activate the resource or one of its roles, on this node or another.</summary>
    public static bool MayActivate(this AgentAction action) => action is AgentAction.Start or AgentAction.Promote
        or AgentAction.MigrateTo or AgentAction.MigrateFrom;

    /// <summary>
    /// Whether the action starts or stops a clone instance or changes its role, which its peers may want to know.
    /// </summary>
    public static bool ChangesInstance(this AgentAction action) =>
        action is AgentAction.Start or AgentAction.Stop or AgentAction.Promote or AgentAction.Demote;

    /// <summary>Whether the action may change the state of the resource.</summary>
    public static bool ChangesState(this AgentAction action) =>
        action is not (AgentAction.Monitor or AgentAction.Notify or AgentAction.Reload);

    /// <summary>Returns the argument with which an agent is called for the action (Resource Agent API 1.1).</summary>
    public static string Word(this AgentAction action) => action switch
    {
        AgentAction.Start => "start",
        AgentAction.Stop => "stop",
        AgentAction.Promote => "promote",
        AgentAction.Demote => "demote",
        AgentAction.Notify => "notify",
        AgentAction.MigrateTo => "migrate_to",
        AgentAction.MigrateFrom => "migrate_from",
        AgentAction.Reload => "reload-agent",
        _ => "monitor",
    };
}
