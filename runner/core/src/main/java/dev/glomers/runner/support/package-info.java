/**
 * Tools that know nothing about experiments: text for terminals, errors that are shown to the user without a stack
 * trace, and the unpacking of untrusted zip and tar files.
 */
@NullMarked
package dev.glomers.runner.support;

import org.jspecify.annotations.NullMarked;
