"""Prints what a node can learn about its sockets. The argument names the function that does so."""
import fcntl
import os
import select
import socket as s
import struct
import subprocess
import sys

# For each level, these are the last option that has been examined, and those that cause a warning.
LEVELS = {
    s.SOL_SOCKET: (77, {29, 35, 37, 49, 51, 52, 55, 57, 60, 63, 64, 65, 68, 71}),
    s.IPPROTO_IP: (52, set()),
    s.IPPROTO_IPV6: (78, {11, 32}),
    s.IPPROTO_TCP: (37, {19, 24, 28, 33, 35, 37}),
    s.IPPROTO_UDP: (104, set()),
}
SO_TIMESTAMP, SO_COOKIE, SIOCGSTAMP, IPPROTO_MPTCP = 29, 57, 0x8906, 262
RTM_GETLINK, RTM_GETADDR, RTM_GETROUTE, NLM_F_DUMP_REQUEST, NLMSG_DONE = 18, 22, 26, 0x301, 3


def connection():
    listener = s.create_server(("::1", 0), family=s.AF_INET6)
    client = s.create_connection(listener.getsockname()[:2])
    server = listener.accept()[0]
    client.sendall(bytes(100000))
    server.recv(1000)
    return listener, client, server


def options():
    for each in *connection(), s.socket(type=s.SOCK_DGRAM), *s.socketpair():
        for level, (last, with_warning) in LEVELS.items():
            for name in sorted(set(range(last + 1)) - with_warning):
                try:
                    print(level, name, each.getsockopt(level, name, 512).hex())
                except OSError:
                    pass


def netlink():
    for request in RTM_GETLINK, RTM_GETADDR, RTM_GETROUTE:
        for send in "send", "sendto", "bind":
            routing = s.socket(s.AF_NETLINK, s.SOCK_RAW)
            message = struct.pack("IHHII16x", 32, request, NLM_F_DUMP_REQUEST, 1, 0)
            if send == "bind":
                routing.bind((0, 0))
            if send == "sendto":
                routing.sendto(message, (0, 0))
            else:
                routing.send(message)
            print(send == "send" or routing.getsockname())
            reply = bytes(6)
            while reply[4] != NLMSG_DONE:
                reply = routing.recvmsg(65536)[0] if send == "bind" else routing.recv(65536)
                print(reply.hex())
            routing.close()


def unbound_listener():
    with s.socket() as listener:
        listener.listen()
        print(listener.getsockname())


def shared_port(protocol=s.IPPROTO_TCP):
    listeners = [s.socket(proto=protocol) for _ in range(3)]
    for listener in listeners:
        listener.setsockopt(s.SOL_SOCKET, s.SO_REUSEPORT, 1)
        listener.bind(("", 7000))
        listener.listen()
    receivers = [s.socket(type=s.SOCK_DGRAM) for _ in range(3)]
    for receiver in receivers:
        receiver.setsockopt(s.SOL_SOCKET, s.SO_REUSEPORT, 1)
        receiver.bind(("", 7000))
    for _ in range(20):
        with s.create_connection(("127.0.0.1", 7000)), s.socket(type=s.SOCK_DGRAM) as sender:
            sender.sendto(b"x", ("127.0.0.1", 7000))
            listener, receiver = (select.select(each, [], [])[0][0] for each in (listeners, receivers))
            listener.accept()[0].close()
            receiver.recv(1)
            print(listeners.index(listener), receivers.index(receiver))


def shared_multipath_port():
    shared_port(IPPROTO_MPTCP)


def proc_files():
    kept = *connection(), join(), s.socket(s.AF_INET6, s.SOCK_DGRAM)
    kept[-1].setsockopt(s.IPPROTO_IPV6, s.IPV6_JOIN_GROUP, s.inet_pton(s.AF_INET6, "ff05::1:3") + bytes(4))
    for name in sorted(os.listdir("/proc/net")):
        if os.path.isfile("/proc/net/" + name):
            with open("/proc/net/" + name) as file:
                print(name, file.read())


def harmless_attempts():
    s.socket().setsockopt(s.SOL_SOCKET, SO_TIMESTAMP, 0)
    try:
        s.socket().getsockopt(s.SOL_SOCKET, 9999)
    except OSError as error:
        print(error.errno)


def unused_timestamps():
    udp = s.socket(type=s.SOCK_DGRAM)
    udp.setsockopt(s.SOL_SOCKET, SO_TIMESTAMP, 1)
    udp.bind(("127.0.0.1", 7000))
    return udp


def timestamps():
    udp = unused_timestamps()
    udp.sendto(b"x", udp.getsockname())
    udp.recvmsg(1, 64)


def awaited_timestamps():
    udp = unused_timestamps()
    if os.fork():
        udp.recvmsg(1, 64)
    else:
        os.sched_yield()
        udp.sendto(b"x", udp.getsockname())


def timestamp_ioctl():
    udp = s.socket(type=s.SOCK_DGRAM)
    udp.bind(("127.0.0.1", 7000))
    udp.sendto(b"x", udp.getsockname())
    udp.recv(1)
    fcntl.ioctl(udp, SIOCGSTAMP, bytes(16))


def cookie():
    s.socket().getsockopt(s.SOL_SOCKET, SO_COOKIE, 8)


def socket_diagnostics():
    s.socket(s.AF_NETLINK, s.SOCK_RAW, 4)


def owners():
    """Prints for each socket whether ss shows it with its inode number and its process."""
    sockets = *connection(), s.create_server(("", 7000)), s.socket(type=s.SOCK_DGRAM), *s.socketpair()
    sockets[4].bind(("", 7000))
    rows = subprocess.check_output(["ss", "-Hanpetux"], text=True).splitlines()
    for each in sockets:
        inode, owner = os.fstat(each.fileno()).st_ino, f"pid={os.getpid()},fd={each.fileno()})"
        # Without the kernel's module udp_diag, ss prints no inode numbers for UDP.
        is_udp = each.type == s.SOCK_DGRAM
        print(any(owner in row and (is_udp or str(inode) in row.replace(":", " ").split()) for row in rows))


def join():
    member = s.socket(type=s.SOCK_DGRAM)
    member.setsockopt(s.IPPROTO_IP, s.IP_ADD_MEMBERSHIP, s.inet_aton("239.1.2.3") + bytes(4))
    return member


def multicast():
    s.socket(type=s.SOCK_DGRAM).sendto(b"x", ("239.1.2.3", 7000))


globals()[sys.argv[1]]()
