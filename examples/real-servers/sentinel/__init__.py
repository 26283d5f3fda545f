"""Three sentinels of Redis 7.0."""
