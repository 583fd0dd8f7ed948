// A node that keeps a set in a store. Several nodes form a ring: an element is acknowledged when the node that has
// received it and the next one have stored it, and a read collects the elements of all nodes.
#include "store.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

char padding[];

// An element with a damaged value counts as lost.
void report_element(long element, const void *value, size_t size) {
    if (size == sizeof padding && !memcmp(value, padding, size)) put_item(element);
}

static int next_node(void) { return (self + 1) % node_count; }

static void on_add(struct request request) {
    add_element(number("element"));
    if (node_count > 1 && is_from_client()) {
        begin_message(next_node(), "add");
        put_request(request);
        put_number("element", number("element"));
    } else {
        begin_response(request, "add_ok");
    }
    send_message();
}

static void on_read(struct request request) {
    if (next_node() == request.origin) {
        begin_response(request, "read_ok");
    } else {
        begin_message(next_node(), "read");
        put_request(request);
    }
    begin_list("value");
    copy_items("value");
    read_elements();
    send_message();
}

static void on_maintain(struct request request) {
    maintain_store();
    begin_response(request, "maintain_ok");
    send_message();
}

int main(int count, char **arguments) {
    memset(padding, '.', sizeof padding);
    if (chdir(getenv("GLOMERS_STORAGE"))) die("cannot enter the storage directory");
    bool is_new = access("installed", F_OK);
    open_store(is_new, count > 1 ? arguments[1] : "");
    // Not every library promises that a new store is durable.
    if (is_new && syncfs(creat("installed", 0600))) die("cannot sync the new store");
    for (;;) {
        if (!receive(-1)) continue;
        if (has_type("add")) on_add(current_request());
        else if (has_type("read")) on_read(current_request());
        else if (has_type("maintain")) on_maintain(current_request());
    }
}
