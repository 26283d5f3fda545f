"""Hidden steps, liveness, and the limits of a search."""
