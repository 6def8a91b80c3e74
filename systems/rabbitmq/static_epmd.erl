%% Replaces Erlang's port mapper with the table in the variable PEERS, such as
%% "n1=127.0.0.1:4001 n2=127.0.0.1:4002". Each node can then reach each peer through its own proxy.
-module(static_epmd).
-export([start_link/0, register_node/2, register_node/3, listen_port_please/2, port_please/2,
         port_please/3, address_please/3, names/1]).

-define(PROTOCOL_VERSION, 6).

start_link() -> ignore.

register_node(Name, Port) -> register_node(Name, Port, inet).

%% The runtime replaces -1 with a random number that distinguishes this start from earlier ones.
register_node(_Name, _Port, _Family) -> {ok, -1}.

%% Command line tools and peer discovery start temporary nodes, which are not in the table.
listen_port_please(Name, _Host) ->
    case lookup(Name) of
        [{_, Port}] -> {ok, Port};
        [] -> {ok, 0}
    end.

port_please(Name, Host) -> port_please(Name, Host, infinity).

port_please(Name, _Host, _Timeout) ->
    case lookup(Name) of
        [{_, Port}] -> {port, Port, ?PROTOCOL_VERSION};
        [] -> noport
    end.

address_please(Name, _Host, Family) ->
    case lookup(Name) of
        [{Host, Port}] ->
            case inet:getaddr(Host, Family) of
                {ok, Address} -> {ok, Address, Port, ?PROTOCOL_VERSION};
                Error -> Error
            end;
        [] -> {error, nxdomain}
    end.

names(_Host) -> {ok, []}.

lookup(Name) when is_atom(Name) -> lookup(atom_to_list(Name));
lookup(Name) ->
    [{Host, list_to_integer(Port)}
     || Peer <- string:lexemes(os:getenv("PEERS"), " "),
        [Id, Host, Port] <- [string:lexemes(Peer, "=:")],
        Id =:= Name].
