package dev.glomers.bench.plan;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The period in which an X.509 certificate is valid. */
record Validity(Instant from, Instant until) {
    private static final Pattern PEM = Pattern.compile("-----BEGIN CERTIFICATE-----([^-]+)-----END");
    private static final String JKS_MAGIC = "\u00fe\u00ed\u00fe\u00ed";

    /** Any DER file begins with the tag of a sequence. */
    private static final String DER_MAGIC = "0";

    /** PKCS #12 encrypts certificates. But keytool names each key after its creation time, in milliseconds. */
    private static final Pattern KEYTOOL_KEY_ID = Pattern.compile("Time ([0-9]{10})[0-9]{3}");

    private static final Duration ASSUMED_LIFE = Duration.ofDays(30);

    /** A file with more is a bundle of public authorities, of which some are always about to expire. */
    private static final int MAX_CHAIN_LENGTH = 10;

    boolean isEmpty() {
        return !from.isBefore(until);
    }

    Validity overlap(Validity other) {
        return new Validity(Collections.max(List.of(from, other.from)), Collections.min(List.of(until, other.until)));
    }

    /** The certificates in a text that has the PEM format anywhere. */
    static List<Validity> inText(String text) {
        List<String> blocks =
                PEM.matcher(text).results().map(block -> block.group(1)).toList();
        List<Validity> found = new ArrayList<>();
        for (String block : blocks.size() > MAX_CHAIN_LENGTH ? List.<String>of() : blocks) {
            try {
                found.add(ofDer(Base64.getMimeDecoder().decode(block.replace("\\n", ""))));
            } catch (GeneralSecurityException | IllegalArgumentException e) {
                // A damaged certificate works at no date.
            }
        }
        return found;
    }

    /** The certificates in a file of the format PEM, DER, JKS or PKCS #12. Any other file has none. */
    static List<Validity> inFile(byte[] content) {
        String text = new String(content, ISO_8859_1);
        try {
            if (!text.startsWith(DER_MAGIC)) {
                return text.startsWith(JKS_MAGIC) ? inKeyStore(content) : inText(text);
            }
            Matcher key = KEYTOOL_KEY_ID.matcher(text);
            if (key.find()) {
                Instant created = Instant.ofEpochSecond(Long.parseLong(key.group(1)));
                return List.of(new Validity(created, created.plus(ASSUMED_LIFE)));
            }
            return List.of(ofDer(content));
        } catch (GeneralSecurityException | IOException e) {
            return List.of();
        }
    }

    private static List<Validity> inKeyStore(byte[] content) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(new ByteArrayInputStream(content), null);
        List<Validity> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                found.add(of(certificate));
            }
        }
        return found.size() > MAX_CHAIN_LENGTH ? List.of() : found;
    }

    private static Validity ofDer(byte[] content) throws GeneralSecurityException {
        return of((X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(content)));
    }

    private static Validity of(X509Certificate certificate) {
        return new Validity(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }
}
