"""How logs are read: notations, joined lines, time stamps, rotation and values."""
