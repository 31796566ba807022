"""redfish.py PORT PEM POWER: a Redfish service (DMTF DSP0266) with one system, whose power is the file POWER.

It refuses a wrong password, an unknown path, and a reset other than On and ForceOff.
"""
import base64, http.server, json, pathlib, ssl, sys

port, pem, power = int(sys.argv[1]), sys.argv[2], pathlib.Path(sys.argv[3])
SYSTEM = "/redfish/v1/Systems/1"
RESET = SYSTEM + "/Actions/ComputerSystem.Reset"


class Service(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        found = {
            "/redfish/v1": {"Systems": {"@odata.id": "/redfish/v1/Systems"}},
            "/redfish/v1/Systems": {"Members": [{"@odata.id": SYSTEM}]},
            SYSTEM: {"PowerState": power.read_text(), "Actions": {"#ComputerSystem.Reset": {"target": RESET}}},
        }.get(self.path.rstrip("/"))
        if self.admits():
            self.answer(200 if found else 404, found or {})

    def do_POST(self):
        asked = json.loads(self.rfile.read(int(self.headers["Content-Length"]))).get("ResetType")
        if not self.admits():
            return
        if self.path != RESET or asked not in ("On", "ForceOff"):
            return self.answer(400, {})
        power.write_text(asked.removeprefix("Force"))
        self.answer(200, {})

    def admits(self):
        is_known = self.headers["Authorization"] == "Basic " + base64.b64encode(b"ocf:secret").decode()
        if not is_known:
            self.answer(401, {})
        return is_known

    def answer(self, status, content):
        body = json.dumps(content).encode()
        self.send_response(status)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)


tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(pem)
server = http.server.HTTPServer(("127.0.0.1", port), Service)
server.socket = tls.wrap_socket(server.socket, server_side=True)
server.serve_forever()
