using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// The boot notes of a simulated machine: records that survive a restart of the daemon, but not the next boot.
/// </summary>
internal sealed class SimBootNotes : IBootNotes
{
    private readonly List<Record> _records = [];
    private int _boot;

    public IReadOnlyList<Record> Recovered => [.. _records];

    /// <summary>Forgets the notes of any other boot.</summary>
    public SimBootNotes ForBoot(int boot)
    {
        if (boot != _boot) _records.Clear();
        _boot = boot;
        return this;
    }

    public void Write(BootNote note)
    {
        if (note.IsWhole) _records.Clear();
        _records.AddRange(note.Records);
    }
}
