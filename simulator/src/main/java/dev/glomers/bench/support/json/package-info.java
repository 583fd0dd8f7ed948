/**
 * Binds records to Jackson's JSON trees. Jackson's own mapper is not used, because creating it takes longer than a short
 * test does, and because its errors describe Java classes instead of the user's file.
 */
package dev.glomers.bench.support.json;
