// Inspects the code that a process has mapped, and patches what would get time or randomness without a syscall.
// executables.h describes the interface.
#include "patch/executables.h"

#include "base/log.h"
#include "core/memory.h"
#include "core/threads.h"
#include "patch/instructions.h"
#include "shared/replaced_files.h"

#include <elf.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { PAGE = 4096, MAX_BUILD_INFO_OFFSET = 65536, MAX_SEARCHED_SIZE = 32 << 20 };

// Returns a copy of the region that the caller must free, or null.
static char *copy_of(struct thread *t, struct region where) {
    char *copy = where.size ? malloc(where.size) : NULL;
    if (!copy || read_memory(t, where.start, copy, where.size)) return copy;
    free(copy);
    return NULL;
}

static bool contains(struct thread *t, struct region where, const char *text) {
    char *copy = copy_of(t, where);
    bool found = copy && memmem(copy, where.size, text, strlen(text));
    free(copy);
    return found;
}

// Go's linker writes a note into the first page unless told otherwise, and build information into the data segment.
static bool is_go_program(struct thread *t, const char *page, struct region data) {
    if (data.size > MAX_BUILD_INFO_OFFSET) data.size = MAX_BUILD_INFO_OFFSET;
    return memmem(page, PAGE, "Go\0", 4) || contains(t, data, "\xff Go buildinf:");
}

// C++ programs unwind the stack, so they import the function for that or are linked statically. A program with its own
// copy of that function imports one that finds the unwind tables, which depends on the version of the C library.
static bool may_be_cpp_program(struct thread *t, uint64_t base, struct region dynamic, bool has_interpreter) {
    struct region names = {0, 0};
    Elf64_Dyn *entries = (Elf64_Dyn *) copy_of(t, dynamic);
    for (Elf64_Dyn *entry = entries;
         entries && entry + 1 <= entries + dynamic.size / sizeof *entry && entry->d_tag != DT_NULL; entry++) {
        if (entry->d_tag == DT_STRTAB) names.start = base + entry->d_un.d_ptr;
        if (entry->d_tag == DT_STRSZ) names.size = entry->d_un.d_val;
    }
    free(entries);
    return !has_interpreter || contains(t, names, "_Unwind_Resume") || contains(t, names, "dl_iterate_phdr")
           || contains(t, names, "_dl_find_object");
}

// Reads the code from the file, because reading it from the new process would fault in every page.
static void patch_executable(struct thread *t, const Elf64_Phdr *header, struct region code) {
    char path[32];
    snprintf(path, sizeof path, "/proc/%d/exe", t->process->pid);
    int file = open(path, O_RDONLY | O_CLOEXEC);
    size_t end = header->p_offset + header->p_filesz;
    char *bytes = mmap(NULL, end, PROT_READ | PROT_WRITE, MAP_PRIVATE, file, 0);
    if (file < 0 || bytes == MAP_FAILED) fail(path);
    close(file);
    (t->is_go ? patch_go_runtime : patch_random_device)(t, bytes + header->p_offset, code);
    munmap(bytes, end);
}

void inspect_executable(struct thread *t, uint64_t headers) {
    char page[PAGE];
    uint64_t start = headers & ~(PAGE - 1UL), size = 0;
    if (!read_memory(t, start, page, sizeof page) || memcmp(page, ELFMAG, SELFMAG)) return;
    Elf64_Phdr *first = (Elf64_Phdr *) (page + headers % PAGE), *end = first + ((Elf64_Ehdr *) page)->e_phnum, *header;
    if ((char *) end > page + sizeof page) return;
    for (header = first; header < end && header->p_type != PT_LOAD; header++) {}
    if (header == end) return;
    uint64_t base = start - header->p_vaddr;
    struct region code = {0, 0}, data = {0, 0}, dynamic = {0, 0};
    const Elf64_Phdr *code_header = NULL;
    bool has_interpreter = false, has_random_device = false;
    for (header = first; header < end; header++) {
        struct region region = {base + header->p_vaddr, header->p_filesz};
        has_interpreter |= header->p_type == PT_INTERP;
        if (header->p_type == PT_DYNAMIC) dynamic = region;
        if (header->p_type != PT_LOAD) continue;
        size += region.size;
        if (header->p_flags & PF_X) {
            code = region;
            code_header = header;
        }
        if (header->p_flags & PF_W && !data.size) data = region;
    }
    bool is_go = t->is_go = t->process->is_go = is_go_program(t, page, data);
    if (!is_go && (size > MAX_SEARCHED_SIZE || !may_be_cpp_program(t, base, dynamic, has_interpreter))) return;
    for (header = first; header < end && !is_go && !has_random_device; header++)
        has_random_device =
            header->p_type == PT_LOAD && !(header->p_flags & PF_W)
            && contains(t, (struct region){base + header->p_vaddr, header->p_filesz}, "random_device: rd");
    if (code_header && (is_go || has_random_device)) patch_executable(t, code_header, code);
}

void inspect_last_library(struct thread *t, const char *opened_next) {
    struct process *p = t->process;
    char line[512];
    struct region code;
    uint64_t end;
    if (p->loads_random_device) {
        snprintf(line, sizeof line, "/proc/%d/maps", p->pid);
        FILE *maps = fopen(line, "r");
        while (maps && fgets(line, sizeof line, maps)) {
            if (!strstr(line, "libstdc++") || !strstr(line, " r-xp ")
                || sscanf(line, "%lx-%lx", &code.start, &end) != 2)
                continue;
            code.size = end - code.start;
            char *copy = copy_of(t, code);
            if (copy) patch_random_device(t, copy, code);
            free(copy);
        }
        if (maps) fclose(maps);
    }
    p->loads_random_device = strstr(opened_next, CPP_LIBRARY) != NULL;
    shared->has_dotnet |= strstr(opened_next, DOTNET_LIBRARY) != NULL;
    shared->traces_opens = false;
    for (int i = 0; i < process_count; i++)
        shared->traces_opens |= processes[i].is_alive && processes[i].loads_random_device;
}
