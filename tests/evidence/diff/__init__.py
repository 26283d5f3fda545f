"""`diff` of logs, its baselines and its gates."""
