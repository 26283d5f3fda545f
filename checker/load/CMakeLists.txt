kelpie_room(checker/load
  SOURCES mapping_loading.cpp pattern_check.cpp ignored_files.cpp second_model.cpp shared_specs.cpp spec_choice.cpp spec_loading.cpp
  DEPENDS checker/os checker/slice checker/observe checker/eval trace/order)
