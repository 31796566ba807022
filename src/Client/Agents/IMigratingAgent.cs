namespace Ocf.Client;

/// <summary>A <see cref="ResourceAgent"/> whose resource moves while it runs (<c>allow-migrate</c>).</summary>
public interface IMigratingAgent
{
    /// <summary>Runs first, on the node that has the resource. Ends when the resource has left.</summary>
    Task MigrateToAsync(AgentContext context, string target);

    /// <summary>Runs second, on the other node. Ends when the resource runs there.</summary>
    Task MigrateFromAsync(AgentContext context, string source);
}
