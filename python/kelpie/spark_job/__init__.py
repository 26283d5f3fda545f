"""The modules of the Spark job, which `kelpie/spark.py` starts.

The first stage gives each piece of the log to `check --partition`, which says to which parts each line belongs. Spark
sorts the lines by part, and the second stage pipes each part into `check --part`. checker/entities/partition.h
describes what they exchange.

The checker decides what the job cannot know: which files of a folder are one log, in which order, and which lines no
rule takes.

The driver sends this folder to the executors, so its modules import nothing else of the package.
"""
