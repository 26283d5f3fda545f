// The events that led to a rejected one, as a diagram: a lane for each node, time downwards, messages as arrows.
#include <algorithm>
#include <cmath>
#include <map>

#include "checker/refine/event_number.h"
#include "checker/report/html/html_parts.h"
#include "checker/report/phrases.h"
#include "checker/report/story.h"

namespace kelpie::report {

namespace {

// Pixels; the heights are those of page/story.css.
constexpr int kLabelHeight = 26;
constexpr int kEventHeight = 44;
constexpr int kGapHeight = 26;
constexpr double kRadius = 6;

std::string Pixels(double value) { return FixedText(value, 1); }

// Labels that fit a lane and differ: the names, or the names without the words that all begin with, or numbers.
std::vector<std::string> LaneLabels(const std::vector<std::string>& nodes, std::size_t length_max) {
  const auto all_fit = [&](const std::vector<std::string>& labels) {
    return std::ranges::all_of(labels, [&](const std::string& label) { return label.size() <= length_max; });
  };
  if (all_fit(nodes)) return nodes;
  // The names are sorted, so the first and the last have the least in common.
  auto common =
      static_cast<std::size_t>(std::ranges::mismatch(nodes.front(), nodes.back()).in1 - nodes.front().begin());
  common = common == 0 ? 0 : nodes.front().find_last_of("-_./: ", common - 1) + 1;
  std::vector<std::string> labels;
  labels.reserve(nodes.size());
  for (const std::string& node : nodes) labels.push_back(node.substr(common));
  if (all_fit(labels) && !labels.front().empty()) return labels;
  for (std::size_t i = 0; i < labels.size(); ++i) labels[i] = "#" + std::to_string(i + 1);
  return labels;
}

class Diagram {
 public:
  Diagram(const Story& story, HtmlWriter& html)
      : story_(story),
        html_(html),
        lane_width_(story.nodes.size() > 6 ? 30 : 44),
        labels_(LaneLabels(story.nodes, lane_width_ > 40 ? 7 : 4)) {
    int y = kLabelHeight;
    std::uint64_t last = 0;
    for (const StoryEvent& event : story.events) {
      if (last != 0 && event.index != last + 1) y += kGapHeight;
      y_of_[event.index] = y + 12;
      y += kEventHeight;
      last = event.index;
    }
    height_ = y;
  }

  void Write() {
    const int width = static_cast<int>(story_.nodes.size()) * lane_width_ + 20;
    const std::string size = std::to_string(width) + " " + std::to_string(height_);
    html_.Open("svg", "",
               {{"xmlns", "http://www.w3.org/2000/svg"},
                {"width", std::to_string(width)},
                {"height", std::to_string(height_)},
                {"viewBox", "0 0 " + size},
                {"role", "img"},
                {"aria-label", "events of each node, time downwards"}});
    for (std::size_t lane = 0; lane < story_.nodes.size(); ++lane) WriteLane(lane);
    for (const StoryLink& link : story_.links) WriteLink(link);
    for (const StoryEvent& event : story_.events) WriteDot(event);
    html_.Close();
  }

  void WriteLegend() {
    if (labels_ == story_.nodes) return;
    html_.Open("p", "soft").Text("Lanes: ");
    for (std::size_t lane = 0; lane < labels_.size(); ++lane)
      html_.Text((lane == 0 ? "" : ", ") + labels_[lane] + " is ").Put("code", "", story_.nodes[lane]);
    html_.Text(".").Close();
  }

 private:
  [[nodiscard]] double X(const std::string& node) const {
    const auto at = std::lower_bound(story_.nodes.begin(), story_.nodes.end(), node);
    return 4 + lane_width_ * (0.5 + static_cast<double>(at - story_.nodes.begin()));
  }

  void WriteLane(std::size_t lane) {
    const std::string x = Pixels(X(story_.nodes[lane]));
    html_.Open("text", "node", {{"x", x}, {"y", "14"}}).Text(labels_[lane]);
    html_.Put("title", "", story_.nodes[lane]).Close();
    html_.Put("line", "lane", "", {{"x1", x}, {"x2", x}, {"y1", "20"}, {"y2", std::to_string(height_)}});
  }

