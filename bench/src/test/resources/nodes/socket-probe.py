#!/usr/bin/env python3
"""Tries features of sockets between two hosts, and writes one line for each to stderr.

As a node, it probes when it gets an echo. With the argument "linux", it must be root of a new network namespace. It
then connects that to a second one, which has the peer. No probe depends on how long anything takes.
"""
import errno
import fcntl
import json
import os
import select
import socket as s
import struct
import subprocess
import sys
import threading

HERE, PEER, GROUP, OTHER_GROUP = "198.18.0.1", "198.18.0.2", "239.1.2.3", "239.1.2.4"
CONTROL, ECHO, SENTINEL, CLOSED, PORT = 7000, 7001, 7002, 7003, 7004
IP_PKTINFO, IP_RECVTTL, IP_ADD_SOURCE_MEMBERSHIP = 8, 12, 39
SIOCGIFFLAGS, SIOCGIFBRDADDR = 0x8913, 0x8919
receivers = []
probes = []


def udp(*options, family=s.AF_INET):
    result = s.socket(family, s.SOCK_DGRAM)
    for option in options:
        result.setsockopt(*option)
    return result


def link():
    return s.if_nametoindex("net0")


def membership(group):
    if ":" in group:
        return s.IPPROTO_IPV6, s.IPV6_JOIN_GROUP, s.inet_pton(s.AF_INET6, group) + struct.pack("I", link())
    return s.IPPROTO_IP, s.IP_ADD_MEMBERSHIP, s.inet_aton(group) + bytes(4)


def receive(address="", group=None, source=None):
    """Adds a socket on PORT. Both hosts call this function and the next two."""
    receiver = udp((s.SOL_SOCKET, s.SO_REUSEADDR, 1), family=s.AF_INET6 if ":" in address else s.AF_INET)
    receiver.bind((address, PORT))
    receiver.setsockopt(s.IPPROTO_IP, IP_PKTINFO, 1)
    if source:
        receiver.setsockopt(s.IPPROTO_IP, IP_ADD_SOURCE_MEMBERSHIP, s.inet_aton(group) + bytes(4) + s.inet_aton(source))
    elif group:
        receiver.setsockopt(*membership(group))
    receivers.append(receiver)


def leave(group):
    receivers[0].setsockopt(s.IPPROTO_IP, s.IP_DROP_MEMBERSHIP, membership(group)[2])


def report_ttl():
    receivers[0].setsockopt(s.IPPROTO_IP, IP_RECVTTL, 1)


def describe(kind, value):
    return "to " + s.inet_ntoa(value[8:]) if kind == IP_PKTINFO else f"ttl {value[0]}"


def collect():
    """Closes the sockets on PORT, and returns what each has received."""
    found = []
    while receivers:
        with receivers.pop(0) as receiver:
            found.append([])
            while select.select([receiver], [], [], 0)[0]:
                data, control, _, sender = receiver.recvmsg(65536, 256)
                found[-1].append([len(data), sender[0]] + [describe(kind, value) for _, kind, value in control])
    return found


def on_peer(function, *arguments):
    with s.create_connection((PEER, CONTROL)) as control:
        control.sendall(json.dumps([function.__name__, arguments]).encode() + b"\n")
        return json.loads(control.makefile().readline())


def send(to, *options, size=5):
    """Returns what the sockets of the peer and of this host have received of a datagram."""
    with udp(*options, family=s.AF_INET6 if ":" in to else s.AF_INET) as sender, udp() as sentinel:
        sender.sendto(bytes(size), (to, PORT, 0, link()) if ":" in to else (to, PORT))
        # The datagram has arrived or is lost when a later one has been answered.
        sentinel.sendto(b"?", (PEER, SENTINEL))
        sentinel.recv(1)
    return {"peer": on_peer(collect), "here": collect()}


def probe(function):
    probes.append(function)


@probe
def multicast_reaches_members_on_both_hosts():
    on_peer(receive, "", GROUP)
    on_peer(receive, GROUP, GROUP)
    on_peer(receive, PEER, GROUP)
    receive("", GROUP)
    return send(GROUP)


