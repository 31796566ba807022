using System.Net.ServerSentEvents;
using System.Text.Json.Nodes;
using Ocf.Monitor;
using Ocf.Monitoring;

namespace Ocf.Tests;

public sealed class EventsRouteTests : ServedApi
{
    [Fact]
    public async Task A_reader_begins_now_and_resumes_where_it_was()
    {
        Add(2);
        var stream = await OpenAsync("events");
        Add(3);
        var first = await ReadAsync(stream, 1);
        Assert.Equal("change 3", Summary(first));
        var rest = await ReadAsync(await OpenAsync("events?after=0", first[0].EventId), 2);
        Assert.Equal("change 4, change 5", Summary(rest));
    }

    [Theory, InlineData("2-1234"), InlineData("99-1234"), InlineData("99")]
    public async Task An_id_of_another_feed_gives_a_gap(string id)
    {
        Add(3);
        Assert.Equal("gap 0, change 1", Summary(await ReadAsync(await OpenAsync("events", id), 2)));
    }

    [Fact]
    public async Task Lost_events_are_counted()
    {
        Add(ChangeFeed.Capacity + 7);
        var events = await ReadAsync(await OpenAsync("events?after=2"), 2);
        Assert.Equal("gap 7, change 8", Summary(events));
        Assert.Contains("\"count\":5,", events[0].Data);
        Assert.Equal("change 8", Summary(await ReadAsync(await OpenAsync("events", events[0].EventId), 1)));
    }

    [Fact]
    public async Task A_text_cannot_forge_an_event_and_no_value_is_served()
    {
        const string text = "a\n\nevent: gap\rdata: <b>";
        Observer.Add(Samples.Change(ChangeKind.AttributeChanged) with { Text = text, Value = "sesame" });
        var data = (await ReadAsync(await OpenAsync("events?after=0"), 1))[0].Data;
        Assert.Equal(text, (string?)JsonNode.Parse(data)?["text"]);
        Assert.DoesNotContain("sesame", data);
    }

    [Theory, InlineData(""), InlineData("-1"), InlineData("1-2-3"), InlineData("1%0A")]
    [InlineData("99999999999999999999")]
    public async Task A_malformed_id_is_refused(string id) => Assert.Equal(400, await CodeAsync($"events?after={id}"));

    [Fact]
    public async Task A_quiet_stream_has_heartbeats()
    {
        using var reader = new StreamReader(await OpenAsync("events"));
        Assert.Equal("retry: 1000", await reader.ReadLineAsync());
        Assert.Equal(("id: 0", ""), (await reader.ReadLineAsync(), await reader.ReadLineAsync()));
        await Time.FireAsync(TimeSpan.FromSeconds(15), Limit);
        Assert.Equal(": heartbeat", await reader.ReadLineAsync().WaitAsync(Limit));
    }

    [Fact]
    public async Task A_reader_that_stalls_is_disconnected()
    {
        Observer.Add(Samples.Change(ChangeKind.NodeLeft) with { Text = new string('a', 16 << 20) });
        await using var stream = await OpenAsync("events?after=0");
        await stream.ReadExactlyAsync(new byte[1000]);
        await Time.FireAsync(TimeSpan.FromSeconds(60), Limit);
        await Assert.ThrowsAnyAsync<IOException>(() => stream.CopyToAsync(Stream.Null).WaitAsync(Limit));
    }

    private void Add(int count)
    {
        for (var i = 0; i < count; i++) Observer.Add(Samples.Change(ChangeKind.NodeLeft));
    }

    private Task<Stream> OpenAsync(string route, string? id = null)
    {
        if (id is not null) Client.DefaultRequestHeaders.Add("Last-Event-ID", id);
        return Client.GetStreamAsync(route);
    }

    private static async Task<List<SseItem<string>>> ReadAsync(Stream stream, int count)
    {
        await using (stream)
            return await SseParser.Create(stream).EnumerateAsync().Take(count).ToListAsync().AsTask().WaitAsync(Limit);
    }

    private static string Summary(List<SseItem<string>> events) =>
        string.Join(", ", events.Select(each => $"{each.EventType} {JsonNode.Parse(each.Data)?["sequence"]}"));
}
