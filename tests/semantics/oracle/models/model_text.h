// A model file and the definitions that its specification can use, read as tokens and without the checker's front end.
//
//   const ModelText model("Lock.tla", "Lock.cfg");
//   model.Find("Next")->body;  model.ConfigWithout({"VIEW"});
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>

#include "tests/semantics/oracle/models/tokens.h"

namespace kelpie::oracle {

struct Definition {
  std::vector<std::string> parameters;
  Tokens body;
  // A copy of the body in a module that extends the specification means the same, and the parameters are values.
  bool is_copyable = false;
};

class ModelText {
 public:
  // Reads the modules beside `spec` that it extends or instantiates without a name.
  ModelText(const std::string& spec, const std::string& config);
  ModelText(const ModelText&) = delete;
  ModelText& operator=(const ModelText&) = delete;

  [[nodiscard]] const std::string& module() const { return module_; }
  [[nodiscard]] const std::string& folder() const { return folder_; }
  [[nodiscard]] const Definition* Find(const std::string& name) const;
  // The text and the bodies of all definitions that it mentions, directly or not, overrides included.
  [[nodiscard]] std::vector<Tokens> Closure(Tokens text) const;

  // Keywords are singular here: INVARIANT stands for INVARIANTS, too.
  [[nodiscard]] Tokens Section(const std::string& keyword) const;  // the first of that keyword; empty if none
  [[nodiscard]] std::string ConfigWithout(const std::set<std::string>& keywords) const;

 private:
  void ReadConfig(const std::string& config);
  void ReadModule(const std::string& name, bool is_copyable);
  void ReadUnit(Tokens unit, bool is_copyable);

  std::string module_;
  std::string folder_;
  std::deque<std::vector<Token>> files_;  // all Tokens point into them
  std::set<std::string> modules_;
  std::map<std::string, Definition> definitions_;
  std::multimap<std::string, Tokens> overrides_;          // by the name on the left: the whole entry
  std::vector<std::pair<std::string, Tokens>> sections_;  // of the model file
};

}  // namespace kelpie::oracle
