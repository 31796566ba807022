using System.Net;
using System.Net.Sockets;
using CsCheck;
using Microsoft.Extensions.Time.Testing;
using Ocf.Monitor;

namespace Ocf.Tests;

/// <summary>The parts of RFC 2741 that snmpd does not exercise, and invalid input.</summary>
public sealed class AgentXTests
{
    /// <summary>The entry of the table below, after the prefix 1.3.6.1.4.</summary>
    private const string Entry = "00000001 00007ED9 000007D2 00000001 00000004 00000001";

    private static readonly MibView View = new(
        [MibTable.CreateBuilder<long>(4, "", [3, 1, 2], "").Index("", row => row, "").Number("", row => row * 16, "")
            .Build()]);

    [Theory]
    [InlineData($"01051000 00000009 00000008 00000007 00000028 08040000 {Entry} 00000002 00000003 00000000")]
    [InlineData("01050000 09000000 08000000 07000000 28000000 08040000 "
        + "01000000 D97E0000 D2070000 01000000 04000000 01000000 02000000 03000000 00000000")]
    public async Task Both_byte_orders_are_read(string request)
    {
        var pdu = await Pdu.ReadAsync(new MemoryStream(Bytes(request)), default);
        Assert.Equal((9u, 8u, 7u), (pdu.Session, pdu.Transaction, pdu.Packet));
        Assert.Equal(Bytes($"00000000 00000000 {Value(3)}"), Answer(pdu));
    }

    [Fact]
    public void GetBulk_interleaves_its_repeaters_and_obeys_both_ends_of_a_range()
    {
        var request = $"0001FFFF {Name(2)} 00000000 {Name(1, include: 1)} {Name(3)} {Name(2)} 00000000";
        var (end2, end3) = ($"00820000 {Name(2)}", $"00820000 {Name(3)}");
        Assert.Equal(
            Bytes($"00000000 00000000 {Value(3)} {Value(1)} {Value(3)} {Value(2)} {end3} {end2} {end3}"),
            Answer(new(PduType.GetBulk, 0x10, 0, 0, 0, Bytes(request))));
    }

    [Fact]
    public void A_long_response_to_GetBulk_is_cut() => Assert.InRange(
        Answer(new(PduType.GetBulk, 0x10, 0, 0, 0, [0, 0, 255, 255, .. new byte[80_000]])).Length, 60_000, 60_100);

    [Theory]
    [InlineData(5, 0x10, "02000000 00000001", "010A")]
    [InlineData(6, 0x10, "81000000", "010A")]
    [InlineData(5, 0x18, "FFFFFFFF", "010A")]
    [InlineData(5, 0x18, "00000001 61000000", "0106")]
    [InlineData(99, 0x10, "", "010A")]
    public void An_invalid_request_gets_an_error(byte type, byte flags, string payload, string error) =>
        Assert.Equal(Bytes($"00000000 {error} 0000"), Answer(new((PduType)type, flags, 0, 0, 0, Bytes(payload))));

    [Fact]
    public void Any_payload_gets_a_response() =>
        Gen.Select(Gen.Byte[5, 8], Gen.Byte, Gen.Byte[0, 3].Array[0, 40]).Sample(
            (type, flags, payload) => Answer(new((PduType)type, flags, 0, 0, 0, payload)).Length >= 8, iter: 2000);

    [Theory]
    [InlineData("48545450 2F312E31 20343030 20426164 20526571", "does not speak AgentX")]
    [InlineData("01121000 00000000 00000000 00000001 FFFFFFFC", "4294967292 bytes")]
    [InlineData("01121000 00000000 00000000 00000001 00000000", "ends within a field")]
    [InlineData("01120000 00000000 00000000 01000000 08000000 00000000 00010000", "the session with AgentX error 256")]
    [InlineData("01021000 00000000 00000000 00000001 00000004 05000000", "has closed the session")]
    [InlineData("01121000 0000", "does not answer")]
    public async Task A_broken_master_is_reported(string reply, string message)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var (time, observer) = (new FakeTimeProvider(), new FakeObserver(Snapshot.None));
        await using var subagent = new RunningSubagent($"tcp:{listener.LocalEndpoint}", observer, time: time);
        using var master = await listener.AcceptTcpClientAsync();
        Assert.Equal(PduType.Open, (await Pdu.ReadAsync(master.GetStream(), default)).Type);
        await master.GetStream().WriteAsync(Bytes(reply));
        if (Bytes(reply).Length < 20) time.Advance(TimeSpan.FromMinutes(1));
        await subagent.LoggedAsync(message);
    }

    [Theory]
    [InlineData("/run/a:b", "/run/a:b"), InlineData("unix:/run/a", "/run/a"), InlineData("./a", "./a")]
    [InlineData("TCP:localhost:705", "127.0.0.1:705"), InlineData("tcp6:[::1]:705", "[::1]:705")]
    public void Addresses_are_those_of_snmpd(string text, string expected) =>
        Assert.Equal(expected, $"{MasterAddress.Parse(text, isInsecure: false).EndPoint}");

    [Theory]
    [InlineData("", "takes a path"), InlineData("705", "takes a path"), InlineData("tcp:127.0.0.1", "tcp:IP:PORT")]
    [InlineData("udp:127.0.0.1:161", "tcp:IP:PORT"), InlineData("tcp:192.0.2.1:705", "--insecure")]
    public void Other_addresses_are_refused(string text, string message) =>
        Assert.Contains(message, Assert.Throws<MonitorFailure>(() => MasterAddress.Parse(text, false)).Message);

    private static string Name(int row, int include = 0) => $"0804{include:X2}00 {Entry} 00000002 {row:X8}";

    private static string Value(int row) => $"00420000 {Name(row)} {row * 16:X8}";

    private static byte[] Bytes(string hex) => Convert.FromHexString(hex.Replace(" ", ""));

    private static byte[] Answer(Pdu request) =>
        Responder.Answer(request, View)?.ToPdu(PduType.Response, 0, 0, 0)[20..].ToArray() ?? [];
}
