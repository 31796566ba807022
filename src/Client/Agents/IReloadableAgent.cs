namespace Ocf.Client;

/// <summary>A <see cref="ResourceAgent"/> that can change parameters while its resource runs.</summary>
public interface IReloadableAgent
{
    /// <summary>Applies the reloadable parameters. If that fails, the cluster restarts the resource.</summary>
    Task ReloadAsync(AgentContext context);
}
