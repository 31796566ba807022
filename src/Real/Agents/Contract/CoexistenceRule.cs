namespace Ocf.Real;

/// <summary>
/// Tests that two resources of one agent can run side by side, which LSB scripts cannot do (paper 4.4.4). The test is
/// skipped if their parameters would make them the same resource.
/// </summary>
internal static class CoexistenceRule
{
    private const string RuleId = "two-at-once";
    private const string RuleText = "Two resources run at once, and end apart";

    /// <param name="overrides">The parameters in which the second resource differs.</param>
    public static async Task RunAsync(
        Trial trial, TestedInstance first, IReadOnlyList<KeyValuePair<string, string>> overrides)
    {
        if (trial.IsService)
        {
            // A system service, such as a systemd unit, exists only once on a machine.
            trial.ReportRule(RuleId, RuleText, RuleVerdict.Skipped, "a service of the system is there once");
            return;
        }

        var second = new TestedInstance(first.Name + "-2", ApplyOverrides(first.Parameters, overrides));
        // An agent declares which parameters must be unique, in groups: two resources must differ in at least one
        // parameter of each group. Find the groups in which they do not, and name the first parameter of each.
        var clashingNames = trial.Description.Parameters
            .Where(each => each.UniqueGroup != "" && HasParameter(first, each.Name))
            .GroupBy(each => each.UniqueGroup)
            .Where(group => group.All(each => GetParameter(first, each.Name) == GetParameter(second, each.Name)))
            .Select(group => group.First().Name)
            .ToArray();
        if (clashingNames.Length > 0)
        {
            var suggestedOptions = string.Join(' ', clashingNames.Select(name => $"--other {name}=VALUE"));
            trial.ReportRule(RuleId, RuleText, RuleVerdict.Skipped,
                $"they cannot have the same {clashingNames[0]}; try {suggestedOptions}");
            return;
        }

        if (overrides.Count == 0 && first.Parameters.Count > 0)
        {
            // Few agents declare all parameters that must be unique. Two databases need two folders, for example.
            const string why = "with the same parameters they may be one resource; try --other NAME=VALUE";
            trial.ReportRule(RuleId, RuleText, RuleVerdict.Skipped, why);
            return;
        }

        // Start the first resource, and then start and stop the second. The first must still run afterwards, which
        // detects an agent whose stop ends both.
        await trial.RunAsync(first, Step.Start);
        await trial.CheckRuleAsync(
            RuleId, RuleText, second, Step.Start, Step.ExpectRunning, Step.Stop, Step.ExpectStopped);
        await trial.CheckRuleAsync(
            "one-left", "The first one has not noticed the second", first, Step.ExpectRunning, Step.Stop,
            Step.ExpectStopped);
    }

    private static KeyValuePair<string, string>[] ApplyOverrides(
        IReadOnlyList<KeyValuePair<string, string>> parameters,
        IReadOnlyList<KeyValuePair<string, string>> overrides) =>
        [.. parameters.Where(each => !overrides.Any(replacement => replacement.Key == each.Key)), .. overrides];

    private static bool HasParameter(TestedInstance resource, string name) => GetParameter(resource, name) is not null;

    private static string? GetParameter(TestedInstance resource, string name) =>
        resource.Parameters.Where(each => each.Key == name).Select(each => each.Value).FirstOrDefault();
}
