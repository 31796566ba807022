using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Tests that the agent rejects a resource that lacks a required parameter, instead of half starting it. Each required
/// parameter without a default is left out in turn.
/// </summary>
internal static class ParameterRules
{
    public static async Task RunAsync(Trial trial, TestedInstance resource)
    {
        var action = trial.Description.Offers("validate-all") ? "validate-all" : "start";
        foreach (var parameter in trial.Description.Parameters)
        {
            if (!parameter.IsRequired || parameter.Default is not (null or "")) continue;
            var incomplete = resource with
            {
                Parameters = [.. resource.Parameters.Where(each => each.Key != parameter.Name)],
            };
            await trial.CheckRuleAsync(
                $"without-{parameter.Name}", $"It refuses to do without {parameter.Name}", incomplete,
                new Step(action, AgentVerdict.InvalidHere, AgentVerdict.NotConfigured));
        }
    }
}
