using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Replays the choices of a recorded run. If the run asks for a different choice than the recorded one did, it has
/// diverged and is stopped, because the rest of the recording no longer applies.
/// </summary>
/// <param name="afterwards">
/// Supplies choices beyond the end of the recording, so that the run can continue; null to treat that as divergence.
/// </param>
public sealed class ReplayedChoices(ChoiceRecording recording, IChoices? afterwards = null) : IChoices
{
    private readonly List<StreamCursor> _streams = [];

    /// <summary>Throws if the replay ended earlier than the recorded run, leaving choices unused.</summary>
    public void Finish()
    {
        if (_streams.Count < recording.Streams.Count)
            throw new DivergedException($"{recording.Streams[_streams.Count].Name} is not opened");
        foreach (var stream in _streams)
            if (!stream.IsAtEnd)
                throw new DivergedException($"{stream.Name} has choices left after number {stream.ChoicesRead}");
    }

    public int Open(string domain, string owner)
    {
        var name = $"{domain}/{owner}";
        var index = _streams.Count;
        // Open every stream in the fallback too, because a recorded stream may run out and then continues there.
        var fallbackStream = afterwards?.Open(domain, owner);
        if (index >= recording.Streams.Count && fallbackStream is { } opened) return opened;
        if (index == recording.Streams.Count) throw new DivergedException($"{name} is not in the recording");
        var stream = recording.Streams[index];
        if (stream.Name != name) throw new DivergedException($"{name} is opened where {stream.Name} was");
        _streams.Add(new StreamCursor(stream));
        return index;
    }

    public long Choose(int stream, long count)
    {
        if (afterwards is not null && IsBeyondRecording(stream)) return afterwards.Choose(stream, count);
        return _streams[stream].ReadChoice(count);
    }

    private bool IsBeyondRecording(int stream) => stream >= _streams.Count || _streams[stream].IsAtEnd;

    /// <summary>Decodes the recorded choices of one stream in order.</summary>
    private sealed class StreamCursor(ChoiceRecording.Stream stream)
    {
        private int _position;
        private long _recordedAlternativeCount;

        public string Name => stream.Name;

        public long ChoicesRead { get; private set; }

        public bool IsAtEnd => _position == stream.Bytes.WrittenCount;

        /// <summary>Returns the next recorded choice among <paramref name="count"/> alternatives.</summary>
        public long ReadChoice(long count)
        {
            if (IsAtEnd) throw new DivergedException($"{Name} wants more than the {ChoicesRead} choices that it made");
            // The lowest bit says whether a new number of alternatives follows, and the other bits are the choice.
            var encoded = ReadVarint();
            if ((encoded & 1) != 0) _recordedAlternativeCount = (long)ReadVarint();
            if (_recordedAlternativeCount != count)
                throw new DivergedException(
                    $"{Name} chooses among {count} where it had {_recordedAlternativeCount}, number {ChoicesRead}");
            var choice = (long)(encoded >> 1);
            if (choice >= count)
                throw new DivergedException($"{Name} has {choice} of {count} recorded, number {ChoicesRead}");
            ChoicesRead++;
            return choice;
        }

        /// <summary>Reads seven bits per byte, lowest first. A byte's top bit says that another byte follows.</summary>
        private ulong ReadVarint()
        {
            var bytes = stream.Bytes.WrittenSpan;
            ulong value = 0;
            for (var shift = 0; shift < 64 && !IsAtEnd; shift += 7)
            {
                var part = bytes[_position++];
                value |= (ulong)(part & 0x7f) << shift;
                if (part < 0x80) return value;
            }

            throw new DivergedException($"{Name} has half a choice recorded, number {ChoicesRead}");
        }
    }
}

/// <summary>Thrown when a replayed run diverges from the recorded one.</summary>
public sealed class DivergedException(string where) : Exception($"this is not the recorded run: {where}");
