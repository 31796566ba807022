namespace Ocf.StandIns;

/// <summary>The agent that calls a stand-in, from its environment. All is null for any other caller.</summary>
internal sealed class AgentCaller(Func<string, string?> variable)
{
    public string? Resource => variable("OCF_RESOURCE_INSTANCE");

    public string? Node => Meta("on_node");

    public string? Action => Meta("name");

    public string? Meta(string name) => variable($"OCF_RESKEY_CRM_meta_{name.Replace('-', '_')}");
}
