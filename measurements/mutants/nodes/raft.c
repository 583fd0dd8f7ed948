// A set that is replicated with Raft, on real files. Each call of has_bug marks a mistake that the variable MUTATION
// can switch on. Most are those of WrongRaft and RaftMistakes in the bench's tests, which name their sources.
#include "messages.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/random.h>
#include <unistd.h>

enum { HEARTBEAT_MS = 100, ELECTION_MS = 200, MAX_NODES = 5, MAX_ENTRIES = 1 << 17, MAX_BATCH = 4 };
enum { NOBODY = -1, TEMPORARILY_UNAVAILABLE = 11 };

// An entry has an element, or one of these values.
enum { NO_OP = -1, READ = -2 };

static struct { long term, vote; } ballot = {0, NOBODY};

// The first entry has the index 1.
static struct entry { long term, value, checksum; } entries[MAX_ENTRIES];
static long last, commit;
static int log_fd, directory_fd;

static enum { FOLLOWER, CANDIDATE, LEADER } role;
static int leader = NOBODY, failed_elections;
static unsigned voters;
static long deadline_ms, next_index[MAX_NODES], match_index[MAX_NODES];

// The request that waits for each entry. A free slot is zeroed.
static struct request waiting[MAX_ENTRIES];

static bool has_bug(const char *name) {
    const char *mutation = getenv("MUTATION");
    return mutation && !strcmp(mutation, name);
}

static void require(bool condition, const char *otherwise) {
    if (!condition) die(otherwise);
}

static void save_ballot(long term, long vote) {
    ballot.term = term;
    ballot.vote = vote;
    int fd = creat("ballot.new", 0600);
    require(write(fd, &ballot, sizeof ballot) == sizeof ballot && !fsync(fd) && !close(fd), "cannot write the ballot");
    require(!rename("ballot.new", "ballot") && !fsync(directory_fd), "cannot replace the ballot");
}

static long checksum(long index) { return (entries[index].term * 1000003 + entries[index].value) * 1000003 + index; }

static void sync_log(void) { require(!fdatasync(log_fd), "cannot sync the log"); }

static void append_entry(long term, long value) {
    require(++last < MAX_ENTRIES, "the log is full");
    entries[last] = (struct entry){term, value, 0};
    entries[last].checksum = checksum(last);
    if (!has_bug("answers-for-replaced-entries")) waiting[last] = (struct request){0};
    require(write(log_fd, &entries[last], sizeof *entries) == sizeof *entries, "cannot write the log");
}

static void cut_log_after(long index) {
    require(index >= commit, "a committed entry is replaced");
    last = index;
    require(!ftruncate(log_fd, last * sizeof *entries), "cannot truncate the log");
    sync_log();
}

// After a kill, the files may have changes that are not durable yet, so this syncs what it has read.
static void recover(void) {
    require(!chdir(getenv("GLOMERS_STORAGE")), "cannot enter the storage directory");
    int fd = open("ballot", O_RDONLY);
    require(fd < 0 || read(fd, &ballot, sizeof ballot) == sizeof ballot, "the ballot is damaged");
    if (has_bug("does-not-keep-its-vote")) ballot.vote = NOBODY;
    log_fd = open("log", O_RDWR | O_CREAT | O_APPEND, 0600);
    long count = read(log_fd, entries + 1, sizeof entries - sizeof *entries) / (long) sizeof *entries;
    while (last < count && (entries[last + 1].checksum == checksum(last + 1) || has_bug("ignores-checksums"))) last++;
    if (!has_bug("keeps-a-torn-tail")) cut_log_after(last);
    if (has_bug("commits-its-log-at-the-start")) commit = last;
    if (has_bug("takes-its-term-from-the-log")) ballot.term = entries[last].term;
    require(entries[last].term <= ballot.term, "the log is newer than the ballot");
    directory_fd = open(".", O_RDONLY);
    require(!fsync(directory_fd), "cannot sync the directory");
}

