namespace Ocf.Scenarios;

/// <summary>
/// The only source of nondeterminism in a simulated run: every random decision of the simulated world is made here. The
/// choices can come from a seed, a recorded run, a shrinker or a systematic explorer.
/// </summary>
public interface IChoices
{
    /// <summary>
    /// Opens the stream of choices for one purpose, such as the latency of one link. Streams are independent, so a
    /// fault that is added to a scenario, or removed by a shrinker, does not change what the other streams draw.
    /// </summary>
    int Open(string domain, string owner);

    /// <summary>Returns the stream's next choice: a number from 0 to <paramref name="count"/> - 1.</summary>
    long Choose(int stream, long count);
}
