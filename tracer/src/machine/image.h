// Runs a node in the file system of a container image. IMAGES.md describes the options and the design.
#pragma once

#include "shared/replaced_files.h"

// Adds a volume from the text MODE:TARGET:SOURCE. Exits if the text is wrong. Call it before enter_image.
void add_volume(const char *text);

// Makes the unpacked image at `root` the root directory of the tracer, in place of enter_mount_namespace. What the node
// writes is kept in `directory`. Exits if that is not possible. The tracer must have only one thread.
void enter_image(const char *root, const char *directory);

// Gives up the rights with which a program could change the host's settings. Call it once all namespaces are set up.
void confine_image(void);
