// The formats that are written from the report model; docs/ci.md describes them. Text from traces and specifications
// stays text in each: it cannot become a link, markup or a workflow command.
#pragma once

#include <string>

#include "checker/ci/model.h"

namespace kelpie::ci {

// SARIF 2.1.0, with a result for each finding.
[[nodiscard]] std::string Sarif(const Model& model);

// GitHub-flavored Markdown that fits into a comment on a pull request.
[[nodiscard]] std::string Markdown(const Model& model);

// An LCOV tracefile on the lines of the TLA+ modules.
[[nodiscard]] std::string Lcov(const Model& model);

// Workflow commands of GitHub Actions that annotate the cause of each group of findings.
[[nodiscard]] std::string Annotations(const Model& model);
// `text` between two workflow commands that keep the runner from finding commands in it.
[[nodiscard]] std::string WithoutWorkflowCommands(const std::string& text);

// Text for a terminal or a log. A passing check of a project takes one line. The failures and the tally come last,
// where a reader of a log begins.
[[nodiscard]] std::string TextSummary(const Model& model);

[[nodiscard]] std::string JUnit(const Model& model);

// One page without scripts. It has the explanations as text, since the diagrams of report/html.h need the traces.
[[nodiscard]] std::string Html(const Model& model, const std::string& title);

}  // namespace kelpie::ci
