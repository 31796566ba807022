namespace Ocf.Tests;

[ReleaseOnly]
public sealed class DelegationTests
{
    /// <summary>An address that was longer than the node's own once ended the node.</summary>
    [Fact, Needs(Need.Python)]
    public void The_address_of_a_client_only_lowers_its_right()
    {
        using var cluster = new Cluster(1);
        cluster[1].WriteFile("bound.py", """
            import ctypes, json, struct, socket
            for address in [b"x" * 108, b"\0" + b"\xff" * 107, b"\0ocf/administer/a/1", b"\0ocf/use/a/1",
                            b"\0ocf/2/a/1", b"\0ocf/administer/a b/1"]:
                with socket.socket(socket.AF_UNIX) as client:
                    raw = struct.pack("H", socket.AF_UNIX) + address
                    assert ctypes.CDLL(None).bind(client.fileno(), raw, len(raw)) == 0
                    client.connect("/run/ocf/n1.sock")
                    client.sendall(b'{"do": "configuration"}\n')
                    print("configuration" in json.loads(client.makefile().readline()))
            """);
        Assert.Equal("True True True False False False", cluster[1].Run("python3 bound.py").Replace('\n', ' '));
    }
}
