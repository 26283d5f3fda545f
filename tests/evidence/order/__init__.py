"""The order of lines and files, and its oracle."""
