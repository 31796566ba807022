using Ocf.Client;

namespace Ocf.Samples;

/// <summary>A whole resource agent. Its resource is a file that tells other programs the role of their node.</summary>
internal sealed class RoleFileAgent()
    : ResourceAgent("A file with the role of this node", Place, Score),
        IPromotableAgent, IReloadableAgent, INotifiedAgent, IMigratingAgent
{
    private static readonly ResourceParameter Place = new("file", "Where the role is written", IsUnique: true);
    private static readonly ResourceParameter Score = new("score", "The promotion score", "5", IsReloadable: true);

    public static Task<int> Main(string[] arguments) => new RoleFileAgent().RunAsync(arguments);

    public Task PromoteAsync(AgentContext context) => File.WriteAllTextAsync(context[Place], "primary");

    public Task DemoteAsync(AgentContext context) => StartAsync(context);

    public Task<int> ScoreAsync(AgentContext context) => int.TryParse(context[Score], out var score)
        ? Task.FromResult(score)
        : throw new AgentException(AgentError.NotConfigured, "'score' is a whole number");

    public Task ReloadAsync(AgentContext context) => ValidateAsync(context);

    // What an agent prints is shown by 'ocf resource trace --follow'.
    public Task NotifyAsync(AgentContext context, PeerChange change) => Console.Out.WriteLineAsync(
        $"{(change.IsBefore ? "before" : "after")} {change.Action} on {string.Join(' ', change.Nodes)}, "
        + $"led by {string.Join(' ', context.PromotedNodes)}");

    public Task MigrateToAsync(AgentContext context, string target)
    {
        Console.WriteLine($"to {target}");
        return StopAsync(context);
    }

    public Task MigrateFromAsync(AgentContext context, string source)
    {
        Console.WriteLine($"from {source}");
        return StartAsync(context);
    }

    protected override Task ValidateAsync(AgentContext context) => ScoreAsync(context);

    protected override Task StartAsync(AgentContext context) => File.WriteAllTextAsync(context[Place], "standby");

    protected override Task StopAsync(AgentContext context)
    {
        if (File.Exists(context[Place])) File.Delete(context[Place]);
        return Task.CompletedTask;
    }

    protected override async Task<InstanceState> MonitorAsync(AgentContext context)
    {
        if (!File.Exists(context[Place])) return InstanceState.Stopped;
        return await File.ReadAllTextAsync(context[Place], context.TimedOut) switch
        {
            "standby" => InstanceState.Running,
            "primary" => InstanceState.Promoted,
            var other => throw new InvalidDataException($"'{other}' is no role"),
        };
    }
}
