"""Model files, and `explore`."""
