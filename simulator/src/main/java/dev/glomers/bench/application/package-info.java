/** What a session needs of the module {@code applications} to test a server. */
@NullMarked
package dev.glomers.bench.application;

import org.jspecify.annotations.NullMarked;
