#include "checker/tlc/load_report.h"

#include <algorithm>
#include <filesystem>

#include "checker/tlc/state_text.h"

namespace kelpie::tlc {

namespace {

using tla::DiagnosticKind;

bool IsSyntaxError(const tla::Diagnostic& diagnostic) {
  return diagnostic.kind >= DiagnosticKind::kInvalidUtf8 && diagnostic.kind <= DiagnosticKind::kNestingTooDeep &&
         diagnostic.span.is_known();
}

std::string WithHint(const tla::Diagnostic& diagnostic) {
  return diagnostic.hint.empty() ? diagnostic.message : diagnostic.message + " (hint: " + diagnostic.hint + ")";
}

// An editor attributes a diagnostic to the module that was named last.
class ParserLog {
 public:
  ParserLog(const tla::SourceMap& sources, Messages& messages) : sources_(sources), messages_(messages) {}

  void ListModules(const std::string& config_file) {
    std::vector<std::string> modules;
    for (std::uint32_t i = 0; i < sources_.file_count(); ++i) {
      const std::string& name = sources_.name({i});
      if (name.starts_with("built-in ") || (i > 0 && name == config_file)) continue;
      std::error_code ignored;
      messages_.Line("Parsing file " + std::filesystem::absolute(name, ignored).lexically_normal().string());
      modules.push_back(ModuleOf(sources_, {.file = {i}}));
    }
    for (; !modules.empty(); modules.pop_back()) Enter(modules.back());
  }

  void ListSyntaxErrors(const std::vector<tla::Diagnostic>& diagnostics) {
    for (const tla::Diagnostic& one : diagnostics) {
      if (!IsSyntaxError(one)) continue;
      Enter(ModuleOf(sources_, one.span));
      messages_.Line("***Parse Error***");
      const tla::Span at = sources_.origins().InFile(one.span);
      messages_.Line("Syntax error at line " + std::to_string(at.line) + ", column " + std::to_string(at.column) +
                     " of module " + module_ + ": " + WithHint(one) + "\n");
    }
  }

  void ListOthers(const std::vector<tla::Diagnostic>& diagnostics, tla::Severity severity) {
    std::vector<tla::Diagnostic> left;
    std::copy_if(diagnostics.begin(), diagnostics.end(), std::back_inserter(left),
                 [&](const tla::Diagnostic& one) { return one.severity == severity && !IsSyntaxError(one); });
    for (auto first = left.begin(); first != left.end();) {
      const auto end = std::find_if(first, left.end(),
                                    [&](const tla::Diagnostic& one) { return one.span.file != first->span.file; });
      messages_.Line((severity == tla::Severity::kError ? "*** Errors: " : "*** Warnings: ") +
                     std::to_string(end - first) + "\n");
      for (; first != end; ++first) {
        if (first->span.is_known()) {
          Enter(ModuleOf(sources_, first->span));
          messages_.Line(LocationText(sources_.origins().InFile(first->span), module_) + "\n");
        }
        messages_.Line(WithHint(*first) + "\n");
      }
    }
  }

 private:
  void Enter(const std::string& module) {
    if (module != module_) messages_.Line("Semantic processing of module " + module);
    module_ = module;
  }

  const tla::SourceMap& sources_;
  Messages& messages_;
  std::string module_;
};

}  // namespace

void ReportModules(const LoadedModel& loaded, Messages& messages) {
  ParserLog log(*loaded.spec.sources, messages);
  log.ListModules(loaded.spec.config_file);
  log.ListSyntaxErrors(loaded.of_modules);
  log.ListOthers(loaded.of_modules, tla::Severity::kError);
  if (messages.shows_warnings()) log.ListOthers(loaded.of_modules, tla::Severity::kWarning);
}

ExitCode ReportLoading(const LoadedModel& loaded, Messages& messages) {
  const tla::SourceMap& sources = *loaded.spec.sources;
  if (messages.is_tool()) messages.Info(Code::kParsingStart, "Starting SANY...");
  ReportModules(loaded, messages);
  if (messages.is_tool()) messages.Info(Code::kParsingEnd, "SANY finished.");
  messages.Info(Code::kStarting, "Starting... (" + Now() + ")");
  if (!loaded.are_modules_valid) {
    messages.Error(Code::kParsingFailed, "Parsing or semantic analysis failed.");
    return kExitSpecification;
  }
  ExitCode exit = kExitSuccess;
  for (const tla::Diagnostic& one : loaded.of_model) {
    std::string text = tla::Render(sources, {one});
    text.pop_back();
    if (one.severity == tla::Severity::kWarning) {
      messages.Warning(Code::kGeneral, text);
      continue;
    }
    messages.Error(one.kind == DiagnosticKind::kModelConstantMissing ? Code::kConstantWithoutValue
                   : one.kind == DiagnosticKind::kModelUnknownName   ? Code::kModelNameUndefined
                                                                     : Code::kGeneral,
                   text);
    // TLC has an exit code for a model that does not fit the specification, and none for one that it cannot read.
    const bool is_unreadable = one.kind == DiagnosticKind::kModelSyntax || one.kind <= DiagnosticKind::kNestingTooDeep;
    if (exit == kExitSuccess) exit = is_unreadable ? kExitOther : kExitModel;
  }
  return exit;
}

}  // namespace kelpie::tlc
