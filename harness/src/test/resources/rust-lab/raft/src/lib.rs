pub mod raft;

pub mod proto {
    pub mod raftpb {
        pub type RequestVoteArgs = String;
        pub type RequestVoteReply = String;

        pub struct RaftClient(pub labrpc::Client);

        impl RaftClient {
            pub fn new(client: labrpc::Client) -> Self {
                Self(client)
            }
        }

        pub fn add_raft_service(
            node: crate::raft::Node,
            builder: &mut labrpc::ServerBuilder,
        ) -> labrpc::Result<()> {
            builder.0 = Some(std::sync::Arc::new(move |method, body| node.handle(method, body)));
            Ok(())
        }
    }
}
