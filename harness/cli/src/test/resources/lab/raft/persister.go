package raft

type Persister struct{ state []byte }

func (p *Persister) SaveRaftState(state []byte) { p.state = state }
func (p *Persister) ReadRaftState() []byte      { return p.state }
func (p *Persister) ReadSnapshot() []byte       { return nil }