  void WriteLink(const StoryLink& link) {
    const double x1 = X(NodeOf(link.from));
    const double x2 = X(NodeOf(link.to));
    const double y1 = y_of_.at(link.from);
    const double y2 = y_of_.at(link.to);
    const std::string kind = link.is_writing ? " writing" : "";
    // Within a lane an arc beside it; else a straight line, as messages are drawn since Lamport.
    const double bend = x1 == x2 ? lane_width_ * 0.42 : 0;
    const double dx = x2 - (x1 + x2) / 2 - bend;
    const double dy = (y2 - y1) / 2;
    const double length = std::sqrt(dx * dx + dy * dy);
    const double ux = length > 0 ? dx / length : 0;
    const double uy = length > 0 ? dy / length : 1;
    const double tip_x = x2 - ux * (kRadius + 2);
    const double tip_y = y2 - uy * (kRadius + 2);
    const double foot_x = tip_x - ux * 8;
    const double foot_y = tip_y - uy * 8;
    html_.Put("path", "link" + kind, "",
              {{"d", "M" + Pixels(x1) + " " + Pixels(y1) + " Q" + Pixels((x1 + x2) / 2 + bend) + " " +
                         Pixels((y1 + y2) / 2) + " " + Pixels(foot_x) + " " + Pixels(foot_y)}});
    html_.Put(
        "path", "tip" + kind, "",
        {{"d", "M" + Pixels(tip_x) + " " + Pixels(tip_y) + " L" + Pixels(foot_x - uy * 4) + " " +
                   Pixels(foot_y + ux * 4) + " L" + Pixels(foot_x + uy * 4) + " " + Pixels(foot_y - ux * 4) + " Z"}});
  }

  void WriteDot(const StoryEvent& event) {
    const std::string x = Pixels(X(event.id.node));
    const std::string y = std::to_string(y_of_.at(event.index));
    const char* const kind = event.is_refused ? "dot refused" : event.is_part ? "dot part" : "dot";
    html_.Put("circle", kind, "", {{"cx", x}, {"cy", y}, {"r", event.is_part ? Pixels(kRadius) : "4"}});
    if (event.is_refused) html_.Put("circle", "ring", "", {{"cx", x}, {"cy", y}, {"r", "10"}});
  }

  [[nodiscard]] const std::string& NodeOf(std::uint64_t index) const {
    return std::ranges::lower_bound(story_.events, index, {}, &StoryEvent::index)->id.node;
  }

  const Story& story_;
  HtmlWriter& html_;
  int lane_width_;
  std::vector<std::string> labels_;
  int height_ = 0;
  std::map<std::uint64_t, int> y_of_;
};

void WriteStoryEvent(const StoryEvent& event, HtmlWriter& html) {
  const std::string name = event.action.empty() ? "a step" : event.action;
  std::string roles = event.is_refused ? "refused here" : "";
  for (const std::string& role : event.roles) roles += (roles.empty() ? "" : "; ") + role;
  const std::string node = event.id.node.empty() ? "" : "node " + event.id.node;
  html.Open("li",
            event.is_refused ? "refused"
            : event.is_part  ? "part"
                             : "near",
            {{"title", name + "(" + event.arguments + ") " + node + " " + roles}});
  html.Open("span", "line").Put("span", "number", std::to_string(event.index)).Text(" ");
  html.Put(event.is_part ? "b" : "span", "", name).Close();
  html.Open("small", "line");
  if (const std::string place = refine::EventPlace(event.where); !place.empty()) html.Put("code", "", place).Text(" ");
  if (!roles.empty()) html.Put("i", "", roles).Text(event.arguments.empty() ? "" : " \u00b7 ");
  html.Text(event.arguments).Close().Close();
}

}  // namespace

void WriteStory(const CheckCase& c, HtmlWriter& html) {
  const Story story = TellStory(c.around, c.result);
  if (story.events.empty()) return;
  html.Put("style", "", StoryStyle()).Put("h3", "", "How it came to this");
  html.Open("div", "story");
  Diagram diagram(story, html);
  diagram.Write();
  html.Open("ol", "events");
  std::uint64_t last = 0;
  for (const StoryEvent& event : story.events) {
    if (last != 0 && event.index != last + 1) html.Put("li", "gap", Counted(event.index - last - 1, "other event"));
    WriteStoryEvent(event, html);
    last = event.index;
  }
  html.Close().Close();
  diagram.WriteLegend();
  html.Open("p", "soft").Text("Solid arrows: one event heard from the other");
  html.Text("; dashed: it wrote a value that the refused event met.").Close();
}

}  // namespace kelpie::report
