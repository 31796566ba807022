namespace Ocf.StandIns;

/// <summary>
/// Identifies the resource agent that called a stand-in tool, from its environment variables. All values are null for
/// any other caller.
/// </summary>
internal sealed class AgentCaller(Func<string, string?> getVariable)
{
    public string? Resource => getVariable("OCF_RESOURCE_INSTANCE");

    public string? Node => GetMetaAttribute("on_node");

    public string? Action => GetMetaAttribute("name");

    /// <summary>Returns a meta attribute of the agent's action, or null if it is not set.</summary>
    public string? GetMetaAttribute(string name) => getVariable($"OCF_RESKEY_CRM_meta_{name.Replace('-', '_')}");
}
