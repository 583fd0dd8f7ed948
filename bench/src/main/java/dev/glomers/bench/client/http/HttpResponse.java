package dev.glomers.bench.client.http;

import java.util.Map;
import java.util.Optional;

/**
 * A response that acknowledges its request.
 *
 * @param body empty if the response matches {@code absent}, and so says that there is no value
 */
public record HttpResponse(int status, Map<String, String> headers, Optional<ResponseBody> body) {}
