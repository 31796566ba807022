"""documented-peer.py OCF PAGE: poses as the second node of a cluster, from docs/reference/encryption.md alone.

Run it in an empty folder and in a network namespace of its own. Change it only as the page says, never from the source.
"""

import hashlib
import hmac
import os
import re
import socket
import struct
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDFExpand

HELLO, ANSWER, DATA, DIGEST_DATA = 1, 2, 3, 4
NODE, PEER = 0, 1
ACCEPTS_DIGEST, UNDEFINED_FLAG = 1, 1 << 63
HEADER = struct.Struct("<4sBBBB8s16sQ16s")
PIECE = struct.Struct("<BBI")
PIECE_BYTES = 1154
HEARTBEAT, CONFIGURATION, HEARS = b"\x40", 2, 3
CLUSTER_ID = hashlib.sha256(b"ocf cluster web").digest()[:8]
CLUSTER_FILE = """\
name: web
key-file: {key}
nodes:
  alice: {{address: 127.0.0.1, port: 5415}}
  bob: {{address: 127.0.0.1, port: 5417}}
"""


class Header(NamedTuple):
    kind: int
    sender: int
    recipient: int
    session: bytes
    counter: int
    bound: bytes

    def pack(self) -> bytes:
        return HEADER.pack(b"OCF1", 1, self.kind, self.sender, self.recipient, CLUSTER_ID, *self[3:])

    def nonce(self) -> bytes:
        counter, digest = self.counter.to_bytes(8, "little"), self.bound[10:]
        return bytes(4) + counter if self.kind == DATA else digest[:4] + counter[:6] + digest[4:]


class Keys:
    def __init__(self, secret: bytes) -> None:
        self.root = hmac.digest(b"ocf 1 web", secret, "sha256")
        self.hello = HKDFExpand(SHA256(), 32, b"hello").derive(self.root)

    def data(self, header: Header, recipient_session: bytes) -> bytes:
        info = b"data" + bytes([header.sender, header.recipient]) + header.session + recipient_session
        return HKDFExpand(SHA256(), 32, info).derive(self.root)

    def mac(self, header: Header) -> bytes:
        return hmac.digest(self.hello, header.pack(), "sha256")

    def encrypt(self, header: Header, recipient_session: bytes, plaintext: bytes) -> bytes:
        return AESGCM(self.data(header, recipient_session)).encrypt(header.nonce(), plaintext, header.pack())

    def decrypt(self, header: Header, recipient_session: bytes, body: bytes) -> bytes:
        return AESGCM(self.data(header, recipient_session)).decrypt(header.nonce(), body, header.pack())


def check_vector(page: str) -> None:
    keys, ours, theirs = Keys(bytes(range(32))), b"\xaa" * 16, b"\xbb" * 16
    data = Header(DIGEST_DATA, 0, 1, ours, 1, theirs[:10] + bytes.fromhex("d0d1d2d3d4d5"))
    computed = {
        "cluster_id": CLUSTER_ID,
        "root": keys.root,
        "hello_key": keys.hello,
        "MAC of the Hello": keys.mac(Header(HELLO, 0, 1, ours, 1, b"\xcc" * 16)),
        "data_key(0, 1)": keys.data(data, theirs),
        "nonce": data.nonce(),
        "ciphertext, tag": keys.encrypt(data, theirs, bytes.fromhex("0001000000006f6366")),
    }
    printed = dict(re.findall(r"^(.+?) +([0-9a-f]{16,})$", page.split("## Test vector")[1], re.MULTILINE))
    assert printed == {name: value.hex() for name, value in computed.items()}, printed
    print("the test vector is right")


def varint(stream: Iterator[int]) -> int:
    byte = next(stream)
    return byte if byte < 128 else byte - 128 + (varint(stream) << 7)


def first_fields(message: bytes) -> dict[int, int]:
    """The numbers of a heartbeat up to `hears`, in the encoding of Protocol Buffers."""
    fields, stream = {}, iter(message[1:])
    for tag in stream:
        if tag >> 3 > HEARS:
            break
        fixed = tag >> 3 == CONFIGURATION
        fields[tag >> 3] = int.from_bytes([next(stream) for _ in range(8)], "little") if fixed else varint(stream)
    return fields


