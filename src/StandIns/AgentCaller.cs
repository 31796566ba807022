namespace Ocf.StandIns;

/// <summary>
/// Identifies the resource agent that called a stand-in tool, from its environment variables. All values are null for
/// any other caller.
/// </summary>
internal sealed class AgentCaller(Func<string, string?> variable)
{
    public string? Resource => variable("OCF_RESOURCE_INSTANCE");

    public string? Node => Meta("on_node");

    public string? Action => Meta("name");

    /// <summary>Returns a meta attribute of the agent's action, or null if it is not set.</summary>
    public string? Meta(string name) => variable($"OCF_RESKEY_CRM_meta_{name.Replace('-', '_')}");
}
