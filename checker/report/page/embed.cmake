# Writes the style sheets and the SCRIPTS of this folder as C++ functions into OUTPUT. The modules become one module,
# so their top-level names must differ, and an import and a string must be one line.
set(source "#include <string_view>\nnamespace kelpie::report {\n")

function(embed function forbidden)
  set(all "")
  foreach(file IN LISTS ARGN)
    file(READ ${CMAKE_CURRENT_LIST_DIR}/${file} text)
    if(text MATCHES "${forbidden}")
      message(FATAL_ERROR "${file} contains ${CMAKE_MATCH_0}, which a page cannot hold")
    endif()
    string(REGEX REPLACE "\nimport [^\n]*" "" text "${text}")
    # Every page carries this text, so it loses its indentation and the comments that begin a line.
    string(REGEX REPLACE "\n +" "\n" text "\n${text}")
    string(REGEX REPLACE "\n/\\*[^*]*\\*+([^/*][^*]*\\*+)*/|\n//[^\n]*" "\n" text "${text}")
    string(REGEX REPLACE "\n\n+" "\n" text "${text}")
    string(APPEND all "${text}")
  endforeach()
  set(source "${source}std::string_view ${function}() { return R\"page(${all})page\"; }\n" PARENT_SCOPE)
endfunction()

embed(PageStyle "[<&]" page.css)
embed(ExplorerStyle "[<&]" explorer.css)
embed(ExplorerScript "src=|url\\(|fetch\\(|href=" ${SCRIPTS})
embed(LoaderScript "</?script|<!--|]]>" unpack.js loader.js)
file(WRITE ${OUTPUT} "${source}}\n")