@probe
def multicast_skips_a_host_without_members():
    on_peer(receive, "", OTHER_GROUP)
    return send(GROUP)


@probe
def multicast_reaches_other_sockets_of_a_member():
    on_peer(receive, "", GROUP)
    on_peer(receive, "")
    return send(GROUP, size=60000)


@probe
def multicast_ends_after_leaving():
    on_peer(receive, "", GROUP)
    on_peer(leave, GROUP)
    return send(GROUP)


def send_to_members(*options):
    on_peer(receive, "", GROUP)
    receive("", GROUP)
    return send(GROUP, *options)


@probe
def multicast_without_loop():
    return send_to_members((s.IPPROTO_IP, s.IP_MULTICAST_LOOP, 0))


@probe
def multicast_with_ttl_0():
    return send_to_members((s.IPPROTO_IP, s.IP_MULTICAST_TTL, 0))


@probe
def multicast_on_a_chosen_interface():
    return [send_to_members((s.IPPROTO_IP, s.IP_MULTICAST_IF, s.inet_aton(each))) for each in (HERE, "127.0.0.1")]


@probe
def multicast_from_a_chosen_source():
    on_peer(receive, "", GROUP, HERE)
    on_peer(receive, "", GROUP, "198.18.0.9")
    return send(GROUP)


@probe
def multicast_to_all_hosts():
    on_peer(receive)
    return send("224.0.0.1")


@probe
def multicast_to_a_dual_stack_socket():
    on_peer(receive, "::", GROUP)
    return send(GROUP)


@probe
def multicast_in_ipv6():
    found = []
    for group in "ff02::1:3", "ff05::1:3":
        on_peer(receive, "::", group)
        receive("::", group)
        found.append(send(group))
    return found


@probe
def multicast_causes_no_error():
    with udp() as sender:
        sender.connect((GROUP, CLOSED))
        sender.send(b"?")
        send(PEER)
        return sender.send(b"?")


@probe
def received_ttl():
    on_peer(receive, "", GROUP)
    on_peer(report_ttl)
    return send(GROUP, (s.IPPROTO_IP, s.IP_MULTICAST_TTL, 7))


@probe
def broadcast():
    found = []
    for to in "198.18.255.255", "255.255.255.255":
        for address in "", "", PEER, "198.18.255.255":
            on_peer(receive, address)
        receive()
        found.append(send(to, (s.SOL_SOCKET, s.SO_BROADCAST, 1)))
    return found


@probe
def broadcast_needs_its_option():
    return send("198.18.255.255")


@probe
def broadcast_is_answered():
    with udp((s.SOL_SOCKET, s.SO_BROADCAST, 1)) as sender:
        sender.sendto(b"?", ("255.255.255.255", SENTINEL))
        return sender.recvfrom(1)[1]


@probe
def interface():
    def ask(request):
        with udp() as any_socket:
            return fcntl.ioctl(any_socket, request, struct.pack("16s24x", b"net0"))[16:]

    flags = struct.unpack("H", ask(SIOCGIFFLAGS)[:2])[0]
    names = {"up": 1, "broadcast": 2, "loopback": 8, "point-to-point": 0x10, "running": 0x40, "multicast": 0x1000}
    return [name for name, bit in names.items() if flags & bit], s.inet_ntoa(ask(SIOCGIFBRDADDR)[4:8])


@probe
def fast_open():
    with s.socket() as tcp:
        return tcp.sendto(b"hello", s.MSG_FASTOPEN, (PEER, ECHO)), tcp.recv(5, s.MSG_WAITALL)


@probe
def fast_open_with_a_message():
    with s.socket() as tcp:
        return tcp.sendmsg([b"he", b"llo"], [], s.MSG_FASTOPEN, (PEER, ECHO)), tcp.recv(5, s.MSG_WAITALL)


@probe
def fast_open_to_a_closed_port():
    with s.socket() as tcp:
        return tcp.sendto(b"hello", s.MSG_FASTOPEN, (PEER, CLOSED))


