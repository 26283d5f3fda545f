// The ways in which a logged value may spell a value of the specification: as it is, as digits, as another name.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "checker/init/trial/draft.h"

namespace kelpie::init {

// A conversion that makes the two sides of an equation comparable.
struct Reading {
  std::string of_field = {};  // an operator that is applied to the field; may be empty
  std::string of_state = {};  // one that is applied to the value of the specification
  std::string definition = {};

  [[nodiscard]] std::string FieldText(const std::string& field) const;
  [[nodiscard]] std::string StateText(const std::string& state) const;
};

class Readings {
 public:
  explicit Readings(const Inputs& inputs);

  // The most likely first. Empty if the values of the column cannot be of that type.
  // The column outlives the object.
  [[nodiscard]] const std::vector<Reading>& Of(const Column& column, Type type) const;
  // Whether the specification or its model has that string or name.
  [[nodiscard]] bool IsWord(const std::string& text) const { return words_.contains(text); }

 private:
  [[nodiscard]] std::vector<Reading> OfValues(const Column& column, Type type) const;
  [[nodiscard]] std::vector<Reading> OfText(const Column& column, Type type) const;
  [[nodiscard]] std::string WordLike(const std::string& logged) const;
  [[nodiscard]] Reading NameTable(const std::set<std::string>& texts) const;

  const resolve::ResolvedSpec& spec_;
  std::set<std::string> words_;
  std::string nothing_;
  mutable std::map<std::string, std::string> table_names_;  // by the rows of the table
  mutable std::map<std::pair<const Column*, Type>, std::vector<Reading>> cache_;
};

}  // namespace kelpie::init
