// The tokens of a module or a model file, without comments.
//
//   const std::vector<Token> tokens = Tokenize(ReadFile(path));
//
// This is no full lexer: it tells apart only what the structure of a next-state relation needs.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

namespace kelpie::oracle {

struct Token {
  std::string text;
  std::size_t line = 0;
  std::size_t column = 0;  // from 0; a tab advances to a multiple of 8
  int depth = 0;           // of the brackets around it; a bracket is outside itself
};

using Tokens = std::span<const Token>;

[[nodiscard]] std::vector<Token> Tokenize(const std::string& text);

// Text in which every token has its original column, so that aligned lists keep their meaning. It starts and ends with
// a line break.
[[nodiscard]] std::string Verbatim(Tokens tokens);

[[nodiscard]] bool IsWord(const Token& token);

}  // namespace kelpie::oracle
