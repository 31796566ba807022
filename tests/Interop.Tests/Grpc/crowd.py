"""crowd.py SILENT NAME...: opens connections that send nothing, then 33 for each NAME, and counts those served."""
import socket, ssl, sys

PREFACE_AND_SETTINGS = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"


def is_served(context: ssl.SSLContext) -> bool:
    try:
        kept.append(context.wrap_socket(socket.create_connection(("n1", 5417)), server_hostname="n1"))
        kept[-1].sendall(PREFACE_AND_SETTINGS)
        return kept[-1].recv(1) != b""
    except OSError:
        return False


kept = [socket.create_connection(("n1", 5417)) for _ in range(int(sys.argv[1]))]
for name in sys.argv[2:]:
    context = ssl.create_default_context(cafile="gateway.crt")
    context.set_alpn_protocols(["h2"])
    context.load_cert_chain(f"{name}.crt", f"{name}.key")
    print(sum(is_served(context) for _ in range(33)))
