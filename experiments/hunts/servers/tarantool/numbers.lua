-- Keeps numbers in a replicated space, and serves them over HTTP: POST /numbers/N adds one, and GET /numbers lists all.
local json = require('json')
local socket = require('socket')

local storage, node = arg[1], arg[2]

box.cfg({
    work_dir = storage,
    listen = 3301,
    replication = {'db-1:3301', 'db-2:3301', 'db-3:3301'},
    replication_connect_timeout = 2,
    replication_connect_quorum = 1,
    read_only = node ~= 'db-1', -- so that db-1 founds the replica set
    memtx_memory = 64 * 1024 * 1024,
})
if node == 'db-1' then
    box.once('schema', function()
        box.schema.user.grant('guest', 'replication')
        box.schema.space.create('numbers'):create_index('primary')
    end)
end
box.cfg({read_only = false})

local function answer(method, path)
    if method == 'POST' then
        box.space.numbers:replace({tonumber(path:match('%d+$'))})
        return '{}'
    end
    return json.encode({value = box.space.numbers:pairs():map(function(tuple) return tuple[1] end):totable()})
end

socket.tcp_server('0.0.0.0', 8080, function(client)
    local method, path = (client:read('\r\n\r\n') or ''):match('^(%u+) (%S+)')
    local has_succeeded, body = pcall(answer, method, path)
    local status = has_succeeded and '200 OK' or '500 Internal Server Error'
    body = tostring(body)
    client:write(('HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s'):format(status, #body, body))
end)
