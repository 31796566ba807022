using System.Text;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>The verbs of the reference storage. The storage starts anew for each request.</summary>
public sealed class GuardedLogTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("set-group db 9", "ok group=db generation=9 denied=a")]
    [InlineData("set-generation db 8", "ok group=db generation=8 denied=a")]
    [InlineData("allow db 7 a b", "ok group=db generation=7 denied=")]
    [InlineData("deny db 7 a b", "ok group=db generation=7 denied=a,b")]
    [InlineData("write db 8 b some text", "ok group=db generation=8 denied=a")]
    public async Task Each_verb_can_be_repeated_and_is_refused_with_an_old_token(string request, string answer)
    {
        Assert.Equal(answer, await AskAsync("set-group db 5", "deny db 7 a", request));
        Assert.Equal(answer, await AskAsync(request, "query"));
        Assert.EndsWith("is older than generation 10", await AskAsync("set-generation db 10", request));
    }

    [Theory]
    [InlineData("write db 9 a text")]
    [InlineData("set-group web 9")]
    [InlineData("deny db 9")]
    [InlineData("erase db 9")]
    [InlineData("set-generation db -1")]
    [InlineData("")]
    public async Task A_refused_request_changes_nothing(string request)
    {
        Assert.StartsWith("refused: ", await AskAsync("set-group db 5", "deny db 7 a", request));
        Assert.Equal("ok group=db generation=7 denied=a", await AskAsync("query"));
    }

    [Fact]
    public async Task Tokens_may_wrap_around()
    {
        Assert.StartsWith("ok", await AskAsync($"set-group db {ulong.MaxValue}", "set-generation db 1"));
        Assert.StartsWith("refused", await AskAsync($"write db {ulong.MaxValue} a text"));
    }

    [Fact]
    public async Task A_torn_line_is_cut_and_another_file_is_left_alone()
    {
        File.WriteAllText(_folder.At("log"), "set-group db 5\nset-generation db 9");
        await AskAsync("write db 5 a text");
        Assert.Equal("set-group db 5\nwrite db 5 a text\n", File.ReadAllText(_folder.At("log")));
        File.WriteAllText(_folder.At("log"), "a letter");
        await Assert.ThrowsAsync<IOException>(() => AskAsync("query"));
    }

    private async Task<string> AskAsync(params string[] requests)
    {
        var answer = "";
        foreach (var request in requests)
        {
            using var log = new GuardedLog(_folder.At("log"));
            await log.RecoverAsync();
            answer = log.HandleRequest(Encoding.UTF8.GetBytes(request));
        }

        return answer;
    }
}
