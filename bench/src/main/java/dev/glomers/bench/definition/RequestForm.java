package dev.glomers.bench.definition;

import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.PreparedRequest;
import dev.glomers.bench.client.Rpc;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.database.Database;
import dev.glomers.bench.client.database.DatabaseRequest;
import dev.glomers.bench.client.database.DatabaseTransport;
import dev.glomers.bench.client.database.SqlTransaction;
import dev.glomers.bench.client.http.HttpRequest;
import dev.glomers.bench.client.http.HttpRequestSpec;
import dev.glomers.bench.client.http.HttpTransport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** How a {@link Request} of a workload is sent, and what its response must contain. */
sealed interface RequestForm {
    /** The fields that a successful response must have. */
    Map<String, Schema> responseFields();

    /** Prepares a request with these filled-in fields for the exchange's transport. */
    PreparedRequest<DefinedResponse> prepare(
            Request request, ObjectNode fields, Exchange exchange, DefinedClient client);

    /** One of Maelstrom's messages. */
    record AsMessage(Rpc rpc) implements RequestForm {
        @Override
        public Map<String, Schema> responseFields() {
            return rpc.reply();
        }

        @Override
        public PreparedRequest<DefinedResponse> prepare(
                Request request, ObjectNode fields, Exchange exchange, DefinedClient client) {
            return exchange.message(rpc, fields).map(body -> new DefinedResponse.OfMessage(rpc, body));
        }
    }

    record OverHttp(HttpRequestSpec spec) implements RequestForm {
        @Override
        public Map<String, Schema> responseFields() {
            return spec.fields();
        }

        @Override
        public PreparedRequest<DefinedResponse> prepare(
                Request request, ObjectNode fields, Exchange exchange, DefinedClient client) {
            HttpRequest.Purpose purpose = request.isReadOnly() ? HttpRequest.Purpose.READ : HttpRequest.Purpose.WRITE;
            return exchange.useTransport(HttpTransport.class, new HttpRequest(request.name(), purpose, spec, fields))
                    .map(response -> new DefinedResponse.OfHttp(spec, response));
        }
    }

    /** SQL for PostgreSQL, or commands for Redis. */
    record ToDatabase(Database database, Duration timeout, DatabaseRequest.Operation operation) implements RequestForm {
        @Override
        public Map<String, Schema> responseFields() {
            return Map.of();
        }

        @Override
        public PreparedRequest<DefinedResponse> prepare(
                Request request, ObjectNode fields, Exchange exchange, DefinedClient client) {
            DatabaseRequest filled = new DatabaseRequest(
                    request.name(),
                    database,
                    timeout,
                    operation,
                    fields.path(DatabaseReader.VALUES),
                    client.databaseMistakes());
            return exchange.useTransport(DatabaseTransport.class, filled)
                    .map(reply -> operation instanceof SqlTransaction
                            ? new DefinedResponse.OfSql(reply, client.readsOneValue(request))
                            : new DefinedResponse.OfRedis(reply));
        }
    }

    /** The client sends nothing, and reads the effects that the mock with the request's name has recorded. */
    record MockEffects(Optional<String> undoneRoute) implements RequestForm {
        @Override
        public Map<String, Schema> responseFields() {
            return Map.of();
        }

        @Override
        public PreparedRequest<DefinedResponse> prepare(
                Request request, ObjectNode fields, Exchange exchange, DefinedClient client) {
            throw new IllegalStateException("Clients read the effects of " + request.name() + " without a request");
        }
    }

    /** The user's own client sends the request, and reports its result. */
    record Reported() implements RequestForm {
        @Override
        public Map<String, Schema> responseFields() {
            return Map.of();
        }

        @Override
        public PreparedRequest<DefinedResponse> prepare(
                Request request, ObjectNode fields, Exchange exchange, DefinedClient client) {
            throw new IllegalStateException("Only the user's program can send " + request.name());
        }
    }
}
