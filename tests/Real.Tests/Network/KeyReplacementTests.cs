using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Two nodes replace the key of their cluster, and their session goes on.</summary>
public sealed class KeyReplacementTests
{
    private readonly Wire _wire = new(2);

    public KeyReplacementTests()
    {
        _wire.Channels[0] = _wire.Open(0, Wire.Key(1));
        _wire.Channels[1] = _wire.Open(1, Wire.Key(1));
        _wire.Connect();
    }

    [Fact]
    public void No_packet_is_lost_while_the_nodes_replace_the_key_one_after_the_other()
    {
        foreach (var next in (ClusterKey[])[Wire.Key(2) with { Former = Wire.Key(1) }, Wire.Key(2)])
        foreach (var step in (Action<SecureChannel>[])[end => end.PrepareFor(next), end => end.ReplaceKey(next)])
        foreach (var channel in _wire.Channels)
        {
            step(channel);
            AssertBothHear();
        }

        _wire.Channels[1].ReplaceKey(Wire.Key(1));
        _wire.Arrived.Clear();
        _wire.Send(1, 0, "with the old key");
        _wire.Settle();
        Assert.Empty(_wire.Arrived);
    }

    [Fact]
    public void A_node_that_has_missed_the_end_of_the_former_key_goes_over_to_the_new_one()
    {
        _wire.Channels[0].ReplaceKey(Wire.Key(2));
        _wire.Channels[1].ReplaceKey(Wire.Key(2) with { Former = Wire.Key(1) });
        Thread.Sleep(25); // A node greets its peer every 20 ms at most.
        _wire.Send(1, 0, "with the old key");
        _wire.Settle();
        AssertBothHear();
    }

    private void AssertBothHear()
    {
        _wire.Arrived.Clear();
        _wire.Send(0, 1, "a");
        _wire.Send(1, 0, "b");
        _wire.Settle();
        Assert.Equal([(1, 0, "a"), (0, 1, "b")], _wire.Arrived);
    }
}
