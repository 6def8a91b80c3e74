pub trait Persister: Send {
    fn raft_state(&self) -> Vec<u8>;
    fn snapshot(&self) -> Vec<u8>;
    fn save_raft_state(&self, state: Vec<u8>);
    fn save_state_and_snapshot(&self, state: Vec<u8>, snapshot: Vec<u8>);
}
