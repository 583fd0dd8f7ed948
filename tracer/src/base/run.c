// Holds the settings and the counters of this run that all parts of the tracer use. run.h describes the interface.
#include "base/run.h"

uint64_t seed = 1;
bool is_controlled;
struct counters counters;
