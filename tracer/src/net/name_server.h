// Answers the DNS queries of a node in an image, at the address where Docker does that. nginx, HAProxy and mail servers
// ask a DNS server for the names of other services, and never read /etc/hosts.
#pragma once

#include "net/address.h"

#include <stdbool.h>
#include <stdio.h>

// Gives the node a name server. `write_hosts` writes the names that it knows, in the format of /etc/hosts.
void offer_name_server(void (*write_hosts)(FILE *to));

// Returns whether this destination is the name server, which then starts if it has not yet.
bool reach_name_server(const struct socket_address *to);

// Answers all queries that have arrived. Returns whether there were any.
bool answer_name_queries(void);
