-- Keeps numbers in a synchronous space, and serves them over HTTP: POST /numbers/N adds one, and GET /numbers lists all.
local json = require('json')
local socket = require('socket')

local storage, is_leader, members = arg[1], arg[2] == 'db-1', arg[3]:split(',')

box.cfg({
    work_dir = storage,
    listen = 3301,
    read_only = not is_leader,
    replication = not is_leader and members[1] or nil,
    replication_synchro_quorum = math.floor(#members / 2) + 1,
    replication_synchro_timeout = 2,
    memtx_memory = 64 * 1024 * 1024,
})
if is_leader then
    box.once('schema', function()
        box.schema.space.create('numbers', {is_sync = true}):create_index('primary')
        box.schema.user.grant('guest', 'replication')
    end)
end

local REFUSALS = {[box.error.READONLY] = true, [box.error.SYNC_QUORUM_TIMEOUT] = true, [box.error.SYNC_ROLLBACK] = true}

local function execute(method, path)
    if method == 'POST' then
        return box.space.numbers:insert({tonumber(path:match('%d+$'))})
    end
    return box.space.numbers:pairs():map(function(tuple) return tuple[1] end):totable()
end

socket.tcp_server('0.0.0.0', 8080, function(client)
    local has_succeeded, result = pcall(execute, (client:read('\r\n\r\n') or ''):match('^(%u+) (%S+)'))
    local status = '200 OK'
    if not has_succeeded then
        status = REFUSALS[result.code] and '409 Conflict' or '500 Internal Server Error'
    end
    local body = json.encode(result)
    client:write(('HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s'):format(status, #body, body))
end)
