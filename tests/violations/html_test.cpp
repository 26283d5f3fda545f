// --html of check, read by a parser that is not ours and held to --json.
#include <functional>
#include <set>

#include "tests/support/stock_fixture.h"
#include "tests/support/xml_tree.h"

namespace kelpie::cli::html_test {
namespace {

using nlohmann::json;
using test::XmlElement;

// A value of the JSON as TLA+ text.
std::string TlaText(const json& value) {
  const auto list = [](const json& items, const char* open, const char* close) {
    std::string text = open;
    for (std::size_t i = 0; i < items.size(); ++i) text += (i > 0 ? ", " : "") + TlaText(items[i]);
    return text + close;
  };
  if (value.is_boolean()) return value.get<bool>() ? "TRUE" : "FALSE";
  if (value.is_string()) return '"' + value.get<std::string>() + '"';
  if (value.is_array()) return list(value, "<<", ">>");
  if (!value.is_object()) return value.dump();
  if (value.contains("#model")) return value["#model"];
  if (value.contains("#set")) return list(value["#set"], "{", "}");
  std::string text;
  if (value.contains("#map")) {
    for (const json& entry : value["#map"])
      text += (text.empty() ? "(" : " @@ ") + TlaText(entry[0]) + " :> " + TlaText(entry[1]);
    return text + ")";
  }
  for (const auto& [field, part] : value.items()) text += (text.empty() ? "[" : ", ") + field + " |-> " + TlaText(part);
  return text + "]";
}

std::string OneLine(const std::string& text) {
  std::istringstream words(text);
  std::string line;
  for (std::string word; words >> word;) line += (line.empty() ? "" : " ") + word;
  return line;
}

class Html : public StockTest {
 protected:
  [[nodiscard]] std::string Text() const {
    std::stringstream text;
    text << std::ifstream(folder_ / "report.html", std::ios::binary).rdbuf();
    return text.str();
  }
  [[nodiscard]] XmlElement Page() const {
    const test::XmlTree tree = test::ParseXml(Text());
    EXPECT_EQ(tree.error, "");
    return tree.root;
  }
  // All elements below with this class, in the order of the text.
  static std::vector<XmlElement> OfClass(const XmlElement& root, const std::string& name) {
    std::vector<XmlElement> found;
    const std::function<void(const XmlElement&)> visit = [&](const XmlElement& element) {
      const auto classes = element.attributes.find("class");
      if (classes != element.attributes.end() &&
          (" " + classes->second + " ").find(" " + name + " ") != std::string::npos)
        found.push_back(element);
      for (const XmlElement& child : element.children) visit(child);
    };
    visit(root);
    return found;
  }
  static std::string AllText(const XmlElement& root) {
    std::string text = root.text;
    for (const XmlElement& child : root.children) text += " " + AllText(child);
    return text;
  }
  // Holds one check of the page to its JSON.
  static void Compare(const XmlElement& shown, const json& check) {
    const std::string summary = AllText(*shown.Find("summary"));
    EXPECT_NE(summary.find("event " + check["failed_at"].dump()), std::string::npos) << summary;
    EXPECT_NE(summary.find(".jsonl:" + check["event"]["line"].dump() + ")"), std::string::npos) << summary;
    const std::vector<XmlElement> explanations = OfClass(shown, "explanation");
    ASSERT_EQ(explanations.size(), check["explanations"].size());
    for (std::size_t i = 0; i < explanations.size(); ++i) CompareOne(explanations[i], check["explanations"][i]);
  }
  static void CompareOne(const XmlElement& shown, const json& explanation) {
    const std::vector<XmlElement> conjuncts = OfClass(shown, "conjunct");
    ASSERT_EQ(conjuncts.size(), explanation["conjuncts"].size());
    for (std::size_t i = 0; i < conjuncts.size(); ++i) {
      const json& expected = explanation["conjuncts"][i];
      const XmlElement& line = *conjuncts[i].Find("details")->Find("summary");
      const std::string text = OneLine(expected["text"]);
      EXPECT_EQ(line.Find("code")->text, text);
      EXPECT_EQ(OfClass(line, "truth").at(0).text, expected["value"] == true    ? "TRUE"
                                                   : expected["value"] == false ? "FALSE"
                                                                                : "not reached");
      const std::string place = OfClass(line, "place").at(0).text;
      EXPECT_EQ(place.substr(place.find(':') + 1), expected["place"]["line"].dump());
      std::map<std::string, std::string> values;
      const auto add = [&](const json& formula) {
        for (const auto& [name, value] : formula["bindings"].items()) {
          if (OneLine(name) != OneLine(formula["text"])) values[OneLine(name)] = TlaText(value);
        }
      };
      add(expected);
      for (const json& cause : expected["causes"]) add(cause);
      std::map<std::string, std::string> shown_values;
      const std::vector<XmlElement> names = OfClass(conjuncts[i], "name");
      for (std::size_t k = 0; k < names.size(); ++k)
        shown_values[names[k].text] = OfClass(conjuncts[i], "value").at(k).text;
      EXPECT_EQ(shown_values, values) << text;
    }
    for (const char* side : {"found", "expected"}) {
      const std::vector<XmlElement> cells = OfClass(shown, side);
      std::multiset<std::string> shown_values;
      std::multiset<std::string> told;
      for (const XmlElement& cell : cells) shown_values.insert(cell.text);
      for (const auto& [path, value] : explanation[side].items()) told.insert(TlaText(value));
      EXPECT_EQ(shown_values, told) << side;
    }
  }
};

TEST_F(Html, ShowsTheEventTheConjunctsAndTheValuesOfTheJson) {
  const std::string guard = Trace("guard.jsonl", sell_ + sell_);
  const std::string effect = Trace("effect.jsonl", R"({"action":"Sell","args":{"i":"pear","q":1},)"
                                                   R"("updates":{"sold":{"#set":["apple"]}}})"
                                                   "\n");
  const std::string good = Trace("good.jsonl", sell_);
  const VerbRun run = Check({good, guard, effect, "--json", "--html", Path("report.html")});
  EXPECT_EQ(run.exit, 1);
  const json result = run.json();
  const std::vector<XmlElement> checks = OfClass(Page(), "check");
  ASSERT_EQ(checks.size(), 3U);
  Compare(checks[0], result["checks"][1]);
  Compare(checks[1], result["checks"][2]);
  EXPECT_EQ(checks[2].attributes.at("class"), "check conforms") << "what passes comes last";
  EXPECT_EQ(checks[0].attributes.count("open"), 1U);
  EXPECT_EQ(checks[2].attributes.count("open"), 0U);
}

// Of an invariant: what of it is false, for which element, by which values, and that the event itself wrote them.
TEST_F(Html, ShowsWhyAnInvariantIsBroken) {
  Write("Shop.tla",
        "---- MODULE Shop ----\nEXTENDS Stock\nLeft == \\A i \\in Items : i \\in sold => stock[i] > 1\n====\n");
  Write("Shop.cfg", "CONSTANT Items = {apple, pear}\nINIT Init\nNEXT Next\nINVARIANT Left\n");
  const std::string trace = Write("empty.jsonl", sell_);
  const VerbRun run = Check({trace, "--spec", Path("Shop.tla"), "--json", "--html", Path("report.html")});
  ASSERT_EQ(run.exit, 1) << run.out << run.err;
  const json check = run.json()["checks"][0];
  EXPECT_EQ(check["check"], 6);
  ASSERT_EQ(check["explanations"][0]["conjuncts"].size(), 1U);
  ASSERT_FALSE(check["explanations"][0]["conjuncts"][0]["causes"].empty());
  Compare(OfClass(Page(), "check").at(0), check);
  const std::string reason = AllText(OfClass(Page(), "reason").at(0));
  for (const char* part : {"leads to a state that breaks the invariant", "Left", "stock[i] > 1", "(by event 1 (empty.jsonl:1), Sell)"})
    EXPECT_NE(reason.find(part), std::string::npos) << reason;
}

TEST_F(Html, TheReasonIsOneSentenceWithTheValuesThatDecide) {
  const std::string guard = Trace("guard.jsonl", sell_ + sell_);
  EXPECT_EQ(Check({guard, "--html", Path("report.html")}).exit, 1);
  const std::vector<XmlElement> reasons = OfClass(Page(), "reason");
  ASSERT_EQ(reasons.size(), 1U);
  std::string code;
  for (const XmlElement& part : reasons[0].children) code += part.text + "|";
  EXPECT_EQ(code, "stock[i] >= q|stock[i]|0|q|2|");
  EXPECT_EQ(reasons[0].text, "Sell needs , but  is  (by event 1 (guard.jsonl:2), Sell) and  is .");
}

// The number of an event is its place among those of all nodes, which no file shows: its name stands beside it.
TEST_F(Html, EventsOfNodesAreNamedBesideTheirNumbers) {
  const auto sell = [](const std::string& node, const std::string& more) {
    return R"({"node":")" + node + R"(","incarnation":1,"seq":1,"action":"Sell","args":{"i":"apple","q":2})" + more +
           "}\n";
  };
  const std::string trace = Trace("shop.jsonl", sell("b", "") + sell("a", R"(,"causes":[["b",1,1]])"));
  const VerbRun run = Check({trace, "--html", Path("report.html")});
  EXPECT_EQ(run.exit, 1) << run.err;
  for (const char* part : {"set by event 1 (shop.jsonl:2), Sell(i = apple, q = 2)", "swapping events 1 (shop.jsonl:2) and 2 (shop.jsonl:3)"})
    EXPECT_NE(run.out.find(part), std::string::npos) << run.out;
  EXPECT_NE(AllText(OfClass(Page(), "reason").at(0)).find("(by event 1 (shop.jsonl:2), Sell)"), std::string::npos);
  const json repairs = Check({trace, "--json"}).json()["explanations"][0]["repairs"];
  ASSERT_FALSE(repairs.empty());
  for (const json& repair : repairs) EXPECT_EQ(repair["event_id"], repair["event"] == 1 ? "b/1/1" : "a/1/1");
}

TEST_F(Html, ValuesAndNamesOfAnyBytesStayText) {
  const std::string trace =
      Trace("<script>alert(1)<\xff.jsonl", R"({"action":"Sell","args":{"i":"</style><script>&\u0000\"'","q":2}})"
                                           "\n");
  EXPECT_NE(Check({trace, "--html", Path("report.html"), "--html-title", "<b>&"}).exit, 0);
  EXPECT_EQ(OfClass(Page(), "check").size(), 1U);
  EXPECT_EQ(Text().find("<script>"), std::string::npos);
  EXPECT_NE(Text().find("&lt;b&gt;&amp;"), std::string::npos);
}

