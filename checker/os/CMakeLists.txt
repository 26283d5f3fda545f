kelpie_room(checker/os
  SOURCES free_memory.cpp interrupt.cpp outside.cpp process.cpp result_folder.cpp shell_quote.cpp stack.cpp
          worker_pool.cpp dialog.cpp memory_guard.cpp program_path.cpp cgroup.cpp
  DEPENDS checker/eval trace/io
  LINKS Threads::Threads ${CMAKE_DL_LIBS})
