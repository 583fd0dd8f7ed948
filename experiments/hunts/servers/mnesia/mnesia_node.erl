%% Keeps a set of numbers in a replicated Mnesia table, and offers it to the HTTP clients of numbers.yaml.
-module(mnesia_node).
-export([main/1]).

-define(FOUNDER, 'db@n0').

-spec main([string()]) -> no_return().
main([Storage]) ->
    ok = application:set_env(mnesia, dir, Storage),
    ok = mnesia:start(),
    case lists:member(numbers, mnesia:system_info(tables)) of
        true -> ok;
        false -> create_copy(node())
    end,
    ok = mnesia:wait_for_tables([numbers], infinity),
    %% The open port tells Glomers that the node is ready.
    {ok, Listener} = gen_tcp:listen(8080, [binary, {packet, http_bin}, {active, false}, {reuseaddr, true}]),
    accept(Listener).

%% The founder creates the table, and the other nodes wait for it and copy it.
create_copy(?FOUNDER) ->
    {atomic, ok} = mnesia:change_table_copy_type(schema, node(), disc_copies),
    {atomic, ok} = mnesia:create_table(numbers, [{disc_copies, [node()]}]);
create_copy(Node) ->
    timer:sleep(100),
    case rpc:call(?FOUNDER, mnesia, table_info, [numbers, disc_copies]) of
        [_ | _] ->
            {ok, _} = mnesia:change_config(extra_db_nodes, [?FOUNDER]),
            {atomic, ok} = mnesia:change_table_copy_type(schema, Node, disc_copies),
            {atomic, ok} = mnesia:add_table_copy(numbers, Node, disc_copies);
        _ ->
            create_copy(Node)
    end.

accept(Listener) ->
    {ok, Socket} = gen_tcp:accept(Listener),
    spawn(fun() ->
        serve(Socket, none, 0),
        gen_tcp:close(Socket)
    end),
    accept(Listener).

%% Reads the head of one request, and responds. A failed transaction ends the connection, so its outcome is indeterminate.
serve(Socket, Method, Length) ->
    case gen_tcp:recv(Socket, 0) of
        {ok, {http_request, Requested, _, _}} -> serve(Socket, Requested, Length);
        {ok, {http_header, _, 'Content-Length', _, Value}} -> serve(Socket, Method, binary_to_integer(Value));
        {ok, {http_header, _, _, _, _}} -> serve(Socket, Method, Length);
        {ok, http_eoh} -> respond(Socket, catch execute(Method, Socket, Length));
        _ -> ok
    end.

execute('POST', Socket, Length) ->
    ok = inet:setopts(Socket, [{packet, raw}]),
    {ok, Body} = gen_tcp:recv(Socket, Length),
    {atomic, ok} = mnesia:sync_transaction(fun() -> mnesia:write({numbers, binary_to_integer(Body), true}) end),
    {ok, "{}"};
execute('GET', _, _) ->
    {atomic, Numbers} = mnesia:transaction(fun() -> mnesia:all_keys(numbers) end),
    {ok, io_lib:format("~w", [lists:sort(Numbers)])}.

respond(Socket, {ok, Body}) ->
    Length = integer_to_list(iolist_size(Body)),
    gen_tcp:send(Socket, ["HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: ", Length, "\r\n\r\n", Body]);
respond(_, Failure) ->
    logger:warning("The request failed: ~p", [Failure]).
