namespace Ocf.Tests;

/// <summary>How a resource is watched and run, as a cluster file says it.</summary>
public sealed class ResourceOptionsTests
{
    [Theory]
    [InlineData("watch: {jitter: 10s}", "'jitter' must be shorter than the interval of every monitor")]
    [InlineData("watch: {jitter: 2s, monitors: [{interval: 1s}]}", "'jitter' must be shorter")]
    [InlineData("watch: {heartbeat-warning: 2s}", "'heartbeat-warning' needs a longer 'heartbeat-timeout'")]
    [InlineData("watch: {heartbeat-timeout: 1ms}", "'heartbeat-timeout' is at least 100ms")]
    [InlineData("watch: {heartbeat-timeout: 1s, reports: false}", "a heartbeat is a report")]
    [InlineData("watch: {pid-file: app.pid}", "'pid-file' must be a path that begins with '/'")]
    [InlineData("watch: {cgroup: nginx.service}", "'cgroup' must be a path that begins with '/'")]
    [InlineData("watch: {port: 70000}", "'port'")]
    [InlineData("process: {at-once: 0}", "'at-once'")]
    [InlineData("watch: {failures: 3, out-of: 2}", "'out-of'")]
    [InlineData("watch: {monitors: [{depth: 10}]}", "'interval'")]
    [InlineData("process: {limits: {nofile: many}}", "'nofile' is a whole number, or unlimited")]
    [InlineData("process: {limits: {nofiles: 5}}", "Did you mean 'nofile'?")]
    public void What_cannot_work_is_an_error(string option, string error) => Assert.Contains(
        error,
        Sample.ErrorOf(Sample.Text().Replace(
            "resources:", $"resources:\n    - {{id: app, agent: \"ocf:heartbeat:Dummy\", {option}}}")));

    /// <summary>A node that starts alone would wait for the locks for ever, and run nothing.</summary>
    [Theory]
    [InlineData("true", "stop_start")]
    [InlineData("false", "stop_only")]
    public void Locks_are_refused_where_quorum_is_ignored(string locks, string policy) => Assert.Contains(
        "need quorum",
        Sample.ErrorOf(Sample.Text(cluster: $"properties: {{no-quorum-policy: ignore, shutdown-lock: {locks}}}")
            .Replace("id: vip,", $"id: vip, meta: {{multiple-active: {policy}}},")));

    [Theory]
    [InlineData("systemd:app")]
    [InlineData("lsb:app")]
    public void A_service_of_the_system_gets_no_user(string agent) => Assert.Contains(
        "remove 'user'",
        Sample.ErrorOf(Sample.Text().Replace(
            "resources:", $"resources:\n    - {{id: app, agent: \"{agent}\", process: {{user: app}}}}")));
}
