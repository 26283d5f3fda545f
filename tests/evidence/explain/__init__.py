"""What the report of a violation names."""
