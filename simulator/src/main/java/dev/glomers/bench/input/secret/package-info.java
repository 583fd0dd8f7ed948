/**
 * Keeps the user's values out of the files that leave a machine. The position of a value decides whether it is stored, and
 * never its name. {@link dev.glomers.bench.input.secret.HiddenValues} removes the values from the text of a file, and
 * {@link dev.glomers.bench.input.secret.FileSecrets} lists them for masking the output of services.
 */
package dev.glomers.bench.input.secret;
