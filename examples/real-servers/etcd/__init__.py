"""Three members of etcd 3.4."""
