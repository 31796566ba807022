namespace Ocf.Real;

/// <summary>
/// Tests that two resources of one agent can run side by side, which LSB scripts cannot do (paper 4.4.4). The test is
/// skipped if their parameters would make them the same resource.
/// </summary>
internal static class CoexistenceRule
{
    private const string Id = "two-at-once";
    private const string Text = "Two resources run at once, and end apart";

    /// <param name="other">The parameters in which the second resource differs.</param>
    public static async Task RunAsync(
        Trial trial, TestedInstance first, IReadOnlyList<KeyValuePair<string, string>> other)
    {
        if (trial.IsService)
        {
            trial.Note(Id, Text, RuleVerdict.Skipped, "a service of the system is there once");
            return;
        }

        var second = new TestedInstance(first.Name + "-2", Merged(first.Parameters, other));
        // The name of the first parameter of each unique group whose values are the same in both resources.
        var same = trial.Description.Parameters
            .Where(each => each.UniqueGroup != "" && IsGiven(first, each.Name))
            .GroupBy(each => each.UniqueGroup)
            .Where(group => group.All(each => ValueOf(first, each.Name) == ValueOf(second, each.Name)))
            .Select(group => group.First().Name)
            .ToArray();
        if (same.Length > 0)
        {
            var needed = string.Join(' ', same.Select(name => $"--other {name}=VALUE"));
            trial.Note(Id, Text, RuleVerdict.Skipped, $"they cannot have the same {same[0]}; try {needed}");
            return;
        }

        if (other.Count == 0 && first.Parameters.Count > 0)
        {
            // Few agents declare all parameters that must be unique. Two databases need two folders, for example.
            const string why = "with the same parameters they may be one resource; try --other NAME=VALUE";
            trial.Note(Id, Text, RuleVerdict.Skipped, why);
            return;
        }

        // Stop the second resource first, to detect a stop that ends both.
        await trial.RunAsync(first, Step.Start);
        await trial.HoldsAsync(Id, Text, second, Step.Start, Step.FindRunning, Step.Stop, Step.FindStopped);
        await trial.HoldsAsync(
            "one-left", "The first one has not noticed the second", first, Step.FindRunning, Step.Stop,
            Step.FindStopped);
    }

    private static KeyValuePair<string, string>[] Merged(
        IReadOnlyList<KeyValuePair<string, string>> parameters, IReadOnlyList<KeyValuePair<string, string>> other) =>
        [.. parameters.Where(each => !other.Any(instead => instead.Key == each.Key)), .. other];

    private static bool IsGiven(TestedInstance resource, string name) => ValueOf(resource, name) is not null;

    private static string? ValueOf(TestedInstance resource, string name) =>
        resource.Parameters.Where(each => each.Key == name).Select(each => each.Value).FirstOrDefault();
}
