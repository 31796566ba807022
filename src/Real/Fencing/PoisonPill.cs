using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Asks a disk that the nodes share. A disk may be silent for ever, so nobody waits for it longer than the call allows.
/// </summary>
internal sealed class PoisonPill(SentenceFile disk)
{
    /// <summary>Requests that the disk has yet to end; while there are more, none is made.</summary>
    private const int MaxUnderWay = 8;

    private int _underWay;

    public async Task<PowerReply> AskAsync(PowerCall call)
    {
        if (Interlocked.Increment(ref _underWay) > MaxUnderWay)
        {
            Interlocked.Decrement(ref _underWay);
            return new PowerReply(call.Id, PowerOutcome.Unknown, "the disk has not ended earlier requests");
        }

        try
        {
            return await Task.Run(() => Do(call)).WaitAsync(call.Timeout).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            return new PowerReply(call.Id, PowerOutcome.Unknown, "the disk did not answer in time");
        }
    }

    private PowerReply Do(PowerCall call)
    {
        try
        {
            if (call.Action == PowerAction.Condemn)
                return new PowerReply(call.Id, PowerOutcome.Off, "") { Reader = disk.Condemn(call.Target, call.Life) };
            var (reader, sentence) = disk.ReadSentence(call.Target, call.Life);
            return new PowerReply(call.Id, PowerOutcome.On, "") { Life = sentence, Reader = reader };
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return new PowerReply(call.Id, PowerOutcome.Failed, fault.Message);
        }
        finally
        {
            Interlocked.Decrement(ref _underWay);
        }
    }
}