// The timeout grows, so that a slow network still gets a leader.
static void reset_election_timer(void) {
    long timeout_ms = ELECTION_MS * (1 + MIN(failed_elections, 4));
    deadline_ms = now_ms() + timeout_ms + random() % timeout_ms;
}

static void respond(struct request request, long value) {
    begin_response(request, value == READ ? "read_ok" : "add_ok");
    if (value == READ) {
        begin_list("value");
        for (long index = 1; index <= commit; index++)
            if (entries[index].value >= 0) put_item(entries[index].value);
    }
    send_message();
}

static void commit_until(long index) {
    while (commit < index) {
        commit++;
        if (waiting[commit].received_ms) respond(waiting[commit], entries[commit].value);
    }
}

static void begin_in_term(int node, const char *type) {
    begin_message(node, type);
    put_number("term", ballot.term);
}

static void replicate_to(int node) {
    long previous = MIN(next_index[node] - 1, last), end = MIN(last, previous + MAX_BATCH);
    begin_in_term(node, end > previous ? "append" : "heartbeat");
    put_number("previous", previous);
    put_number("previous_term", entries[previous].term);
    put_number("commit", commit);
    begin_list("entries");
    for (long index = previous + 1; index <= end; index++) {
        put_item(entries[index].term);
        put_item(entries[index].value);
    }
    send_message();
    next_index[node] = end + 1;
}

static void replicate(void) {
    for (int node = 0; node < node_count; node++)
        if (node != self) replicate_to(node);
    deadline_ms = now_ms() + HEARTBEAT_MS;
}

static void propose(long value) {
    append_entry(ballot.term, value);
    if (!has_bug("leader-does-not-sync")) sync_log();
    replicate();
}

static void begin_election(void) {
    role = CANDIDATE;
    leader = NOBODY;
    voters = 1u << self;
    save_ballot(ballot.term + 1, self);
    reset_election_timer();
    failed_elections++;
    for (int node = 0; node < node_count; node++) {
        if (node == self) continue;
        begin_in_term(node, "request_vote");
        put_number("last", last);
        put_number("last_term", entries[last].term);
        send_message();
    }
}

static bool is_up_to_date(long index, long term) {
    if (has_bug("compares-lengths")) return index >= last;
    if (has_bug("compares-terms")) return term >= entries[last].term;
    return term > entries[last].term || (term == entries[last].term && index >= last);
}

static void on_request_vote(void) {
    bool may_vote = ballot.vote == NOBODY || ballot.vote == sender() || has_bug("votes-twice");
    if (!may_vote || !is_up_to_date(number("last"), number("last_term"))) return;
    save_ballot(ballot.term, sender());
    reset_election_timer();
    begin_in_term(sender(), "vote");
    send_message();
}

static void on_vote(void) {
    voters |= 1u << sender();
    if (role != CANDIDATE || 2 * __builtin_popcount(voters) <= node_count) return;
    role = LEADER;
    leader = self;
    for (int node = 0; node < node_count; node++) {
        next_index[node] = last + 1;
        if (!has_bug("keeps-old-matches")) match_index[node] = has_bug("takes-logs-for-its-own") ? last + 1 : 0;
    }
    propose(NO_OP);
}

static void answer_leader(const char *type, long index) {
    begin_in_term(sender(), type);
    put_number("index", index);
    send_message();
}

// Stores the message's entries after this index, and returns the index of the last one.
static long store_entries(long index) {
    long items[2 * MAX_BATCH];
    int count = numbers("entries", items, 2 * MAX_BATCH);
    bool has_changed = false;
    if (count && index < last && has_bug("cuts-its-log")) cut_log_after(MAX(index, commit));
    for (int i = 0; i < count; i += 2) {
        index++;
        if (index <= last && (entries[index].term == items[i] || has_bug("keeps-conflicting-entries"))) continue;
        if (index <= last) cut_log_after(index - 1);
        append_entry(items[i], items[i + 1]);
        has_changed = true;
    }
    if (has_changed && !has_bug("follower-does-not-sync")) sync_log();
    return index;
}

