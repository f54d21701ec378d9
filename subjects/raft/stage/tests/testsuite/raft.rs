//! The world's own tests check its Chinese, since they know which events come from etcd-raft and which are ours.

test_kit::stage_tests!(raft_stage::RaftStage);
