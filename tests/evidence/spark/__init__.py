"""The stages of the Spark job, without Spark."""
