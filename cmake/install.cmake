# What `cmake --install` installs.
install(TARGETS kelpie-checker kelpie-trace kelpie-simulate kelpie-wal kelpie_z3 DESTINATION libexec/kelpie)
