namespace Ocf.Tests;

/// <summary>Calls that race, and what must hold whichever wins.</summary>
/// <param name="Outcomes">All that it reports by <see cref="Stage.Saw"/>.</param>
internal sealed record Scene(string Name, Func<Stage, Task> Play, params string[] Outcomes)
{
    public static IReadOnlyList<Scene> All =>
        [.. LockScenes.All, .. StateScenes.All, .. GroupScenes.All, .. MailboxScenes.All];

    public bool HasNode { get; init; } = true;

    /// <summary>The test for Coyote. Its types are the runtime's, because another assembly calls it.</summary>
    /// <param name="name">That of a scene, or of one of the <see cref="Escapes"/>.</param>
    /// <param name="planted">Empty for the sound product.</param>
    /// <param name="onOutcome">See <see cref="Stage.Saw"/>.</param>
    /// <param name="onEnd">Is given the fingerprint of each iteration that holds.</param>
    public static Action Prepare(string name, string planted, Action<string> onOutcome, Action<long> onEnd)
    {
        var scene = All.SingleOrDefault(each => each.Name == name)
            ?? new Scene(name, _ => Escapes.All[name]()) { HasNode = false };
        return () =>
        {
            var iteration = new Iteration(planted);
            iteration.Begin();
            new Stage(iteration, onOutcome).Play(scene.Play, scene.HasNode);
            onEnd(iteration.Fingerprint);
        };
    }
}