@probe
def urgent_data():
    with s.create_connection((PEER, ECHO)) as tcp:
        tcp.send(b"ab!", s.MSG_OOB)
        tcp.sendall(b"cde")
        return tcp.recv(5, s.MSG_WAITALL)


@probe
def options_of_a_connection():
    with s.create_connection((PEER, ECHO)) as tcp:
        names = s.TCP_NODELAY, s.TCP_QUICKACK, s.TCP_CORK, s.TCP_KEEPIDLE, s.TCP_SYNCNT
        found = [tcp.getsockopt(s.IPPROTO_TCP, name) for name in names]
        tcp.setsockopt(s.IPPROTO_TCP, s.TCP_NODELAY, 1)
        return found, tcp.getsockopt(s.IPPROTO_TCP, s.TCP_NODELAY)


@probe
def tcp_info():
    with s.create_connection((PEER, ECHO)) as tcp, s.create_server(("", 0), backlog=7) as listener:
        tcp.sendall(b"hello")
        tcp.recv(5, s.MSG_WAITALL)
        state, unacked, rtt, acked, received = struct.unpack_from("B23xI40xI48xQQ", tcp.getsockopt(6, s.TCP_INFO, 136))
        queue = struct.unpack_from("B23xII", listener.getsockopt(s.IPPROTO_TCP, s.TCP_INFO, 32))
        return state, unacked, rtt > 0, acked, received, queue


def run_probes():
    for function in probes:
        try:
            result = function()
        except OSError as error:
            result = errno.errorcode[error.errno]
        print(f"{function.__name__}: {result}", file=sys.stderr, flush=True)


def start(function, *arguments):
    threading.Thread(target=function, args=arguments, daemon=True).start()


def serve(listener, handle):
    while True:
        start(handle, listener.accept()[0])


def obey(control):
    with control:
        name, arguments = json.loads(control.makefile().readline())
        control.sendall(json.dumps(globals()[name](*arguments)).encode() + b"\n")


def echo(connection):
    with connection:
        while data := connection.recv(100):
            connection.sendall(data)


def answer(sentinel):
    while True:
        sentinel.sendto(*sentinel.recvfrom(1))


def start_peer():
    sentinel = udp()
    sentinel.bind(("", SENTINEL))
    start(answer, sentinel)
    start(serve, s.create_server(("", CONTROL)), obey)
    start(serve, s.create_server(("", ECHO)), echo)


def configure(number):
    """Gives this namespace the addresses of a node, and a default route as most machines have one."""
    commands = f"""link set lo up
        link set net0 addrgenmode none
        link set net0 up
        address add 198.18.0.{number}/16 broadcast + dev net0
        address add 2001:2::{number}/64 dev net0 nodad
        route add default dev net0"""
    subprocess.run(["ip", "-batch", "-"], input=commands, text=True, check=True)


def await_carrier():
    while b"state UP" not in subprocess.check_output(["ip", "link", "show", "net0"]):
        select.select([], [], [], 0.05)


def run_on_linux():
    # Packets keep their order on one processor.
    os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
    command = ["unshare", "--net", sys.executable, __file__, "linux-peer"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as peer:
        peer.stdout.readline()
        subprocess.run(f"ip link add net0 type veth peer name net0 netns {peer.pid}".split(), check=True)
        configure(1)
        peer.stdin.write(b"\n")
        peer.stdout.readline()
        await_carrier()
        run_probes()


def run_as_linux_peer():
    print(flush=True)
    sys.stdin.readline()
    configure(2)
    await_carrier()
    start_peer()
    print(flush=True)
    sys.stdin.readline()


def run_as_node():
    for line in sys.stdin:
        message = json.loads(line)
        body = message["body"]
        if body.get("node_id") == "n1":
            start_peer()
        if body["type"] == "echo":
            run_probes()
        reply = dict(body, type=body["type"] + "_ok", in_reply_to=body["msg_id"])
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)


{"linux": run_on_linux, "linux-peer": run_as_linux_peer, "node": run_as_node}[(sys.argv + ["node"])[1]]()
