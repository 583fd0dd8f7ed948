// Answers getsockopt(TCP_INFO). tcp_info.h describes the interface.
#include "net/tcp_info.h"

#include <linux/tcp.h>
#include <netinet/in.h>
#include <sys/socket.h>

// <netinet/tcp.h> has these states, but an older struct tcp_info.
enum { STATE_CLOSE = 7, STATE_LISTEN = 10 };

// These are the values of a new connection in a local network. Times are in microseconds.
enum { RTT = 1000, RTO = 200000 + RTT, ATO = 40000, CWND = 10, NO_SSTHRESH = 0x7fffffff, WINDOW = 65535 };

const void *simulate_tcp_info(int copy, size_t *size) {
    static struct tcp_info info;
    struct tcp_info real = {0};
    getsockopt(copy, IPPROTO_TCP, TCP_INFO, &real, &(socklen_t){sizeof real});
    // The structure ends as in Linux 5.4, whichever kernel the host has.
    *size = offsetof(struct tcp_info, tcpi_snd_wnd) + sizeof info.tcpi_snd_wnd;
    info = (struct tcp_info){.tcpi_state = real.tcpi_state, .tcpi_snd_cwnd = CWND, .tcpi_reordering = 3};
    if (real.tcpi_state == STATE_LISTEN) {
        // For a listener, these are the length of its queue and its backlog.
        info.tcpi_unacked = real.tcpi_unacked;
        info.tcpi_sacked = real.tcpi_sacked;
        return &info;
    }
    info.tcpi_bytes_sent = real.tcpi_bytes_sent - real.tcpi_bytes_retrans;
    info.tcpi_bytes_acked = real.tcpi_bytes_acked;
    info.tcpi_bytes_received = real.tcpi_bytes_received;
    info.tcpi_snd_ssthresh = NO_SSTHRESH;
    if (real.tcpi_state == STATE_CLOSE) return &info;
    // How the kernel divides data into segments depends on the host's memory.
    info.tcpi_unacked = real.tcpi_unacked != 0;
    info.tcpi_notsent_bytes = real.tcpi_notsent_bytes;
    info.tcpi_pmtu = real.tcpi_pmtu;
    info.tcpi_snd_mss = info.tcpi_rcv_mss = info.tcpi_advmss = real.tcpi_advmss;
    info.tcpi_rtt = info.tcpi_min_rtt = RTT;
    info.tcpi_rttvar = RTT / 2;
    info.tcpi_rto = RTO;
    info.tcpi_ato = ATO;
    info.tcpi_rcv_ssthresh = info.tcpi_rcv_space = info.tcpi_snd_wnd = WINDOW;
    return &info;
}