static void on_append(void) {
    require(role != LEADER, "a term has two leaders");
    role = FOLLOWER;
    leader = sender();
    failed_elections = 0;
    reset_election_timer();
    if (has_bug("forgets-its-vote")) ballot.vote = NOBODY;
    long previous = number("previous");
    if (previous > last) return answer_leader("rejected", last);
    bool checks_term =
        !(has_type("heartbeat") && has_bug("trusts-heartbeats")) && !has_bug("ignores-the-previous-term");
    if (checks_term && entries[previous].term != number("previous_term")) {
        require(previous > commit, "the leader lacks a committed entry");
        return answer_leader("rejected", MAX(commit, previous - 2 * MAX_BATCH));
    }
    long matching = store_entries(previous);
    commit_until(MIN(number("commit"), has_bug("commits-what-it-has") ? last : matching));
    answer_leader("accepted", has_bug("reports-its-whole-log") ? last : matching);
}

static void on_accepted(int node) {
    long index = has_bug("counts-what-is-on-its-way") ? next_index[node] - 1 : number("index");
    bool is_news = index > match_index[node];
    match_index[node] = MAX(match_index[node], index);
    match_index[self] = last;
    for (long candidate = last; candidate > commit; candidate--) {
        int copies = 0;
        for (int each = 0; each < node_count; each++) copies += match_index[each] >= candidate;
        bool may_count = entries[candidate].term == ballot.term || has_bug("counts-old-terms");
        if (may_count && 2 * copies > node_count) commit_until(candidate);
    }
    next_index[node] = MAX(next_index[node], index + 1);
    if (is_news && next_index[node] <= last) replicate_to(node);
}

static void on_rejected(int node) {
    if (number("index") + 1 >= next_index[node]) return;
    next_index[node] = number("index") + 1;
    replicate_to(node);
}

static void on_peer_message(void) {
    if (number("term") > ballot.term) {
        if (role == LEADER) reset_election_timer();
        role = FOLLOWER;
        leader = NOBODY;
        save_ballot(number("term"), NOBODY);
    }
    bool is_current = number("term") == ballot.term;
    if (has_type("append") || has_type("heartbeat")) {
        if (is_current || (role == FOLLOWER && has_bug("follows-old-leaders"))) on_append();
        else answer_leader("outdated", 0);
    } else if (has_type("vote")) {
        if (is_current || has_bug("counts-old-votes")) on_vote();
    } else if (is_current && has_type("request_vote")) {
        on_request_vote();
    } else if (is_current && role == LEADER) {
        if (has_type("accepted")) on_accepted(sender());
        else if (has_type("rejected")) on_rejected(sender());
    }
}

static void on_request(struct request request, long value) {
    if (role == LEADER) {
        propose(value);
        waiting[last] = request;
        return;
    }
    if (leader != NOBODY && is_from_client()) {
        begin_message(leader, value == READ ? "read" : "add");
        put_request(request);
        put_number("element", value);
    } else {
        begin_response(request, "error");
        put_number("code", TEMPORARILY_UNAVAILABLE);
    }
    send_message();
}

int main(void) {
    unsigned seed;
    require(getrandom(&seed, sizeof seed, 0) == sizeof seed, "cannot get a seed");
    srandom(seed);
    recover();
    while (!node_count) receive(-1);
    reset_election_timer();
    for (;;) {
        long left_ms = deadline_ms - now_ms();
        if (left_ms <= 0 && role == LEADER) replicate();
        else if (left_ms <= 0) begin_election();
        else if (!receive(left_ms)) continue;
        else if (has_type("add")) on_request(current_request(), number("element"));
        else if (has_type("read")) on_request(current_request(), READ);
        else on_peer_message();
    }
}
