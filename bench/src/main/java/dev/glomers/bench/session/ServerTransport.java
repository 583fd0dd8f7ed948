package dev.glomers.bench.session;

import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.client.database.DatabaseTransport;
import dev.glomers.bench.client.http.HttpRequest;
import dev.glomers.bench.client.http.HttpResponse;
import dev.glomers.bench.client.http.HttpTransport;
import java.util.function.Consumer;

/** A client of servers, which speaks HTTP and the protocols of databases from one machine. */
record ServerTransport(HttpTransport http, DatabaseTransport databases)
        implements Transport<HttpRequest, HttpResponse> {
    @Override
    public String clientId() {
        return http.clientId();
    }

    @Override
    public void call(String node, HttpRequest request, Consumer<Reply<HttpResponse>> done) {
        http.call(node, request, done);
    }

    @Override
    public <T> T as(Class<T> type) {
        return type.cast(type.isInstance(databases) ? databases : http);
    }

    @Override
    public void close() {
        databases.close();
        http.close();
    }
}
