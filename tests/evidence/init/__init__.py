"""The mappings that `init` drafts."""
