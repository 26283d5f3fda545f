"""What all verbs share: arguments, JSON, the terminal and error messages."""
