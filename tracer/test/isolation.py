"""Plays the machine's other programs, lets isolated nodes try to reach them in every way, and prints each expectation that does not hold.

With arguments, this is the node.
"""
import ctypes
import errno
import os
import select
import socket
import struct
import sys
from socket import AF_INET, AF_INET6, AF_UNIX, SOCK_DGRAM, SOCK_STREAM

SCRIPT = os.path.abspath(__file__)
TRACER = os.path.abspath("build/virtual-time")


def pack(family, address):
    if family == AF_UNIX:
        return struct.pack("H", family) + os.fsencode(address)
    head = struct.pack("H", family) + struct.pack("!H", address[1])
    host = socket.inet_pton(family, address[0])
    return head + (host + bytes(8) if family == AF_INET else bytes(4) + host + bytes(4))


def send_batch(s, addresses):
    """Calls sendmmsg with one message for each address."""
    names = [pack(s.family, address) for address in addresses]
    buffers = [ctypes.create_string_buffer(name) for name in names]
    data = ctypes.create_string_buffer(b"x")
    vector = ctypes.create_string_buffer(struct.pack("PN", ctypes.addressof(data), 1))
    headers = b"".join(struct.pack("PIPNPNi4xI4x", ctypes.addressof(buffer), len(name), ctypes.addressof(vector), 1, 0, 0, 0, 0)
                       for buffer, name in zip(buffers, names))
    ctypes.CDLL(None).sendmmsg(s.fileno(), ctypes.create_string_buffer(headers), len(names), 0)


def send_after_own(s, address):
    """The first message goes to the socket itself, which is always allowed."""
    s.bind("" if s.family == AF_UNIX else (address[0], 0))
    send_batch(s, [s.getsockname(), address])


WAYS = {
    SOCK_STREAM: [lambda s, to: s.connect(to), lambda s, to: s.family == AF_UNIX or s.sendto(b"x", socket.MSG_FASTOPEN, to)],
    SOCK_DGRAM: [lambda s, to: s.connect(to) or s.send(b"x"), lambda s, to: s.sendto(b"x", to), lambda s, to: s.sendmsg([b"x"], [], 0, to),
                 lambda s, to: send_batch(s, [to]), send_after_own],
}


def reach(targets):
    for family, kind, address in targets:
        for way in WAYS[kind]:
            with socket.socket(family, kind) as s:
                try:
                    way(s, address)
                except OSError:
                    pass
    print("done")


def connect(path):
    print(errno.errorcode.get(socket.socket(AF_UNIX).connect_ex(path), "connected"))


def serve(path):
    listener = socket.create_server(path, family=AF_UNIX)
    connect(path)
    sys.stdout.flush()
    sys.stdin.read()
    listener.close()


def node(flags, code):
    return [TRACER, "-n", "-a", "198.18.0.1", *flags.split(), sys.executable, "-IS", SCRIPT, code]


