"""Emulated machines with a shared disk, a network switch and a power switch. They need a network namespace."""

import socket
import subprocess
import threading
import time
import uuid
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

HERE = Path(__file__).resolve().parent
TREE = HERE.parents[2]
TIMEOUT = 900
RNDRESEEDCRNG = 0x5207
NETWORK_PORT, POWER_PORT, SHELL_PORT = 7000, 7100, 7200
T = TypeVar("T")


def until(what: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + TIMEOUT
    while not condition():
        assert time.monotonic() < deadline, f"timed out waiting until {what}"
        time.sleep(1)


def background(work: Callable[[T], None], argument: T) -> None:
    threading.Thread(target=work, args=(argument,), daemon=True).start()


class Command:
    """Runs in a machine. Its lines arrive over a network that is never cut."""

    def __init__(self, machine: "Machine", text: str) -> None:
        self.text = f"{machine.name}: {text}"
        self.lines: list[str] = []
        self.code: int | None = None
        self._ended = threading.Event()
        connection = socket.create_connection(("127.0.0.1", SHELL_PORT + machine.number))
        connection.sendall(f"(set -e; {text}\n) < /dev/null 2>&1; echo exit code $?; exit\n".encode())
        background(self._read, connection)

    def _read(self, connection: socket.socket) -> None:
        try:
            for line in connection.makefile(errors="replace"):
                if line.startswith("exit code "):
                    self.code = int(line.split()[2])
                    break
                if line.endswith("\n"):
                    self.lines.append(line.rstrip())
        except ConnectionResetError:
            pass
        connection.close()
        self._ended.set()

    def finish(self, code: int = 0) -> str:
        self._ended.wait(TIMEOUT)
        output = "\n".join(self.lines)
        assert self.code == code, f"{self.text} ended with {self.code}:\n{output}"
        return output


class Machine:
    _process: subprocess.Popen[bytes]

    def __init__(self, folder: Path, name: str, number: int) -> None:
        self.name, self.number, self.home = name, number, folder / name
        self.is_on, self.is_cut = False, False
        self._folder = folder
        self.home.mkdir()
        for log in "console", "kernel":
            (self.home / log).touch()
        subprocess.run(["mkfs.ext4", "-q", self.home / "disk", "512M"], check=True, stdout=subprocess.DEVNULL)

    @property
    def console(self) -> str:
        """Since the last boot. The kernel has another port, because it would write into the middle of a line."""
        return (self.home / "console").read_text(errors="replace")

    @property
    def kernel_log(self) -> str:
        return (self.home / "kernel").read_text(errors="replace")

    def save_boot(self) -> None:
        """To emulate the start of a kernel takes half a minute, so every boot goes on from this one."""
        self._emulate()
        until("the kernel has booted", lambda: "booted" in self.console or self._process.poll() is not None)
        assert self._process.stdin
        self._process.stdin.write(f'migrate "exec:cat > {self._folder}/booted"\n'.encode())
        until("it is saved", lambda: self._has_status("paused (postmigrate)"))
        self._process.communicate(b"quit\n", TIMEOUT)

    def boot(self) -> None:
        self.is_on, self.is_cut = True, False
        self._emulate("-incoming", f"exec:cat {self._folder}/booted")
        until(f"{self.name} runs", lambda: self._has_status("running"))
        self.run(f"""
            date -s @{int(time.time())}
            hostname {self.name}
            socat -u /dev/null OPEN:/dev/urandom,ioctl-void={RNDRESEEDCRNG}
            echo {uuid.uuid4()} > /run/boot_id
            mount --bind /run/boot_id /proc/sys/kernel/random/boot_id
            ip link set eth1 address 52:54:00:00:01:0{self.number}
            ip link set eth1 up
            ip addr add 10.0.0.{self.number}/24 dev eth1
            mount -t ext4 -o noinit_itable /dev/vda /var/lib/ocf
            cp -n /etc/ocf/cluster.* /var/lib/ocf/
            sync""")

    def _has_status(self, status: str) -> bool:
        assert self._process.stdin
        self._process.stdin.write(b"info status\n")
        return f"VM status: {status}" in (self.home / "monitor").read_text()

    def _emulate(self, *more: str) -> None:
        (self.home / "console").write_text("")
        # The host never fails, so its page cache is as good as a disk.
        command = f"""
            qemu-system-x86_64 -accel tcg -cpu qemu64,+ssse3,+sse4.1,+sse4.2,+popcnt,+rdrand -m 768 -no-reboot
            -vga none -display none -serial file:{self.home}/kernel -serial file:{self.home}/console -monitor stdio
            -kernel {TREE}/artifacts/guest/vmlinuz -initrd {self._folder}/initrd
            -nic user,model=virtio-net-pci,hostfwd=tcp:127.0.0.1:{SHELL_PORT + self.number}-:23
            -netdev socket,id=lan,udp=127.0.0.1:{NETWORK_PORT},localaddr=127.0.0.1:{NETWORK_PORT + self.number}
            -device virtio-net-pci,netdev=lan
            -drive if=virtio,format=raw,cache=unsafe,file={self.home}/disk
            -drive if=virtio,format=raw,cache=unsafe,file={self._folder}/shared,file.locking=off"""
        # At fixed addresses the emulator translates a program once, and not at each start.
        options = "console=ttyS0 quiet panic=1 norandmaps mitigations=off init_on_alloc=0 tsc=reliable no_timer_check"
        # A session has its own share of the processors of a busy host.
        self._process = subprocess.Popen(
            [*command.split(), "-append", options, *more], bufsize=0, stdin=subprocess.PIPE,
            stdout=(self.home / "monitor").open("w"), start_new_session=True)

    def power_off(self) -> None:
        self._process.kill()
        self._process.wait()
        self.is_on = False

    def start(self, text: str) -> Command:
        return Command(self, text)

    def run(self, text: str, code: int = 0) -> str:
        return self.start(text).finish(code)


def forward_frames(machines: list[Machine]) -> None:
    """The network switch. The last byte of a card's address is the number of its machine."""
    switch = socket.socket(type=socket.SOCK_DGRAM)
    switch.bind(("127.0.0.1", NETWORK_PORT))
    while True:
        frame, (_, port) = switch.recvfrom(65536)
        sender = machines[port - NETWORK_PORT - 1]
        for each in machines:
            if each is not sender and not (each.is_cut or sender.is_cut) and (frame[0] & 1 or frame[5] == each.number):
                switch.sendto(frame, ("127.0.0.1", NETWORK_PORT + each.number))


class PowerSwitch:
    """While it is jammed it refuses to switch a machine off. It lists those that it has switched off."""

    def __init__(self, machines: list[Machine]) -> None:
        self.is_jammed = False
        self.refused: list[str] = []
        self.fenced: list[str] = []
        self._machines = machines
        background(self._serve, socket.create_server(("127.0.0.1", POWER_PORT)))

    def _serve(self, server: socket.socket) -> None:
        while True:
            connection = server.accept()[0]
            try:
                action, plug = connection.makefile().readline().split()
                connection.sendall(b"%d\n" % self._act(action, self._machines[int(plug) - 1]))
            except (ValueError, ConnectionError):
                pass  # The machine that asked has lost its power.
            connection.close()

    def _act(self, action: str, machine: Machine) -> int:
        if action == "status":
            return 0 if machine.is_on else 2
        assert action == "off", action
        # Both halves of a pair try to fence, and the one that is cut off is to lose.
        is_spared = len(self._machines) == 2 and any(each.is_cut for each in self._machines if each is not machine)
        if self.is_jammed or is_spared:
            self.refused.append(machine.name)
            return 1
        machine.power_off()
        self.fenced.append(machine.name)
        return 0
