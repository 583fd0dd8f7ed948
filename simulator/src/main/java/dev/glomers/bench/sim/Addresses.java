package dev.glomers.bench.sim;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The addresses of a test's nodes, by their order: real ones of this machine, or those of a network reserved for tests
 * of networks.
 */
public record Addresses(List<String> ids, boolean isReal) {
    public Addresses {
        ids = List.copyOf(ids);
    }

    /** The address of a node: {@code 198.18.0.1}. */
    public String of(String id) {
        int number = ids.indexOf(id) + 1 + (isReal ? 1 << 8 : 0);
        return (isReal ? "127.0." : "198.18.") + (number >> 8) + "." + (number & 0xff);
    }

    /** The same in IPv6, as it stands before a port: {@code [2001:2::1]}. Only in virtual time. */
    String inBrackets(String id) {
        return "[2001:2::" + Integer.toHexString(ids.indexOf(id) + 1) + "]";
    }

    /** The id of the node that has this IPv4 address. */
    public Optional<String> nodeAt(String address) {
        return ids.stream().filter(id -> of(id).equals(address)).findFirst();
    }

    public List<String> peersOf(String id) {
        return ids.stream().filter(other -> !other.equals(id)).map(this::of).toList();
    }

    /** The lines for {@code /etc/hosts}. */
    public String hosts() {
        return ids.stream().map(id -> of(id) + " " + id + "\n").collect(Collectors.joining());
    }
}
