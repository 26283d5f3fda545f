// _dl_find_object for the archive's libgcc_s, whose unwinder calls it. glibc has the function only since 2.35.
// It sets only the field that the unwinder reads.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <link.h>
#include <stddef.h>
#include <stdint.h>

struct search {
  uintptr_t address;
  void* eh_frame;
};

static int visit(struct dl_phdr_info* object, size_t size, void* data) {
  (void)size;
  struct search* search = data;
  int has_address = 0;
  search->eh_frame = NULL;
  for (const ElfW(Phdr)* segment = object->dlpi_phdr; segment < object->dlpi_phdr + object->dlpi_phnum; ++segment) {
    const uintptr_t begin = object->dlpi_addr + segment->p_vaddr;
    if (segment->p_type == PT_LOAD && search->address - begin < segment->p_memsz) has_address = 1;
    if (segment->p_type == PT_GNU_EH_FRAME) search->eh_frame = (void*)begin;
  }
  return has_address;
}

int _dl_find_object(void* address, struct dl_find_object* result) {
  struct search search = {(uintptr_t)address, NULL};
  if (dl_iterate_phdr(visit, &search) == 0) return -1;
  result->dlfo_eh_frame = search.eh_frame;
  return 0;
}