TEST_F(Html, NothingIsLoadedFromElsewhere) {
  const std::string guard = Trace("guard.jsonl", sell_ + sell_);
  EXPECT_EQ(Check({guard, "--html", Path("report.html")}).exit, 1);
  for (const char* word : {"src=", "href=", "url(", "@import", "\nimport", "fetch(", "<link"})
    EXPECT_EQ(Text().find(word), std::string::npos) << word;
}

TEST_F(Html, WhatIsNoVerdictSaysWhy) {
  const std::string unknown = Trace("unknown.jsonl", R"({"action":"Steal"})"
                                                     "\n");
  EXPECT_EQ(Check({unknown, Path("none.jsonl"), "--html", Path("report.html")}).exit, 3);
  const std::vector<XmlElement> checks = OfClass(Page(), "check");
  ASSERT_EQ(checks.size(), 2U);
  for (const XmlElement& check : checks) {
    EXPECT_EQ(check.attributes.at("class"), "check bad_input");
    EXPECT_FALSE(OfClass(check, "reason").at(0).text.empty());
  }
  EXPECT_NE(AllText(checks[0]).find("Steal"), std::string::npos);
}

TEST_F(Html, APathThatCannotBeWrittenEndsTheRunBeforeItBegins) {
  const VerbRun run = Check({Trace("good.jsonl", sell_), "--html", Path("no/such/folder/report.html")});
  EXPECT_EQ(run.exit, 3);
  EXPECT_EQ(run.out, "");
}

}  // namespace
}  // namespace kelpie::cli::html_test