class Peer:
    def __init__(self, wire: socket.socket, keys: Keys, kind: int) -> None:
        self.wire, self.keys, self.kind = wire, keys, kind
        self.flags = UNDEFINED_FLAG | (ACCEPTS_DIGEST if kind == DIGEST_DATA else 0)
        self.session, self.challenge, self.node_session = os.urandom(16), os.urandom(16), b""
        self.packets = self.messages = self.hellos = 0
        self.deadline = time.monotonic() + 60

    def greet(self, kind: int, challenge: bytes) -> None:
        header = Header(kind, PEER, NODE, self.session, self.flags, challenge)
        self.wire.sendto(header.pack() + self.keys.mac(header), ("127.0.0.1", 5415))

    def send(self, message: bytes, damage: int = 0) -> None:
        pieces = [message[start:start + PIECE_BYTES] for start in range(0, len(message), PIECE_BYTES)]
        self.messages += 1
        for index, piece in enumerate(pieces):
            self.packets += 1
            bound = self.node_session if self.kind == DATA else self.node_session[:10] + os.urandom(6)
            header = Header(self.kind, PEER, NODE, self.session, self.packets, bound)
            body = self.keys.encrypt(header, self.node_session, PIECE.pack(index, len(pieces), self.messages) + piece)
            self.wire.sendto(header.pack() + body[:-1] + bytes([body[-1] ^ damage]), ("127.0.0.1", 5415))

    def next_heartbeat(self) -> dict[int, int]:
        """Plays its part in both handshakes meanwhile."""
        while True:
            assert time.monotonic() < self.deadline, "the node has not done what the page says"
            packet = self.wire.recv(65536)
            _, _, kind, _, _, _, session, counter, bound = HEADER.unpack_from(packet)
            header, body = Header(kind, NODE, PEER, session, counter, bound), packet[HEADER.size:]
            assert packet.startswith(header.pack()) and len(packet) <= 1232, packet.hex()
            if kind in (HELLO, ANSWER):
                assert body == self.keys.mac(header) and counter & ACCEPTS_DIGEST, packet.hex()
            if kind == HELLO:
                self.hellos += 1
                self.greet(ANSWER, bound)
            elif kind == ANSWER:
                assert bound == self.challenge, packet.hex()
                self.node_session = session
            elif self.node_session:
                assert (kind, session) == (self.kind, self.node_session), packet.hex()
                assert self.session.startswith(bound if kind == DATA else bound[:10]), packet.hex()
                plaintext = self.keys.decrypt(header, self.session, body)
                if plaintext[:2] == b"\x00\x01" and plaintext[PIECE.size:].startswith(HEARTBEAT):
                    return first_fields(plaintext[PIECE.size:])
            if not self.node_session:
                self.greet(HELLO, self.challenge)


def converse(peer: Peer) -> None:
    configuration = peer.next_heartbeat().get(CONFIGURATION, 0)
    print(f"kind {peer.kind}: both handshakes are complete, and a heartbeat is decrypted")
    # Incarnation 1, the node's configuration, and the unknown field 1000 with 1,280 bytes, which makes two pieces.
    heartbeat = HEARTBEAT + b"\x08\x01\x11" + configuration.to_bytes(8, "little") + b"\xc2\x3e\x80\x0a" + bytes(1280)
    hellos = peer.hellos
    while peer.hellos < hellos + 3:
        peer.send(heartbeat, damage=1)
        assert not peer.next_heartbeat().get(HEARS, 0) >> PEER & 1, "the node has accepted a wrong tag"
    print(f"kind {peer.kind}: a wrong tag brings a Hello, and is not heard")
    while not peer.next_heartbeat().get(HEARS, 0) >> PEER & 1:
        peer.send(heartbeat)
    print(f"kind {peer.kind}: the node hears a heartbeat of two pieces")


def main(ocf: str, page: str) -> None:
    check_vector(Path(page).read_text(encoding="utf-8"))
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    subprocess.run([ocf, "node", "keygen", "key"], check=True, stdout=subprocess.DEVNULL)
    Path("cluster.yaml").write_text(CLUSTER_FILE.format(key=Path("key").resolve()))
    for kind in (DATA, DIGEST_DATA):
        options = f"--config cluster.yaml --node alice --data data{kind} --socket socket{kind} --no-realtime"
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as wire:
            wire.bind(("127.0.0.1", 5417))
            wire.settimeout(60)
            with subprocess.Popen([ocf, "node", "run", *options.split()]) as node:
                try:
                    converse(Peer(wire, Keys(Path("key").read_bytes()), kind))
                finally:
                    node.kill()


if __name__ == "__main__":
    main(*sys.argv[1:])
