// Runs `kelpie diff` on files of a temporary folder, with a bank as the specification.
#pragma once

#include <gmock/gmock.h>

#include <string>
#include <utility>
#include <vector>

#include "tests/support/cli_fixture.h"

namespace kelpie::cli {

using Lines = std::vector<std::string>;

class DiffTest : public CliTest {
 protected:
  // Deposits commute in every state, but only evaluation shows it for one account. Doubling commutes with no deposit.
  static constexpr const char* kBank = R"(---- MODULE Bank ----
EXTENDS Integers
CONSTANTS Accounts, Auditors
VARIABLES balance, open, mode
Init == balance = [a \in Accounts |-> 1] /\ open = {} /\ mode = "day"
Deposit(a, n) ==
  /\ n <= 100
  /\ n <= 50 \/ mode = "day"
  /\ balance' = [balance EXCEPT ![a] = @ + n]
  /\ UNCHANGED <<open, mode>>
Double(a) == balance' = [balance EXCEPT ![a] = (2 * @) % 1009] /\ UNCHANGED <<open, mode>>
Begin(r) == r \notin open /\ open' = open \cup {r} /\ UNCHANGED <<balance, mode>>
End(r, n) == r \in open /\ open' = open \ {r} /\ UNCHANGED <<balance, mode>>
Switch(m) == mode' = m /\ UNCHANGED <<balance, open>>
Look(who) == UNCHANGED <<balance, open, mode>>
Next == \/ \E a \in Accounts : Double(a) \/ \E n \in 1..200 : Deposit(a, n)
        \/ \E r \in REQUESTS : Begin(r) \/ \E n \in 0..200 : End(r, n)
        \/ \E m \in {"day", "night", "closed"} : Switch(m)
        \/ \E who \in Accounts \cup Auditors : Look(who)
====
)";

  void SetUp() override {
    CliTest::SetUp();
    WriteBank("spec");
  }

  static std::string Replaced(std::string text, const std::string& from, const std::string& to) {
    for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
      text.replace(at, from.size(), to);
    return text;
  }
  std::string WriteBank(const std::string& folder, const std::string& text = kBank) {
    Write(folder + "/Bank.cfg", "CONSTANTS Accounts = {a1, a2, a3, a4} Auditors = {eve}\nINIT Init\nNEXT Next\n");
    return Write(folder + "/Bank.tla", Replaced(text, "REQUESTS", "STRING"));
  }

  // `arguments` and `more` are JSON with single quotes.
  static std::string Line(const std::string& action, const std::string& arguments, const std::string& more = "") {
    return Replaced("{'action':'" + action + "','args':{" + arguments + "}" + (more.empty() ? "" : "," + more) + "}",
                    "'", "\"");
  }
  static std::string Deposit(const std::string& account, int amount, const std::string& more = "") {
    return Line("Deposit", "'a':'" + account + "','n':" + std::to_string(amount), more);
  }
  static std::string Double(const std::string& account, const std::string& more = "") {
    return Line("Double", "'a':'" + account + "'", more);
  }
  static std::string Begin(const std::string& request, const std::string& more = "") {
    return Line("Begin", "'r':'" + request + "'", more);
  }
  static std::string End(const std::string& request, int result = 0, const std::string& more = "") {
    return Line("End", "'r':'" + request + "','n':" + std::to_string(result), more);
  }

  std::string WriteLines(const std::string& name, const Lines& lines) {
    std::string text;
    for (const std::string& line : lines) text.append(Replaced(line, "'", "\"")).append("\n");
    return Write(name, text);
  }
  [[nodiscard]] std::string Read(const std::string& name) const {
    std::ostringstream text;
    text << std::ifstream(Path(name), std::ios::binary).rdbuf();
    return text.str();
  }
  static VerbRun Diff(Lines arguments) { return Call(RunDiff, std::move(arguments)); }
  VerbRun DiffLines(const Lines& left, const Lines& right, Lines more = {}) {
    more.insert(more.end(),
                {"--spec", Path("spec/Bank.tla"), WriteLines("left.jsonl", left), WriteLines("right.jsonl", right)});
    return Diff(std::move(more));
  }
  // "changed 3 4": the kind and the lines of the divergence, with 0 for none. "equal" if there is none.
  std::string DivergenceOf(const Lines& left, const Lines& right, Lines more = {}) {
    more.emplace_back("--json");
    const VerbRun run = DiffLines(left, right, std::move(more));
    if (run.exit != 1) return run.exit == 0 ? "equal" : run.err;
    const nlohmann::json found = run.json()["specs"][0]["divergence"];
    const auto line = [&](const char* side) { return found[side].is_null() ? "0" : found[side]["line"].dump(); };
    return found["kind"].get<std::string>() + " " + line("left") + " " + line("right");
  }

  static ::testing::AssertionResult Ends(const VerbRun& run, int exit, const std::string& text = "") {
    if (run.exit == exit && (run.out + run.err).find(text) != std::string::npos) return ::testing::AssertionSuccess();
    return ::testing::AssertionFailure() << "expected exit " << exit << " and `" << text << "`, got exit " << run.exit
                                         << "\n"
                                         << run.out << run.err;
  }
};

}  // namespace kelpie::cli
