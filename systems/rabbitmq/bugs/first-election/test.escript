#!/usr/bin/env escript
%% Shows that a Ra cluster elects no leader if its first candidate dies after the others have voted.
%% Usage: ERL_LIBS=RABBITMQ_HOME/plugins escript test.escript EMPTY_DIRECTORY
-mode(compile).

main([Directory]) ->
    logger:set_primary_config(level, none),
    {ok, _} = ra:start_in(Directory),
    run(after_election, fun(_) -> ok end),
    run(during_election, fun suspend_at_first_vote/1).

run(Name, Prepare) ->
    Members = [First, Second, _] = [{list_to_atom(lists:concat([Name, N])), node()} || N <- [1, 2, 3]],
    [ok = ra:start_server(default, Name, Id, {simple, fun erlang:'+'/2, 0}, Members) || Id <- Members],
    Candidate = whereis(element(1, First)),
    ok = Prepare(Candidate),
    ok = ra:trigger_election(First),
    timer:sleep(2000),
    {parent, Supervisor} = process_info(Candidate, parent),
    exit(Supervisor, kill),
    exit(Candidate, kill),
    timer:sleep(1000),
    ok = ra:restart_server(default, First),
    timer:sleep(15000),
    io:format("killed ~w: ~w~n", [Name, element(1, ra:process_command(Second, 1, 2000))]).

%% The candidate receives its own vote first.
suspend_at_first_vote(Candidate) ->
    Hook = fun(0, {in, {_, Message}, _}, _) when element(1, Message) =:= request_vote_result -> 1;
              (1, {in, {_, Message}, _}, _) when element(1, Message) =:= request_vote_result -> timer:sleep(infinity);
              (Votes, _, _) -> Votes
           end,
    sys:install(Candidate, {Hook, 0}).