def run(flags, code):
    """Returns the tracer's answers after a second of virtual time.

    On an overloaded machine, the tracer can take a slow thread for one that sleeps or spins, and let that second pass before the node has
    done anything. The tracer reports this, and the run is then repeated.
    """
    for _ in range(3):
        result = subprocess.run(node(flags, code), input="1000000000\n", text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        lines = result.stdout.splitlines()
        answers = [line for line in lines if line.split()[0] not in ("rest", "step", "writes", "sockets", "ended", "doubt")]
        if answers or not {"doubt sleep", "doubt loop"} & set(lines):
            break
    if code and not answers:
        print(f"{flags}: the node did nothing; the tracer ended with {result.returncode}, after {lines}")
    return answers


def expect(name, expected, found):
    if expected != found:
        print(f"{name}: expected {expected}, found {found}")


def start_server(family, kind, address):
    server = socket.socket(family, kind)
    server.bind(address)
    if kind == SOCK_STREAM:
        server.listen()
    return server


def try_server(family, kind, address):
    """For addresses that not every machine allows."""
    try:
        return [start_server(family, kind, address)]
    except OSError:
        return []


def targets_of(servers):
    return [(int(s.family), int(s.type), s.getsockname()) for s in servers]


def reached(servers):
    return targets_of(select.select(servers, [], [], 0)[0])


def check_other_programs(namespaces):
    servers = []
    for kind in WAYS:
        servers += [start_server(AF_INET, kind, ("127.0.0.1", 0)), *try_server(AF_INET6, kind, ("::1", 0))]
        servers += [start_server(AF_UNIX, kind, f"{kind:d}.sock"), start_server(AF_UNIX, kind, f"\0{os.getcwd()}/{kind:d}")]
    code = f"reach({targets_of(servers)})"
    for flags in ["", *namespaces]:
        answers = run(flags, code)
        expect(f"{flags}: the node's end", "output done", answers[-1])
        expect(f"{flags}: reports", len(servers), sum(line.startswith("outside ") for line in answers))
        expect(f"{flags}: servers reached", [], reached(servers))
    run("-i host", code)
    expect("servers reached without isolation", targets_of(servers), reached(servers))


def check_routine_probes(namespaces):
    os.mkdir("nscd")
    resolvers = try_server(AF_INET, SOCK_DGRAM, ("127.0.0.153", 53))
    servers = [start_server(AF_UNIX, SOCK_STREAM, os.path.abspath("nscd/socket")), *resolvers]
    for flags in ["", *namespaces]:
        expected = ["lookup loopback 127.0.0.153:53"] * len(resolvers) + ["output done"]
        expect(f"{flags}: routine probes", expected, run(flags, f"reach({targets_of(servers)})"))
    expect("system services reached", [], reached(servers))


def check_quiet_sockets(namespaces):
    connect_to = "s = socket.socket(AF_INET, SOCK_DGRAM); s.connect_ex(('127.0.0.1', {})); print('done')"
    for flags in namespaces:
        expect(f"{flags}: musl's probe", ["output done"], run(flags, connect_to.format(65535)))
        expect(f"{flags}: a socket that never sends", ["output done"], run(flags, connect_to.format(8125)))
        expect(f"{flags}: one that sends later", ["output done", "outside loopback 127.0.0.1:8125"],
               sorted(run(flags, connect_to.format(8125) + "; select.select([], [], [], 0.5); os.write(s.fileno(), b'x')")))


def check_unix_sockets():
    with subprocess.Popen(node("-u registry", "serve('own.sock')"), text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as owner:
        expect("a node's own socket", "output connected\n", next(line for line in owner.stdout if line.startswith(("output", "ended"))))
        os.symlink("own.sock", "link.sock")
        expect("a socket of another node", ["output connected"], run("-u registry", "connect('link.sock')"))
        expect("a socket of another test", ["outside unix link.sock", "output ENOENT"], run("", "connect('link.sock')"))
    start_server(AF_UNIX, SOCK_STREAM, "stale.sock").close()
    expect("a stale socket", ["output ECONNREFUSED"], run("", "connect('stale.sock')"))
    expect("a missing socket", ["output ENOENT"], run("", "connect('missing.sock')"))


def check_ports():
    any_port = "s = socket.socket(); s.bind(('127.0.0.1', 0)); print('bound')"
    expect("any port, where there are no namespaces", ["output bound"], run("", any_port))
    expect("listen without bind", ["listens loopback 0.0.0.0:0", "network"], run("", "socket.socket().listen()"))


if len(sys.argv) > 1:
    exec(sys.argv[1])
else:
    # The nodes start much faster without these modules.
    import subprocess
    import tempfile

    with tempfile.TemporaryDirectory() as directory:
        os.chdir(directory)
        namespaces = ["-w"] if "SLOWER" in os.environ else ["-l", "-w"]
        allowed = [flags for flags in namespaces if run(flags, "") == []]
        check_other_programs(allowed)
        check_routine_probes(allowed)
        check_quiet_sockets(allowed)
        check_unix_sockets()
        check_ports()
