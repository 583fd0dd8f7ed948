#!/bin/sh
# Updates a vector, and reads it on a replica and after a clean restart. Exits with 0 only if both have the old vector.
# shellcheck source=/dev/null
. "$(dirname "$0")/servers.sh"

primary VADD vectors VALUES 2 1 0 item >/dev/null
old=$(primary VEMB vectors item)
primary VADD vectors VALUES 2 0 1 item >/dev/null
new=$(primary VEMB vectors item)
catch_up
replicated=$(replica VEMB vectors item)

restart_primary
recovered=$(primary VEMB vectors item)

printf '%-23s%s\n' 'After the first VADD:' "$old" 'After the second VADD:' "$new" 'On the replica:' "$replicated" 'After a restart:' "$recovered"
[ "$new" != "$old" ] && [ "$replicated" = "$old" ] && [ "$recovered" = "$old" ]
