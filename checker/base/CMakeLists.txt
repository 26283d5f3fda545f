kelpie_room(checker/base SOURCES assert.cpp)
