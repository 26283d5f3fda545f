// The events of a trace in canonical order and as a mapping has translated them, for the further passes of a search.
//
//   tape.Add(where, written, event, &mapped);   // in the first pass
//   for (MappedTape::Reader reader(tape); *reader.Next();) use(reader.where, reader.mapped);
//
// Terms about states cannot be stored, and calls and returns are mapped as a pair. Such an event is kept as it was
// read, and each pass maps it.
#pragma once

#include <memory>
#include <string>

#include "checker/observe/mapping.h"
#include "checker/refine/verdict.h"
#include "trace/file/spool.h"

namespace kelpie::driver {

class MappedTape {
 public:
  // `mapping` outlives the object.
  MappedTape(const observe::Mapping& mapping, std::size_t memory_bytes)
      : mapping_(mapping), tape_(std::make_shared<trace::file::Spool>(memory_bytes)) {}

  // `written`: the event as its file has it. `mapped`: what the mapping made of `event`; null if that is not known.
  void Add(const refine::EventReference& where, const trace::Event& written, const trace::Event& event,
           const observe::SaidEvent* mapped);
  // Call it before each replay. False: entries were lost, so the trace has to be read again.
  [[nodiscard]] bool Flush() { return tape_.Flush(); }

  class Reader {
   public:
    explicit Reader(const MappedTape& tape) : mapping_(tape.mapping_), reader_(tape.tape_) {}

    // Overwrites the members below. False at the end.
    [[nodiscard]] trace::Result<bool> Next();

    refine::EventReference where;
    trace::EventKind written_kind = trace::EventKind::kStep;
    std::string group;
    bool is_translated = false;  // otherwise only `mapped.event` has a meaning, and is the event as it was read
    observe::SaidEvent mapped;

   private:
    const observe::Mapping& mapping_;
    trace::file::TapeReader reader_;
  };

 private:
  const observe::Mapping& mapping_;
  trace::file::Tape tape_;
};

}  // namespace kelpie::driver
