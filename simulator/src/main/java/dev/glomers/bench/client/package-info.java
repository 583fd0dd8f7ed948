/**
 * The client side of a test. A client turns an operation into requests, validates the responses, and decides whether
 * the operation succeeded, failed or is indeterminate.
 */
@NullMarked
package dev.glomers.bench.client;

import org.jspecify.annotations.NullMarked;
