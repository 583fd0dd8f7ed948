/**
 * Tools that know nothing about tests. {@link dev.glomers.bench.support.Seed} is the only source of randomness, and
 * the other classes read and write words for users and shells.
 */
@NullMarked
package dev.glomers.bench.support;

import org.jspecify.annotations.NullMarked;
