kelpie_room(checker/value
  SOURCES
    block_pool.cpp frozen_values.cpp function_changes.cpp name_index.cpp symbol.cpp value.cpp value_changed_set.cpp
    value_order.cpp value_set.cpp value_text.cpp value_tree.cpp)
