package dev.glomers.bench.debug.gdb;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Finds out who has connected to a port on loopback. The remote protocol of gdb has no login, so the user comes from the
 * kernel's table of sockets, which proc_net(5) describes.
 */
final class LoopbackPeer {
    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final int LOCAL_ADDRESS = 1;
    private static final int REMOTE_ADDRESS = 2;
    private static final int STATE = 3;
    private static final int USER = 7;
    /** A socket that has been closed appears to be root's. */
    private static final String ESTABLISHED = "01";

    private LoopbackPeer() {}

    /** Whether the other end of a connection over IPv4 belongs to this user, or to root, who can read everything anyway. */
    static boolean isTrusted(SocketChannel connection) throws IOException {
        String peer = inTable((InetSocketAddress) connection.getRemoteAddress());
        String own = inTable((InetSocketAddress) connection.getLocalAddress());
        List<String> trusted = List.of(
                "0", Files.getAttribute(Path.of("/proc/self"), "unix:uid").toString());
        for (Path table : TABLES.stream().filter(Files::exists).toList()) {
            for (String line : Files.readAllLines(table)) {
                String[] row = line.strip().split(" +", -1);
                if (isAddress(row[LOCAL_ADDRESS], peer)
                        && isAddress(row[REMOTE_ADDRESS], own)
                        && row[STATE].equals(ESTABLISHED)) {
                    return trusted.contains(row[USER]);
                }
            }
        }
        return false;
    }

    /** A socket for IPv6 has the address behind the prefix {@code ::ffff:}. */
    private static boolean isAddress(String field, String address) {
        return field.equals(address) || field.equals("0000000000000000FFFF0000" + address);
    }

    /** {@code 0100007F:04D2} for {@code 127.0.0.1:1234} */
    private static String inTable(InetSocketAddress address) {
        int host = ByteBuffer.wrap(address.getAddress().getAddress())
                .order(ByteOrder.nativeOrder())
                .getInt();
        return String.format(Locale.ROOT, "%08X:%04X", host, address.getPort());
    }
}
