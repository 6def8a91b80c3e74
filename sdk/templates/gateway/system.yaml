# Describes a server for Labrys. docs/reference/system-file.md in Labrys describes all fields, and
# 'labrys systems check @NAME@/@NAME@.yaml --dry-run' shows what the placeholders in braces become.
name: @NAME@

# Starts one node. It keeps its data in {data}, listens on {peer} and {client}, and dials {others}.
start: @NAME@-server --id={id} --data={data} --peer={peer} --client={client} --join={others}
member-format: "{id}={dial}"

# Uncomment what applies to your server.
# addresses: common                        # All nodes must know a peer by the same address.
# client-port: peer                        # Clients and peers share one port.
# ports: [gossip]                          # Further ports for peers, such as {gossip-port}.
# init: @NAME@-server format {data}        # Prepares an empty data directory.
# first-node: {arguments: --bootstrap}

# Labrys starts a gateway for each node. For a driver that finds the leader, pass {cluster}.
@COMMANDS@

# Without a known leader, faults can't aim at it. 'url' or 'run' can replace 'log' and 'until'.
# leader: {log: became leader, until: became follower, term: 'term (\d+)'}

# The maximum election timeout of your server.
election-timeout: 1s
