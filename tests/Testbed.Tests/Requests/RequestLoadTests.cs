using Ocf.TestbedCli;

namespace Ocf.Tests.Requests;

public sealed class RequestLoadTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-load-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Each_question_is_answered_and_none_before_it_was_due()
    {
        const int questions = 200;
        var socket = Path.Combine(_folder.FullName, "echo");
        new Thread(() => EchoServer.Run(socket)) { IsBackground = true }.Start();
        Assert.True(SpinWait.SpinUntil(() => File.Exists(socket), TimeSpan.FromMinutes(5)));
        using var load = new RequestLoad(socket, 10, new byte[64]);
        var gap = TimeSpan.FromMilliseconds(0.5);
        var row = RequestMeasurement.Measure("an echo", 1, () => load.Measure(questions, gap));
        Assert.InRange(row.Rate, 0, (long)(1 / gap.TotalSeconds) + 20);
        Assert.True(TimeSpan.Zero < row.Median && row.Median <= row.Percentile99 && row.Percentile99 <= row.Worst);
    }
}
