using System.CommandLine;
using System.Net;
using Ocf.Client;
using Ocf.Monitor;

namespace Ocf.Grpc;

/// <summary>The entry point of <c>ocf-grpc</c>, which parses the command line and runs the gateway.</summary>
internal static class Program
{
    private const int DefaultClientSeconds = 20, DefaultNodeSeconds = 10, DefaultRequestSeconds = 30;
    private const int MinSeconds = 5, MaxSeconds = 3600;

    private static readonly Option<string> Listen = new("--listen")
    {
        HelpName = "ADDRESS:PORT|PATH",
        Description = "A TCP address, which needs --tls-cert and --clients, or a Unix socket to make",
        Required = true,
    };

    private static readonly Option<string?>
        Node = CreateOption<string?>("--socket", "PATH", "The node's control socket (default: the one in /run/ocf)"),
        Certificate =
            CreateOption<string?>("--tls-cert", "FILE", "The gateway's PEM certificate, followed by its chain"),
        Key = CreateOption<string?>("--tls-key", "FILE", "Its PEM key, unless that is in the same file"),
        Clients =
            CreateOption<string?>("--clients", "DIR", "Has each client's certificate as read|use|administer/NAME.crt");

    private static readonly Option<int?> ClientTimeout = CreateOption<int?>(
        "--client-timeout", "SECONDS",
        $"A TCP client that is silent so long is dead (default: {DefaultClientSeconds})");

    private static readonly Option<int?> NodeTimeout = CreateOption<int?>(
        "--node-timeout", "SECONDS", $"Holds are lost when the node is frozen so long (default: {DefaultNodeSeconds})");

    private static readonly Option<int?> RequestTimeout = CreateOption<int?>(
        "--request-timeout", "SECONDS", $"The limit of a read or change (default: {DefaultRequestSeconds})");

    private static async Task<int> Main(string[] args)
    {
        var command = new RootCommand("Serve the requests of this machine's node over gRPC")
        {
            Listen, Node, Certificate, Key, Clients, ClientTimeout, NodeTimeout, RequestTimeout,
        };
        command.SetAction((parsed, stop) =>
            Gateway.RunAsync(parsed.GetRequiredValue(Listen), ParseTls(parsed), ParseNodeOptions(parsed), stop));
        try
        {
            var parsed = command.Parse(args);
            if (parsed.Errors is [var error, ..]) throw new GatewayFailure($"{error.Message}\nTry 'ocf-grpc --help'.");
            return await parsed.InvokeAsync(new InvocationConfiguration
            {
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = TimeSpan.FromSeconds(30),
            });
        }
        catch (GatewayFailure failure)
        {
            await Console.Error.WriteLineAsync($"ocf-grpc: {failure.Message}");
            return failure.ExitCode;
        }
    }

    /// <summary>Returns the TLS listener for a TCP address, or null if <c>--listen</c> names a Unix socket.</summary>
    private static TlsListener? ParseTls(ParseResult parsed)
    {
        var listen = parsed.GetRequiredValue(Listen);
        var isSocketPath = listen.Contains('/') || (!listen.Contains(':') && !IPEndPoint.TryParse(listen, out _));
        if (isSocketPath)
        {
            Option[] tcpOnlyOptions = [Certificate, Key, Clients, ClientTimeout];
            var misplacedOption = Array.Find(tcpOnlyOptions, option => parsed.GetResult(option) is not null);
            if (misplacedOption is null) return null;
            throw new GatewayFailure($"{misplacedOption.Name} needs --listen ADDRESS:PORT, but '{listen}' is a path");
        }

        var arguments = new ListenerArguments(message => new GatewayFailure(message));
        var address = arguments.ParseAddress(listen, examplePort: 5417);
        var timeout = ParseSeconds(parsed, ClientTimeout, DefaultClientSeconds);
        var certificate = arguments.LoadCertificate(parsed.GetValue(Certificate), parsed.GetValue(Key));
        if (certificate is null || parsed.GetValue(Clients) is not { } folder)
            throw new GatewayFailure($"--listen {listen} needs --tls-cert and --clients: TCP always has mutual TLS");
        if (ClientCertificates.GetValidityError(certificate.TargetCertificate) is { } validityError)
            throw new GatewayFailure($"{parsed.GetValue(Certificate)}: {validityError}; renew it, or set the clock");
        var clients = new ClientCertificates(folder);
        if (clients.Problems.Count > 0) throw new GatewayFailure(string.Join('\n', clients.Problems));
        return new TlsListener(address, certificate, clients, timeout);
    }

    private static ClusterOptions ParseNodeOptions(ParseResult parsed) => new()
    {
        Socket = parsed.GetValue(Node),
        RequestTimeout = ParseSeconds(parsed, RequestTimeout, DefaultRequestSeconds),
        SessionTimeout = ParseSeconds(parsed, NodeTimeout, DefaultNodeSeconds),
    };

    private static TimeSpan ParseSeconds(ParseResult parsed, Option<int?> option, int defaultValue)
    {
        var seconds = parsed.GetValue(option) ?? defaultValue;
        return seconds is >= MinSeconds and <= MaxSeconds
            ? TimeSpan.FromSeconds(seconds)
            : throw new GatewayFailure($"{option.Name} is from {MinSeconds} to {MaxSeconds} seconds, not {seconds}");
    }

    private static Option<T> CreateOption<T>(string name, string helpName, string description) =>
        new(name) { HelpName = helpName, Description = description };
}
