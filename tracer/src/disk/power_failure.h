// Decides what survives a power failure, and changes the real files accordingly.
#pragma once

#include "disk/state.h"
#include "protocol/disk_lines.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// Holds the state of one power failure.
struct power_failure {
    uint64_t random_state;
    bool loses_everything;
    bool tears;                     // Each file keeps some of its growth, and each sector is decided on its own.
    int keep_percent;               // Each decision keeps everything with this chance, and otherwise keeps any part.
    sequence first_lost_operation;  // With ext4, nothing that needs the journal survives from this number on.
    size_t unsynced_count, lost_count;
    struct loss *losses;  // These have not been reported yet.
    size_t loss_count;
};

// Without a seed, everything is lost that can be. Afterwards, the whole disk is durable.
void cut_power(const struct disk_fault *fault);

// Returns a number from 0 to `max`.
size_t draw_up_to(struct power_failure *failure, size_t max);

// Returns how many of so many consecutive changes survive.
size_t draw_survivors(struct power_failure *failure, size_t count);

// Counts a change that was lost, and keeps it for the report. Its strings must stay valid until report_losses.
void add_loss(struct power_failure *failure, struct loss loss);

// Reports the losses since the last call, or the first and the last of them if they are many.
void report_losses(struct power_failure *failure);

// Undoes an operation on the real directories. All later operations that depend on it must have been undone.
void undo_operation(const struct operation *operation);

// Decides which changes of a file survive, and undoes the others. The surviving operations must have been committed.
void restore_file(struct power_failure *failure, struct file *file);
