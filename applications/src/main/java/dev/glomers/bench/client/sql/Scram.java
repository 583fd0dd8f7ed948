package dev.glomers.bench.client.sql;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** The client's side of one exchange of SCRAM-SHA-256 without channel binding, as in RFC 5802 and RFC 7677. */
final class Scram {
    static final String MECHANISM = "SCRAM-SHA-256";

    private static final String HMAC = "HmacSHA256";
    private static final Pattern SERVER_FIRST =
            Pattern.compile("r=([^,]+),s=([A-Za-z0-9+/]+={0,2}),i=([1-9][0-9]{0,5})(,.*)?");

    private final String password;
    private final String nonce;
    private Optional<String> expectedServerFinal = Optional.empty();

    Scram(String password, String nonce) {
        this.password = Normalizer.normalize(password, Normalizer.Form.NFKC);
        this.nonce = nonce;
    }

    /** A new exchange with the same password. */
    Scram again() {
        return new Scram(password, nonce + "2");
    }

    /** PostgreSQL takes the user's name from the StartupMessage. */
    String clientFirst() {
        return "n,,n=,r=" + nonce;
    }

    String clientFinal(String serverFirst) {
        Matcher fields = SERVER_FIRST.matcher(serverFirst);
        if (expectedServerFinal.isPresent()
                || !fields.matches()
                || !fields.group(1).startsWith(nonce)
                || fields.group(2).length() % 4 != 0) {
            throw PostgresMessage.malformed();
        }
        String withoutProof = "c=biws,r=" + fields.group(1);
        String transcript = "n=,r=" + nonce + "," + serverFirst + "," + withoutProof;
        byte[] salt = Base64.getDecoder().decode(fields.group(2));
        try {
            byte[] salted = SecretKeyFactory.getInstance("PBKDF2With" + HMAC)
                    .generateSecret(
                            new PBEKeySpec(password.toCharArray(), salt, Integer.parseInt(fields.group(3)), 256))
                    .getEncoded();
            byte[] clientKey = hmac(salted, "Client Key");
            byte[] proof = hmac(MessageDigest.getInstance("SHA-256").digest(clientKey), transcript);
            for (int i = 0; i < proof.length; i++) {
                proof[i] ^= clientKey[i];
            }
            expectedServerFinal = Optional.of(
                    "v=" + Base64.getEncoder().encodeToString(hmac(hmac(salted, "Server Key"), transcript)));
            return withoutProof + ",p=" + Base64.getEncoder().encodeToString(proof);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JVM lacks SHA-256", e);
        }
    }

    boolean accepts(String serverFinal) {
        return expectedServerFinal.equals(Optional.of(serverFinal));
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance(HMAC);
        mac.init(new SecretKeySpec(key, HMAC));
        return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }
}
