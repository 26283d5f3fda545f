#include "tla/pluscal/translator.h"

#include <algorithm>

#include "tla/pluscal/labels.h"
#include "tla/pluscal/macros.h"
#include "tla/pluscal/parser.h"
#include "tla/pluscal/scanner.h"
#include "tla/pluscal/spec_writer.h"
#include "tla/syntax/parse.h"

namespace kelpie::pluscal {

tla::Origins::Translation Translation::InsertedAt(tla::FileId file, std::uint32_t line) const {
  tla::Origins::Translation inserted{file, links, line, static_cast<std::uint32_t>(std::ranges::count(text, '\n'))};
  for (tla::Origins::Link& link : inserted.links) {
    link.translated.line += line - 1;
    link.translated.end_line += line - 1;
  }
  return inserted;
}

std::optional<Translation> Translate(tla::FileId file, std::string_view text, const Outline& outline, Options options,
                                     tla::Diagnostics& diagnostics) {
  try {
    if (const std::string error = ReadOptions(outline.options.In(text), options); !error.empty())
      Reject(SpanOfBytes(file, text, outline.options.begin, outline.options.end), error,
             "`kelpie pcal --help` lists the options");
    Algorithm algorithm = ParseAlgorithm(Scan(file, text, outline.algorithm.begin, outline.algorithm.end));
    ExpandMacros(algorithm);
    CompleteLabels(algorithm, options);
    const Symbols symbols(algorithm);
    TextWriter out(symbols);
    WriteSpec(algorithm, symbols, options, out);
    return Translation{out.text(), out.links()};
  } catch (const Rejection& rejection) {
    diagnostics.Add(rejection.kind, rejection.span, rejection.detail);
    return std::nullopt;
  }
}

std::optional<ParsedTranslation> ParseTranslation(const Translation& translation, tla::Diagnostics& diagnostics) {
  const Translation framed{translation.text + "====\n\n", translation.links};
  tla::SourceMap sources;
  const tla::FileId file = sources.Add("", "---- MODULE Translation ----\n" + framed.text);
  tla::Origins origins;
  origins.Add(framed.InsertedAt(file, 2));
  tla::Diagnostics errors;
  if (std::optional<ast::Module> module = syntax::ParseModule(file, sources, {}, errors))
    return ParsedTranslation{std::move(*module), std::move(origins)};
  const tla::Diagnostic& first = errors.list().front();
  diagnostics.Add(first.kind, origins.Cite(first.span), {first.found, first.expected, first.hint});
  return std::nullopt;
}

}  // namespace kelpie::pluscal
