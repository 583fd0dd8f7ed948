package dev.glomers.bench.client.sql;

import com.ongres.scram.client.ScramClient;
import com.ongres.scram.common.StringPreparation;
import com.ongres.scram.common.exception.ScramException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The client's side of SCRAM-SHA-256 without channel binding, as in RFC 5802 and RFC 7677. */
final class Scram {
    static final String MECHANISM = "SCRAM-SHA-256";

    private final String password;
    private final String nonce;
    private @Nullable ScramClient exchange;

    /** @param nonce comes from the test's seed */
    Scram(String password, String nonce) {
        this.password = password;
        this.nonce = nonce;
    }

    /** A new exchange with the same password. */
    Scram again() {
        return new Scram(password, nonce + "2");
    }

    String clientFirst() {
        exchange = ScramClient.builder()
                .advertisedMechanisms(List.of(MECHANISM))
                // PostgreSQL takes the user's name from the StartupMessage.
                .username("*")
                .password(password.toCharArray())
                .stringPreparation(StringPreparation.POSTGRESQL_PREPARATION)
                .nonceSupplier(() -> nonce)
                .build();
        return exchange.clientFirstMessage().toString();
    }

    String clientFinal(String serverFirst) {
        try {
            begun().serverFirstMessage(serverFirst);
            return begun().clientFinalMessage().toString();
        } catch (ScramException | IllegalArgumentException | IllegalStateException e) {
            throw PostgresMessage.malformed();
        }
    }

    boolean accepts(String serverFinal) {
        try {
            begun().serverFinalMessage(serverFinal);
            return true;
        } catch (ScramException | IllegalArgumentException | IllegalStateException e) {
            return false;
        }
    }

    private ScramClient begun() {
        if (exchange == null) {
            throw PostgresMessage.malformed();
        }
        return exchange;
    }
}
