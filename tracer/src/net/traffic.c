// Moves traffic between the node's kernel and the controller. traffic.h describes the interface.
#include "net/traffic.h"

#include "net/name_server.h"
#include "net/namespace.h"
#include "net/packets.h"
#include "net/tcp.h"
#include "net/udp.h"
#include "net/wire.h"
#include "shared/run_queue.h"
#include "shared/state.h"

#include <poll.h>
#include <unistd.h>

bool receive_packets(void) {
    if (!has_test_network) return false;
    udp_emit_datagrams();
    bool may_continue = tcp_exchange_packets();
    may_continue |= answer_name_queries();
    shared->fd_epoch += may_continue;
    return may_continue;
}

void deliver_segment(const struct segment *segment) {
    if (segment->kind == SEGMENT_DATAGRAM) udp_deliver(segment);
    else if (segment->kind == SEGMENT_UNREACHABLE) write_port_unreachable(&segment->source, &segment->destination);
    else tcp_deliver(segment);
    wait_for_injected_packets();
    shared->fd_epoch++;
    // A thread that peeks with MSG_WAITALL cannot be woken by polling.
    wake_retrying_threads();
}

void answer_probes_until_input(void) {
    enum { INTERVAL_MS = 10000 };
    // The watchdog's signal interrupts the wait.
    while (tcp_expects_probes() && poll(&(struct pollfd){STDIN_FILENO, POLLIN, 0}, 1, INTERVAL_MS) <= 0)
        tcp_exchange_packets();
}

void finish_traffic(void) {
    tcp_ignore_windows();
    receive_packets();
    tcp_emit_segments();
}
