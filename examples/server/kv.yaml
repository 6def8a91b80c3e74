name: kv
image: localhost/kv:dev
start: --id={number} --data={data} --client={client} --peer={peer} --peers={others} --local-reads={local-reads}
member-format: "{number}={dial}"
election-timeout: 500ms
status: true
settings: {local-reads: false}
verify:
  - {expect: valid}
  - {set: {local-reads: true}, faults: "partition:target=leader", expect: [stale-read, inconsistent-history]}
