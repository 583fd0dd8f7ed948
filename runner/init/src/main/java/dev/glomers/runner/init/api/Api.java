package dev.glomers.runner.init.api;

import java.util.List;

/**
 * What a description or a recording says about a web application. It has no host, since clients send all requests to the
 * service under test.
 *
 * @param basePaths what may precede the paths of all operations, the likeliest first; the empty path is among them
 * @param notes sentences for the user about what the reader has left out or assumed
 */
public record Api(List<String> basePaths, List<Operation> operations, Login login, List<String> notes) {}
