pub mod raft;

pub mod proto {
    pub mod raftpb {
        pub type RequestVoteArgs = RequestVoteReply;

        /// The first two numbers of a message. In a request, only the term is meaningful.
        #[derive(Debug, Default)]
        pub struct RequestVoteReply {
            pub term: u64,
            pub vote_granted: bool,
        }

        impl std::str::FromStr for RequestVoteReply {
            type Err = std::num::ParseIntError;

            fn from_str(text: &str) -> Result<Self, Self::Err> {
                let words: Vec<_> = text.split(' ').collect();
                Ok(Self { term: words[0].parse()?, vote_granted: words[1] == "1" })
            }
        }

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
