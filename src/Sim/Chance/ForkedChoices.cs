using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Switches from one source of random choices to the next, so that a run follows one seed, or a recording, up to some
/// event and another seed from there.
/// </summary>
/// <remarks>
/// A stream is the numbered sequence of choices of one part of the simulator. Each stream is opened in the current
/// source and in all later ones, so that it keeps its number after a fork. It is not opened in the earlier sources,
/// because such a source may be a recording, which lacks the streams that only the new seed needs.
/// </remarks>
internal sealed class ForkedChoices(IReadOnlyList<IChoices> sources) : IChoices
{
    private int _current;

    /// <summary>From now on the next source decides.</summary>
    public void Fork() => _current++;

    public int Open(string domain, string owner)
    {
        var stream = 0;
        for (var i = _current; i < sources.Count; i++) stream = sources[i].Open(domain, owner);
        return stream;
    }

    public long Choose(int stream, long count) => sources[_current].Choose(stream, count);
}
