"""Checks by entity, their deadlines and shards, and slicing."""
