---- MODULE KelpieModule ----
EXTENDS Kelpie
VARIABLE x
Texts == <<Matches(LinePrefix, "a"), Captures(LineFile, "(a)"), LineNumber, LogLines>>
Steps == Repeat(x' = x, 1, 2)
Words == <<LogNull, LogWord("a"), LogText("a")>>
====
